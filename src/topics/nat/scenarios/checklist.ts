import {
  type AnyScenario,
  defineScenario,
  type LabelPredicate,
  type ScenarioOf,
} from '#core/engine.ts';
import { identifyCheck } from '../engine/checklist/derive-events.ts';
import { type ChecklistAction, checklistEngine, isFinished } from '../engine/checklist/engine.ts';
import { createConfigSchema, describeSettings } from '../engine/checklist/settings.ts';
import type { ChecklistEvent, ChecklistState } from '../engine/checklist/types.ts';
import { DEFAULT_ICE_PAIR, type IcePairConfig } from '../engine/ice/pair.ts';
import { getIceAgents } from '../engine/ice/run.ts';
import { getPacketKey, listInFlight } from '../engine/traversal/packets.ts';

type ChecklistScenario = ScenarioOf<typeof checklistEngine>;
type Label = LabelPredicate<ChecklistState, ChecklistAction, ChecklistEvent>;

const hasEvent =
  (test: (event: ChecklistEvent) => boolean): Label =>
  ({ events }) =>
    events.some(test);
const hasEventKind = (which: ChecklistEvent['kind']): Label =>
  hasEvent((event) => event.kind === which);

function createIceScenario(
  rest: Pick<ChecklistScenario, 'id' | 'title' | 'summary' | 'poster'> & {
    readonly config: Partial<IcePairConfig>;
    readonly labels?: ChecklistScenario['labels'];
    readonly phases?: NonNullable<ChecklistScenario['phases']>;
    /** Returns the drop action that the scenario scripts in a state; `null` for none. */
    readonly injectLoss?: (state: ChecklistState) => ChecklistAction | null;
  },
): AnyScenario {
  const { labels, config: changed, injectLoss, ...metadata } = rest;
  const config = { ...DEFAULT_ICE_PAIR, ...changed };
  return defineScenario(checklistEngine, {
    ...metadata,
    config,
    configSchema: createConfigSchema(config),
    describeSettings,
    seed: 5,
    course: (state) => (isFinished(state) ? null : (injectLoss?.(state) ?? { type: 'next' })),
    maxFrames: 600,
    labels: {
      start: ({ index }) => index === 0,
      formed: hasEventKind('formed'),
      'first-check': hasEventKind('check'),
      dies: hasEventKind('died'),
      triggered: hasEvent((e) => e.kind === 'check' && e.cause === 'triggered'),
      'first-success': hasEvent((e) => e.kind === 'state' && e.to === 'Succeeded'),
      ...labels,
      nominated: hasEventKind('nominates'),
      selected: hasEventKind('selected'),
      end: ({ state }) => isFinished(state),
    },
    figures: ['Checklist'],
  });
}

/** Drops the first check with USE-CANDIDATE while it is in flight, and no later one. */
function dropFirstNomination({ net, checks }: ChecklistState): ChecklistAction | null {
  const sent = checks.find(({ cause }) => cause === 'nomination');
  if (!sent || sent.result !== null) return null;
  const flight = listInFlight(net).find(({ packet }) => {
    const check = identifyCheck(packet);
    return check?.side === sent.side && check.transaction === sent.transaction;
  });
  return flight ? { type: 'drop', packet: getPacketKey(net, flight.packet.id)! } : null;
}

const bothHaveFrozen: Label = ({ state }) =>
  Object.values(getIceAgents(state.net)).every(({ pairs }) =>
    pairs.some((p) => p.state === 'Frozen'),
  );

export const checklistScenarios: readonly AnyScenario[] = [
  createIceScenario({
    id: 'ice',
    title: 'ICE: every pair of addresses',
    summary:
      'Two port-restricted cones: the pair of what STUN saw wins, and the relay stays unused.',
    config: {},
    phases: { 'connectivity checks': 'first-check', nomination: 'nominated' },
    poster: 'nominated',
  }),
  createIceScenario({
    id: 'ice-learned',
    title: 'ICE: a candidate that nobody offered',
    summary:
      'Behind a symmetric NAT a check comes from a port that nobody has told of, and that is the one that works.',
    config: { a: 'restricted-cone', b: 'symmetric' },
    labels: {
      learned: hasEventKind('learned'),
      // Relayed pairs yield peer-reflexive candidates too; this label marks the direct one.
      surprise: hasEvent((e) => e.kind === 'learned' && e.pair.local.type === 'host'),
    },
    poster: 'nominated',
  }),
  createIceScenario({
    id: 'ice-relay',
    title: 'TURN: only the relay is left',
    summary:
      'A port-restricted cone and a symmetric NAT: no direct pair succeeds, and after some patience a relayed one is taken.',
    config: { b: 'symmetric' },
    labels: { again: hasEvent((e) => e.kind === 'check' && e.again > 0) },
    poster: 'nominated',
  }),
  createIceScenario({
    id: 'ice-conflict',
    title: 'ICE: both want to decide',
    summary: 'Both begin as controlling. Two tiebreakers say who stays so.',
    config: { roles: { a: 'controlling', b: 'controlling' } },
    labels: { yields: hasEventKind('role'), refused: hasEventKind('refuses') },
    poster: 'yields',
  }),
  createIceScenario({
    id: 'ice-frozen',
    title: 'ICE: pairs frozen, and thawed',
    summary:
      'RTP and RTCP need a pair each. A pair for RTCP stays frozen until the one like it has worked for RTP.',
    config: { components: 2, turn: false },
    labels: {
      frozen: bothHaveFrozen,
      thaws: hasEvent((e) => e.kind === 'state' && e.cause === 'foundation-succeeded'),
    },
    poster: 'thaws',
  }),
  createIceScenario({
    id: 'ice-lost-nomination',
    title: 'ICE: a nomination is lost',
    summary:
      'The check with USE-CANDIDATE is lost. Nobody selects anything until it has been sent again.',
    config: { turn: false },
    injectLoss: dropFirstNomination,
    labels: {
      lost: hasEvent((e) => e.kind === 'died' && e.carried === 'unheard nomination'),
      again: hasEvent((e) => e.kind === 'check' && e.cause === 'nomination' && e.again > 0),
    },
    poster: 'lost',
  }),
];
