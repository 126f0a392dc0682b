import type { ActionOf } from '../../../../lab/action.ts';
import { createEngineTables } from '../../../../lab/engine-tables.ts';
import { type IcePairConfig, icePair } from '../ice/pair.ts';
import { iceAgents, iceSettled } from '../ice/run.ts';
import { pairOf } from '../ice/work.ts';
import { same, show } from '../net/address.ts';
import { begin } from '../net/start.ts';
import { advance } from '../net/step.ts';
import { migrate } from '../play/migrate.ts';
import { flightOf, flights, losePacket, packetKey, packetKeyShape } from '../play/packets.ts';
import { checkIn, dropped, news, SIDES } from './news.ts';
import { CHANGES } from './settings.ts';
import type { ChecklistEvent, ChecklistState } from './types.ts';
import { caption, sayPair } from './words.ts';

const { row, engine } = createEngineTables<IcePairConfig, ChecklistState, ChecklistEvent>();

const begun = (config: IcePairConfig, seed: number): ChecklistState => ({
  config,
  seed,
  net: begin(icePair(config), seed),
  checks: [],
});

/** Whether nothing more can come of it. */
export const settled = ({ net }: ChecklistState): boolean => iceSettled(net);

/** More steps of the network than there are between two frames. */
const MOST = 2000;

/** New checks of one side that follow each other too closely. RFC 8445 §14.2. */
function hurried({ config, checks }: ChecklistState): string | null {
  for (const side of SIDES) {
    const times = checks.filter((c) => c.side === side && c.again === 0).map(({ at }) => at);
    const early = times.find((at, i) => i > 0 && at - times[i - 1]! < config.ta);
    if (early !== undefined) {
      return `${side.toUpperCase()} sent a new check at ${early} ms, less than ${config.ta} ms after its last.`;
    }
  }
  return null;
}

/** More than one selected pair of a component, or two that are not each other’s mirror image. */
function divided({ net }: ChecklistState): string | null {
  const agents = iceAgents(net);
  const [a, b] = SIDES.map((side) => agents[side].valid.filter((v) => v.nominated));
  for (const mine of [a!, b!]) {
    if (new Set(mine.map((v) => v.component)).size < mine.length) {
      return 'A component has two selected pairs.';
    }
  }
  for (const one of a!) {
    const two = b!.find((v) => v.component === one.component);
    if (two && !(same(one.local, two.remote) && same(one.remote, two.local))) {
      return `A selected ${show(one.local)} → ${show(one.remote)}, and B ${show(two.local)} → ${show(two.remote)}.`;
    }
  }
  return null;
}

export const checklistEngine = engine({
  migrate,
  legacyConfigActions: CHANGES,
  init: begun,
  actions: {
    /** The next event that is worth a frame. */
    next: {
      refusal: (state) => (settled(state) ? 'Nothing more comes of it.' : null),
      label: () => 'Let it go on',
      apply(state) {
        let here = state;
        for (let step = 0; step < MOST && !settled(here); step += 1) {
          const stepped = advance(here.net);
          const { events, checks } = news(here.net, stepped.state, stepped.events, here.checks);
          here = { ...here, net: stepped.state, checks };
          if (events.length > 0) return { state: here, events };
        }
        return { state: here, events: [] };
      },
    },
    /** A check that is under way is lost. */
    drop: row(
      { packet: packetKeyShape },
      {
        candidates: ({ net }) =>
          flights(net).map(({ packet }) => ({ packet: packetKey(net, packet.id)! })),
        refusal({ net }, { packet }) {
          const flight = flightOf(net, packet);
          return flight && checkIn(flight.packet) ? null : 'No such check is under way.';
        },
        label({ config, net, checks }, { packet }) {
          const flight = flightOf(net, packet);
          const check = flight && checkIn(flight.packet);
          if (!check) return 'Lose a check';
          const { side, transaction } = check;
          const sent = checks.find((c) => c.side === side && c.transaction === transaction);
          const pair = sent && pairOf(iceAgents(net)[side], sent.pair);
          return `Lose ${side.toUpperCase()}’s check${pair ? ` of ${sayPair(config)(pair)}` : ''}`;
        },
        apply(state, { packet }) {
          const { net, event } = losePacket(state.net, packet);
          const { events, checks } = dropped(event, state.net, state.checks);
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
    died: { mark: ['a check dies, or a pair fails', 'danger'] },
    failed: { mark: ['a check dies, or a pair fails', 'danger'], stepSize: 'check' },
    state: [
      { when: ({ to }) => to === 'Failed', mark: ['a check dies, or a pair fails', 'danger'] },
      { when: ({ to }) => to === 'Succeeded', mark: ['a pair succeeds', 'fresh'] },
    ],
    refuses: { mark: ['the roles are settled', 'active'] },
    role: { mark: ['the roles are settled', 'active'] },
    nominates: { mark: ['a pair is nominated, or selected', 'accent'] },
    selected: { mark: ['a pair is nominated, or selected', 'accent'], stepSize: 'check' },
  },
  stepSizes: { change: 'Change', check: 'Check' },
  caption,
  invariants: {
    'new checks of one side are at least Ta apart': hurried,
    'both select the same pair, and one for each component': divided,
  },
});

export type ChecklistAction = ActionOf<typeof checklistEngine.actions>;
