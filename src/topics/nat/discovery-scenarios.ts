import * as v from 'valibot';
import { type AnyScenario, defineScenario, type Frame, type ScenarioOf } from '../../lab/engine.ts';
import { type DiscoveryAction, discoveryEngine, withKind } from './engine/discovery/engine.ts';
import type { TestId } from './engine/discovery/tests.ts';
import type { DiscoveryEvent, DiscoveryState } from './engine/discovery/types.ts';
import { type DiscoveryConfig, OTHER, USUAL } from './engine/discovery/world.ts';
import { KIND_IDS, kindOf, kindWords } from './engine/kinds.ts';
import { same } from './engine/net/address.ts';

export type DiscoveryFrame = Frame<DiscoveryState, DiscoveryAction, DiscoveryEvent>;
type DiscoveryScenario = ScenarioOf<typeof discoveryEngine>;

/** Frames at most: five tests, each sent three times. */
const LIMIT = 200;

const isOver =
  (id: TestId) =>
  ({ events }: DiscoveryFrame): boolean =>
    events.some((event) => 'test' in event && event.test === id);

const LABELS: DiscoveryScenario['labels'] = {
  start: ({ index }) => index === 0,
  'behind-a-nat': isOver('mapping-1'),
  'asked-elsewhere': isOver('mapping-2'),
  verdict: ({ events }) => events.some((event) => event.kind === 'verdict'),
};

/** The answer that nobody may be let in for: it is not, or it is. */
const DIES: DiscoveryScenario['labels'] = {
  dies: ({ events }) => events.some((event) => event.kind === 'drop'),
};
const ENTERS: DiscoveryScenario['labels'] = {
  enters: ({ events }) =>
    events.some((event) => event.kind === 'pass' && same(event.packet.from, OTHER)),
};

const shape = (config: DiscoveryConfig) =>
  ({
    config,
    // Of all that it holds, a reader sets the kind.
    configSchema: v.pipe(
      v.object({ kind: v.picklist(KIND_IDS) }),
      v.transform((changed) => withKind(config, changed)),
    ),
    describeSettings: ({ kind }) => [`In front of the host: ${kindWords(kindOf(kind))}`],
    seed: 7,
    course: (state) =>
      discoveryEngine.refusalReason(state, { type: 'next' }) === null ? { type: 'next' } : null,
    maxFrames: LIMIT,
    figures: ['Discovery'],
    opening: {
      from: 0,
      prompt: 'Two servers can each tell this machine where they see it. Will they say the same?',
      buttonLabel: 'Ask them',
    },
    poster: 'verdict',
  }) satisfies Partial<DiscoveryScenario>;

export const discoveryScenarios: readonly AnyScenario[] = [
  defineScenario(discoveryEngine, {
    ...shape({ ...USUAL, kind: 'port-restricted-cone' }),
    id: 'discover-cone',
    title: 'STUN tests of a port-restricted cone',
    summary: 'The same port toward every server, and answers only from where one has asked.',
    labels: { ...LABELS, ...DIES },
  }),
  defineScenario(discoveryEngine, {
    ...shape({ ...USUAL, kind: 'symmetric' }),
    id: 'discover-symmetric',
    isVariant: true,
    title: 'STUN tests of a symmetric NAT',
    summary: 'Every server sees another port.',
    labels: { ...LABELS, ...DIES },
  }),
  defineScenario(discoveryEngine, {
    ...shape({ ...USUAL, kind: 'linux' }),
    id: 'discover-linux',
    isVariant: true,
    title: 'STUN tests of Linux',
    summary: 'It keeps its port for three questions, and so looks endpoint-independent.',
    labels: { ...LABELS, ...DIES },
  }),
  defineScenario(discoveryEngine, {
    ...shape({ ...USUAL, kind: 'full-cone' }),
    id: 'discover-full-cone',
    isVariant: true,
    title: 'STUN tests of a full cone',
    summary: 'An answer comes in from an address that nobody has written to.',
    labels: { ...LABELS, ...ENTERS },
  }),
  defineScenario(discoveryEngine, {
    ...shape({ ...USUAL, kind: 'restricted-cone', fresh: false }),
    id: 'discover-used-port',
    isVariant: true,
    title: 'STUN tests from a used port',
    summary: 'Asked from the port of the mapping tests, a restricted cone passes for a full one.',
    labels: { ...LABELS, ...ENTERS },
  }),
];
