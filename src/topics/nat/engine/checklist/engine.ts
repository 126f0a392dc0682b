import type { ActionOf } from '#core/action.ts';
import { createEngineTables } from '#core/engine-tables.ts';
import { findPair } from '../ice/context.ts';
import { buildIceTopology, type IcePairConfig } from '../ice/pair.ts';
import { getIceAgents, isIceSettled } from '../ice/run.ts';
import { formatEndpoint, isSameEndpoint } from '../net/address.ts';
import { createNetState } from '../net/start.ts';
import { advance } from '../net/step.ts';
import { migrate } from '../traversal/migrate.ts';
import {
  dropPacket,
  findInFlight,
  getPacketKey,
  listInFlight,
  packetKeySchema,
} from '../traversal/packets.ts';
import { caption, createPairFormatter } from './captions.ts';
import { deriveDropEvents, deriveEvents, identifyCheck, SIDES } from './derive-events.ts';
import { CONFIG_CHANGES } from './settings.ts';
import type { ChecklistEvent, ChecklistState } from './types.ts';

const { row, engine } = createEngineTables<IcePairConfig, ChecklistState, ChecklistEvent>();

const createInitialState = (config: IcePairConfig, seed: number): ChecklistState => ({
  config,
  seed,
  net: createNetState(buildIceTopology(config), seed),
  checks: [],
});

/** Whether the ICE outcome can no longer change. */
export const isFinished = ({ net }: ChecklistState): boolean => isIceSettled(net);

const MAX_STEPS_PER_FRAME = 2000;

/** Invariant: an agent's new checks are at least Ta apart. RFC 8445 §14.2. */
function checkPacing({ config, checks }: ChecklistState): string | null {
  for (const side of SIDES) {
    const times = checks
      .filter((c) => c.side === side && c.retransmission === 0)
      .map(({ at }) => at);
    const early = times.find((at, i) => i > 0 && at - times[i - 1]! < config.ta);
    if (early !== undefined) {
      return `${side.toUpperCase()} sent a new check at ${early} ms, less than ${config.ta} ms after its last.`;
    }
  }
  return null;
}

/**
 * Invariant: each component has at most one selected pair, and both agents' pairs mirror each
 * other.
 */
function checkSelectedPairs({ net }: ChecklistState): string | null {
  const agents = getIceAgents(net);
  const [a, b] = SIDES.map((side) => agents[side].validList.filter((v) => v.nominated));
  for (const mine of [a!, b!]) {
    if (new Set(mine.map((v) => v.component)).size < mine.length) {
      return 'A component has two selected pairs.';
    }
  }
  for (const one of a!) {
    const two = b!.find((v) => v.component === one.component);
    if (two && !(isSameEndpoint(one.local, two.remote) && isSameEndpoint(one.remote, two.local))) {
      return `A selected ${formatEndpoint(one.local)} → ${formatEndpoint(one.remote)}, and B ${formatEndpoint(two.local)} → ${formatEndpoint(two.remote)}.`;
    }
  }
  return null;
}

export const checklistEngine = engine({
  migrate,
  legacyConfigActions: CONFIG_CHANGES,
  init: createInitialState,
  actions: {
    /** Advances the network to the next checklist event. */
    next: {
      refusal: (state) => (isFinished(state) ? 'ICE has finished.' : null),
      label: () => 'Continue',
      apply(state) {
        let current = state;
        for (let step = 0; step < MAX_STEPS_PER_FRAME && !isFinished(current); step += 1) {
          const stepped = advance(current.net);
          const { events, checks } = deriveEvents(
            current.net,
            stepped.state,
            stepped.events,
            current.checks,
          );
          current = { ...current, net: stepped.state, checks };
          if (events.length > 0) return { state: current, events };
        }
        return { state: current, events: [] };
      },
    },
    /** Drops a check in flight. */
    drop: row(
      { packet: packetKeySchema },
      {
        candidates: ({ net }) =>
          listInFlight(net).map(({ packet }) => ({ packet: getPacketKey(net, packet.id)! })),
        refusal({ net }, { packet }) {
          const flight = findInFlight(net, packet);
          return flight && identifyCheck(flight.packet) ? null : 'No such check is in flight.';
        },
        label({ config, net, checks }, { packet }) {
          const flight = findInFlight(net, packet);
          const check = flight && identifyCheck(flight.packet);
          if (!check) return 'Drop a check';
          const { side, transaction } = check;
          const sent = checks.find((c) => c.side === side && c.transaction === transaction);
          const pair = sent && findPair(getIceAgents(net)[side], sent.pair);
          return `Drop ${side.toUpperCase()}’s check${pair ? ` of ${createPairFormatter(config)(pair)}` : ''}`;
        },
        apply(state, { packet }) {
          const { net, event } = dropPacket(state.net, packet);
          const { events, checks } = deriveDropEvents(event, state.net, state.checks);
          return { state: { ...state, net, checks }, events };
        },
      },
    ),
  },
  events: {
    check: [
      { mark: ['a triggered check is sent', 'accent'], stepSize: 'check' },
      { when: ({ cause }) => cause === 'ordinary', mark: ['an ordinary check is sent', 'ink'] },
    ],
    died: { mark: ['a check is dropped, or a pair fails', 'danger'] },
    failed: { mark: ['a check is dropped, or a pair fails', 'danger'], stepSize: 'check' },
    state: [
      {
        when: ({ to }) => to === 'Failed',
        mark: ['a check is dropped, or a pair fails', 'danger'],
      },
      { when: ({ to }) => to === 'Succeeded', mark: ['a pair succeeds', 'fresh'] },
    ],
    refuses: { mark: ['a role conflict is resolved', 'active'] },
    role: { mark: ['a role conflict is resolved', 'active'] },
    nominates: { mark: ['a pair is nominated, or selected', 'accent'] },
    selected: { mark: ['a pair is nominated, or selected', 'accent'], stepSize: 'check' },
  },
  stepSizes: { change: 'Change', check: 'Check' },
  caption,
  invariants: {
    'new checks of one side are at least Ta apart': checkPacing,
    'both select the same pair, and one for each component': checkSelectedPairs,
  },
});

export type ChecklistAction = ActionOf<typeof checklistEngine.actions>;
