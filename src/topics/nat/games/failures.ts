import type { Challenge } from '#core/challenge.ts';
import {
  type DoorsAction,
  type DoorsState,
  findFilterRule,
  formatSide,
  getOtherSide,
  SIDES,
} from '../engine/doors/engine.ts';
import { getSetting, type SwitchesAction, type SwitchesState } from '../engine/switches/engine.ts';

/**
 * Sentences on why an attempt has failed. These games can always still be won. Each function returns
 * `null` unless its sentence is true.
 */

type Explanation<State, Action> = NonNullable<Challenge<State, Action>['explainFailure']>;

/** A first drop is also part of a shortest solution, so only a second one counts as a failure. */
export const explainRepeatedDrop: Explanation<DoorsState, DoorsAction> = (frames) => {
  const drops = frames.filter(
    ({ state: { lastPacket } }) => lastPacket?.by === 'a' && lastPacket.fate === 'dead',
  );
  return drops.length > 1 && drops.at(-1) === frames.at(-1)
    ? 'No retry of A can open B’s firewall: only a packet that B sends creates an entry there.'
    : null;
};

export const explainExpiry: Explanation<DoorsState, DoorsAction> = (frames) => {
  const { state } = frames.at(-1)!;
  if (state.openSince !== null || (frames.at(-2)?.state.openSince ?? null) === null) return null;
  const silent = SIDES.filter((side) => !findFilterRule(state, side)).map(formatSide);
  return `${silent.join(' and ')} sent nothing for 30 seconds, so the minute has to start again. Only a host’s own packets refresh its entry.`;
};

export const explainUnknownPort: Explanation<SwitchesState, SwitchesAction> = (frames) => {
  const { state, action } = frames.at(-1)!;
  const [steady, ...others] = SIDES.filter(
    (side) => getSetting(state, side, 'mapping') === 'endpoint-independent',
  );
  if (!action || others.length > 0) return null;
  if (!steady)
    return 'Both routers still use a new public port for the peer, so neither host knows which port to send to.';
  const [near, far] = [formatSide(steady), formatSide(getOtherSide(steady))];
  return getSetting(state, steady, 'filtering') === 'address-and-port-dependent'
    ? `${far} now knows ${near}’s port, but sends from a new port of its own, which ${near}’s router does not accept.`
    : null;
};
