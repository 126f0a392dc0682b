import type { DeviceKindId } from './kinds.ts';
import type { DeviceBehavior } from './net/types.ts';
import type { DeviceSpec, PairConfig, PeerId } from './pair.ts';

/**
 * Behavior of a real product, with default settings or one changed. `nat presets` prints these
 * keys.
 */
export interface DevicePreset {
  readonly id: PresetId;
  readonly title: string;
  /**
   * Position: the peer's own router, an upstream NAT (`beyond`), or a container bridge on the host.
   */
  readonly place: 'router' | 'beyond' | 'container';
  readonly kind: DeviceKindId;
  /** Overrides of the kind's behavior. */
  readonly rules?: Partial<DeviceBehavior>;
  /** Quotation or summary of the evidence in `source`. */
  readonly says: string;
  /** A file of a repository, an issue, or an address. */
  readonly source: string;
}

const IDS = [
  'openwrt',
  'android-hotspot',
  'pfsense',
  'pfsense-static-port',
  'pfsense-endpoint-independent',
  'opnsense',
  'opnsense-static-port',
  'docker',
  'aws-nat-gateway',
  'mobile-easy',
  'mobile-hard',
  'console-open',
  'console-moderate',
  'console-strict',
] as const;
export type PresetId = (typeof IDS)[number];

/** pf’s own timers for UDP (`pfvar.h`); packets of both directions keep a state (`pf_test_state_udp`). */
const PF: Partial<DeviceBehavior> = {
  timeout: { fresh: 60_000, answered: 60_000 },
  refreshInbound: true,
};
const PF_STATIC: Partial<DeviceBehavior> = { ...PF, ports: 'static' };

type Row = readonly [
  id: PresetId,
  title: string,
  place: DevicePreset['place'],
  kind: DeviceKindId,
  rules: Partial<DeviceBehavior>,
  description: string,
  source: string,
];

// biome-ignore format: a table is read by columns.
const TABLE: readonly Row[] = [
  ['openwrt', 'OpenWrt', 'router', 'linux', { input: 'reject' },
    'The zone wan masquerades, and its input is REJECT.',
    'openwrt/firewall4, root/etc/config/firewall'],
  ['android-hotspot', 'phone’s hotspot', 'router', 'linux', {},
    'Android masquerades whatever is connected to it.',
    'unisoc-android/android_system_netd, server/TetherController.cpp'],
  ['pfsense', 'pfSense', 'router', 'symmetric', PF,
    '“By default, pfSense rewrites the source port on all outgoing packets.”',
    'pfsense/docs, source/nat/static-port.rst'],
  ['pfsense-static-port', 'pfSense with a static port', 'router', 'symmetric', PF_STATIC,
    'Traffic that matches the rule “will retain the original source port”.',
    'pfsense/docs, source/nat/static-port.rst'],
  ['pfsense-endpoint-independent', 'pfSense 2.9 with endpoint-independent NAT', 'router',
    'symmetric', { ...PF, mapping: 'endpoint-independent' },
    'An outbound rule for UDP can be a port-restricted cone, from 2.9 and Plus 25.11 on.',
    'tailscale/tailscale#18035; FreeBSD, sys/netpfil/pf/pf_lb.c'],
  ['opnsense', 'OPNsense', 'router', 'symmetric', PF,
    'Where no static port is asked for, a rule translates to the ports 1024 to 65535.',
    'opnsense/core, src/opnsense/mvc/app/library/OPNsense/Firewall/SNatRule.php'],
  ['opnsense-static-port', 'OPNsense with a static port', 'router', 'symmetric', PF_STATIC,
    'Static-port “prevents pf(4) from modifying the source port”.',
    'opnsense/docs, source/manual/nat.rst'],
  ['docker', 'Docker’s bridge', 'container', 'linux-open', {},
    'Outgoing connections of a container masquerade, and ports are blocked until published.',
    'docker/docs, content/manuals/engine/network/port-publishing.md'],
  ['aws-nat-gateway', 'AWS NAT gateway', 'beyond', 'symmetric',
    { timeout: { fresh: 350_000, answered: 350_000 } },
    'It is “a known ‘hard’ NAT”, and forgets a connection after 350 idle seconds.',
    'coder/coder, docs/admin/networking/stun.md; awsdocs/amazon-vpc-user-guide, doc_source/nat-gateway-troubleshooting.md'],
  ['mobile-easy', 'mobile carrier, easy', 'beyond', 'full-cone', {},
    'A tester calls the NAT of an LTE phone a full cone.',
    'ntop/n2n#523'],
  ['mobile-hard', 'mobile carrier, hard', 'beyond', 'symmetric', {},
    '“Mobile network sometimes act as Symmetric NAT.”',
    'ntop/n2n#115'],
  ['console-open', 'router, NAT type open', 'router', 'full-cone', {},
    'The policy for ports is minimal, and nothing is filtered; or UPnP is on.',
    'https://www.cainetworks.com/support/how-to-NAT-strict-open.html'],
  ['console-moderate', 'router, NAT type moderate', 'router', 'port-restricted-cone', {},
    'The policy for ports is minimal, but addresses or ports are filtered.',
    'https://www.cainetworks.com/support/how-to-NAT-strict-open.html'],
  ['console-strict', 'router, NAT type strict', 'router', 'symmetric', {},
    'The policy for ports is aggressive: each destination gets another one.',
    'https://www.cainetworks.com/support/how-to-NAT-strict-open.html; http://www.rasmithuk.org.uk/?page_id=81'],
];

export const PRESETS: readonly DevicePreset[] = TABLE.map(
  ([id, title, place, kind, rules, description, source]) => ({
    id,
    title,
    place,
    kind,
    rules,
    says: description,
    source,
  }),
);

export const getPreset = (id: PresetId): DevicePreset =>
  PRESETS.find((preset) => preset.id === id)!;

export const toDeviceSpec = (preset: DevicePreset): DeviceSpec => ({
  kind: preset.kind,
  rules: preset.rules ?? {},
  name: getShortName(preset),
});

/** Returns the product name without its settings, for captions. */
const getShortName = ({ title }: DevicePreset): string => title.split(/,| with /)[0]!;

/** Puts one side behind a preset's device. */
export function applyPreset(config: PairConfig, side: PeerId, id: PresetId): PairConfig {
  const preset = getPreset(id);
  switch (preset.place) {
    case 'router':
      return {
        ...config,
        [side]: preset.kind,
        names: { ...config.names, [side]: getShortName(preset) },
        rules: { ...config.rules, [side]: { ...preset.rules, ...config.rules?.[side] } },
      };
    case 'beyond':
      return {
        ...config,
        [side]: 'none',
        carriers: { ...config.carriers, [side]: toDeviceSpec(preset) },
      };
    case 'container':
      return { ...config, [side]: 'none', containers: [...config.containers, side] };
  }
}
