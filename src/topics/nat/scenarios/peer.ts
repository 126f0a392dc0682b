import { type AnyScenario, defineScenario, type Frame, type ScenarioOf } from '#core/engine.ts';
import type { PairConfig } from '../engine/pair.ts';
import { DEFAULT_PAIR } from '../engine/pair.ts';
import { getEndReason } from '../engine/traversal/action-rules.ts';
import { pairConfigSchema } from '../engine/traversal/config-schema.ts';
import { type TraversalAction, traversalEngine } from '../engine/traversal/engine.ts';
import { describeSettings, listAlternatives } from '../engine/traversal/settings.ts';
import type { TraversalEvent, TraversalState } from '../engine/traversal/types.ts';

export type TraversalFrame = Frame<TraversalState, TraversalAction, TraversalEvent>;
type TraversalScenario = ScenarioOf<typeof traversalEngine>;
type ScenarioOptions = Omit<
  TraversalScenario,
  'engine' | 'config' | 'seed' | 'course' | 'maxFrames' | 'labels' | 'figures'
> & {
  readonly pair: Partial<PairConfig>;
  /** Simulated time limit, in milliseconds. */
  readonly until?: number;
  readonly seed?: number;
  readonly labels?: TraversalScenario['labels'];
  /** Default labels that do not occur in this run. */
  readonly omittedLabels?: readonly string[];
  /** Kind of figure of the scenario's embed page. */
  readonly figure?: string;
  /** Scripted action and its condition, which the action must make false. */
  readonly intervention?: {
    readonly when: (state: TraversalState) => boolean;
    readonly action: TraversalAction;
  };
};

const MAX_FRAMES = 400;

/** Creates a scenario that runs two peers until they connect or give up. */
export function createPeerScenario({
  pair,
  until = 600_000,
  labels,
  omittedLabels = [],
  seed = 7,
  figure = 'Network',
  intervention,
  ...rest
}: ScenarioOptions): AnyScenario {
  return defineScenario(traversalEngine, {
    phases: { 'STUN, signalling': 'start', probes: 'a-sends' },
    ...rest,
    // Peers signal only their reflexive candidate, so that a round is one packet.
    config: { ...DEFAULT_PAIR, rules: {}, offersHost: false, ...pair, until },
    configSchema: pairConfigSchema,
    describeSettings,
    alternatives: listAlternatives,
    seed,
    course: (state) => {
      if (getEndReason(state) !== null) return null;
      return intervention?.when(state) ? intervention.action : { type: 'next' };
    },
    maxFrames: MAX_FRAMES,
    labels: {
      ...Object.fromEntries(
        Object.entries(DEFAULT_LABELS).filter(([label]) => !omittedLabels.includes(label)),
      ),
      ...labels,
    },
    figures: [figure, 'Simulator'],
  });
}

type FramePredicate = (frame: TraversalFrame) => boolean;

/**
 * Creates a predicate for frames with such an event on a sender's packet, optionally at one node.
 */
export function matchPacketEvent(
  kind: 'emit' | 'drop' | 'pass' | 'receive' | 'map' | 'rewrite',
  senderId: string,
  payloadKind: string,
  nodeId?: string,
): FramePredicate {
  return ({ events }) =>
    events.some((event) => {
      if (
        event.kind !== kind ||
        event.packet.by !== senderId ||
        event.packet.payload.is !== payloadKind
      ) {
        return false;
      }
      const place = 'where' in event ? event.where : 'device' in event ? event.device : event.host;
      return nodeId === undefined || place === nodeId;
    });
}

const DEFAULT_LABELS: TraversalScenario['labels'] = {
  start: ({ index }) => index === 0,
  'told-outside': matchPacketEvent('receive', 'stun', 'stun-answer', 'a'),
  'a-sends': matchPacketEvent('emit', 'a', 'probe'),
  'b-sends': matchPacketEvent('emit', 'b', 'probe'),
  end: ({ state }) => getEndReason(state) !== null,
};
