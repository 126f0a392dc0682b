import * as v from 'valibot';
import { DEFAULT_ICE_PAIR, type IcePairConfig } from '../ice/pair.ts';
import { DEVICE_KIND_IDS, type DeviceKindId, formatDeviceKind, getDeviceKind } from '../kinds.ts';
import type { PeerId } from '../pair.ts';
import { SIDES } from './derive-events.ts';

export const hasRoleConflict = ({ roles }: IcePairConfig): boolean => roles.a === roles.b;

/** Configuration changes that the figure offers, by name. */
export const CONFIG_CHANGES = {
  kind(
    config: IcePairConfig,
    { side, kind }: { readonly side: PeerId; readonly kind: DeviceKindId },
  ) {
    return { ...config, [side]: kind };
  },
  /** Both begin as controlling, or only A. */
  roles(config: IcePairConfig, { conflict }: { readonly conflict: boolean }): IcePairConfig {
    const roles = conflict
      ? ({ a: 'controlling', b: 'controlling' } as const)
      : DEFAULT_ICE_PAIR.roles;
    return { ...config, roles };
  },
  turn: (config: IcePairConfig, { on }: { readonly on: boolean }) => ({ ...config, turn: on }),
};

const kind = v.picklist(DEVICE_KIND_IDS);
const role = v.picklist(['controlling', 'controlled']);

/** Creates a schema that merges a link's editable fields into `config`, and ignores all others. */
export const createConfigSchema = (
  config: IcePairConfig,
): v.GenericSchema<unknown, IcePairConfig> =>
  v.pipe(
    v.object({ a: kind, b: kind, roles: v.object({ a: role, b: role }), turn: v.boolean() }),
    v.transform((changed) => ({ ...config, ...changed })),
  );

export const describeSettings = (config: IcePairConfig): readonly string[] => [
  ...SIDES.map(
    (side) => `${side.toUpperCase()} behind: ${formatDeviceKind(getDeviceKind(config[side]))}`,
  ),
  `${hasRoleConflict(config) ? 'Both start' : 'Only A starts'} as controlling`,
  `${config.turn ? 'With' : 'Without'} a TURN server`,
];
