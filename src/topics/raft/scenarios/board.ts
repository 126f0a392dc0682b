import { type AnyScenario, createScriptedCourse, defineScenario } from '#core/engine.ts';
import { boardEngine } from '../engine/board/board-engine.ts';
import {
  becomeLeader,
  campaign,
  commit,
  createRaftConfig,
  replicate,
  vote,
  write,
} from '../engine/builders.ts';
import { createSearchConfig, searchConfigSchema } from '../workers/search-config.ts';
import { anyGame } from './typed.ts';

/**
 * Figure 8 of the Raft paper: in term 3, an entry of term 1 is replicated to three of five servers.
 */
const REPLICATE_OLD_ENTRY = [
  ...[campaign('A'), vote(1, 'A', 'E', 'D'), becomeLeader('A'), write('A')],
  ...[
    campaign('E'),
    vote(2, 'E', 'A'),
    campaign('A'),
    vote(2, 'E', 'D', 'C'),
    becomeLeader('E'),
    write('E'),
  ],
  ...[
    vote(3, 'A', 'E'),
    campaign('E'),
    vote(3, 'A', 'B', 'C'),
    becomeLeader('A'),
    replicate(3, 'A', 1, 'B', 'C'),
  ],
].flat();

/** Safe continuation: A first commits an entry of its own term. */
const COMMIT_OWN_TERM = [
  ...[...REPLICATE_OLD_ENTRY, ...write('A'), ...replicate(3, 'A', 2, 'B', 'C'), ...commit('A', 2)],
  ...vote(4, 'E', 'B', 'C'),
];

/** Figure 8 with three servers, until the old entry is overwritten. */
const THREE_SERVER_RUN = [
  ...[campaign('A'), vote(1, 'A', 'B'), becomeLeader('A'), write('A')],
  ...[
    campaign('B'),
    vote(2, 'B', 'A'),
    campaign('A'),
    vote(2, 'B', 'C'),
    becomeLeader('B'),
    write('B'),
  ],
  ...[
    vote(3, 'A', 'B'),
    campaign('B'),
    vote(3, 'A', 'C'),
    becomeLeader('A'),
    replicate(3, 'A', 1, 'C'),
  ],
  ...[vote(4, 'B', 'C'), becomeLeader('B'), replicate(4, 'B', 1, 'C')],
].flat();

/** A leads, is replaced by B, and leads again. B has sent A only half of its log. */
const PARTIAL_APPEND_RUN = [
  ...[
    campaign('A'),
    vote(1, 'A', 'B'),
    becomeLeader('A'),
    write('A', 'A'),
    replicate(1, 'A', 2, 'B'),
  ],
  ...[
    commit('A', 2),
    campaign('B'),
    vote(2, 'B', 'A'),
    becomeLeader('B'),
    replicate(2, 'B', 1, 'A'),
  ],
  ...[campaign('A'), vote(3, 'A', 'C'), becomeLeader('A'), replicate(3, 'A', 1, 'B')],
].flat();

/** Creates a predicate for the frame after `moves` actions. */
const atFrame = (moves: number) => (frame: { readonly index: number }) => frame.index === moves;

const fiveServers = { ...createRaftConfig([4, 2, 3]), servers: 5 };

/**
 * Smallest cluster in which an entry on a majority is overwritten. All rules are on, so it was
 * never committed.
 */
export const threeMachines = defineScenario(boardEngine, {
  id: 'three-machines',
  title: 'Three servers are enough',
  summary:
    'The smallest cluster in which an entry on a majority is overwritten. Your browser can check all of its states.',
  config: createSearchConfig(null),
  configSchema: searchConfigSchema,
  course: ({ config }, context) =>
    config.broken ? null : createScriptedCourse(THREE_SERVER_RUN)(null, context),
  maxFrames: 80,
  phases: { 'terms 1 to 3': 0, 'term 4': 'copied' },
  labels: { copied: atFrame(15), 'rival-leads': atFrame(17), gone: atFrame(18) },
  opening: {
    from: 'copied',
    prompt: 'Two of three servers store b, which leader A wrote two terms ago. May A commit b?',
    buttonLabel: 'See what B does',
  },
  next: {
    buttonLabel: 'Show the commit rule',
    scenario: 'own-term-first',
    from: REPLICATE_OLD_ENTRY.length,
  },
  figures: ['Board'],
  poster: 'gone',
});

export const boardScenarios: readonly AnyScenario[] = [
  defineScenario(boardEngine, {
    id: 'is-it-safe',
    expectedViolations: ['kept'],
    title: 'Commit rule off: a write is lost',
    summary:
      'A leader commits an entry of an earlier term because three of five servers store it. The next leader overwrites it.',
    config: { ...fiveServers, broken: 'commit-by-counting' },
    course: createScriptedCourse([
      ...REPLICATE_OLD_ENTRY,
      ...commit('A', 1),
      ...vote(4, 'E', 'B', 'C'),
      ...becomeLeader('E'),
      ...replicate(4, 'E', 1, 'A', 'B', 'C'),
    ]),
    maxFrames: 80,
    phases: { 'term 1': 0, 'term 2': 8, 'term 3': 13, 'term 4': 'saved' },
    labels: {
      written: atFrame(5),
      'rival-writes': atFrame(12),
      copied: atFrame(19),
      saved: atFrame(20),
      voted: atFrame(22),
      'rival-leads': atFrame(23),
      gone: atFrame(26),
    },
    storyPause: 'voted',
    opening: {
      from: 'copied',
      prompt:
        'Three of five servers store b, which leader A wrote in term 1. Is it safe to commit b?',
      buttonLabel: 'Commit b',
    },
    next: {
      buttonLabel: 'Enable the rule',
      scenario: 'own-term-first',
      from: REPLICATE_OLD_ENTRY.length,
    },
    compareWith: 'own-term-first',
    figures: ['Board'],
    poster: 'gone',
  }),
  defineScenario(boardEngine, {
    id: 'own-term-first',
    title: 'Commit rule on: the write is safe',
    summary:
      'The leader first appends a no-op of its own term. Once three servers store it, E cannot win an election.',
    config: fiveServers,
    course: createScriptedCourse(COMMIT_OWN_TERM),
    maxFrames: 80,
    phases: { 'term 1': 0, 'term 2': 8, 'term 3': 13, 'term 4': 'saved' },
    labels: {
      copied: atFrame(19),
      'own-entry': atFrame(20),
      saved: atFrame(23),
      refused: atFrame(25),
    },
    opening: {
      from: 'copied',
      prompt:
        'All rules of Raft are on, and three of five servers store b. What must A do before it commits b?',
      buttonLabel: 'Run with the rule',
    },
    next: {
      buttonLabel: 'Try to lose it',
      scenario: 'lose-it-yourself',
      from: COMMIT_OWN_TERM.length,
    },
    compareWith: 'is-it-safe',
    figures: ['Board'],
    poster: 'refused',
  }),
  defineScenario(boardEngine, {
    id: 'lose-it-yourself',
    title: 'Try to lose a committed write',
    summary: 'All rules are on, and b is committed. You choose every timeout and delivery.',
    config: { ...fiveServers, terms: 8, requests: 9 },
    course: createScriptedCourse(COMMIT_OWN_TERM),
    maxFrames: 200,
    phases: { 'earlier terms': 0, 'your turn': 'yours' },
    labels: { yours: atFrame(COMMIT_OWN_TERM.length) },
    opening: {
      from: 'yours',
      prompt:
        'b is committed, and all rules are on. You choose every timeout, delivery and client request.',
      buttonLabel: 'Try to lose it',
    },
    figures: ['Board'],
    poster: 'yours',
  }),
  defineScenario(boardEngine, {
    id: 'stamp-anew',
    expectedViolations: ['kept'],
    title: 'Rewriting old terms loses a write',
    summary:
      'A new leader rewrites old entries with its own term, as Paxos does. A partial AppendEntries then truncates a committed entry.',
    config: createRaftConfig([3, 2, 2], { broken: 'stamp-anew' }),
    course: createScriptedCourse(PARTIAL_APPEND_RUN),
    maxFrames: 80,
    phases: { 'term 1': 0, 'term 2': 8, 'term 3': 12 },
    labels: {
      saved: atFrame(7),
      stamped: atFrame(10),
      half: atFrame(11),
      'leads-without': atFrame(14),
      gone: atFrame(15),
    },
    opening: {
      from: 'saved',
      prompt:
        'b and c are committed. Suppose that each new leader rewrites old entries with its own term. What can go wrong?',
      buttonLabel: 'Rewrite the terms',
    },
    next: { buttonLabel: 'Enable the rule', scenario: 'stamp-kept', from: 9 },
    compareWith: 'stamp-kept',
    figures: ['Board'],
    poster: 'gone',
  }),
  threeMachines,
  defineScenario(boardEngine, {
    id: 'stamp-kept',
    title: 'Old entries keep their terms',
    summary:
      'The partial AppendEntries matches the follower’s log, so the follower truncates nothing.',
    config: createRaftConfig([3, 2, 2]),
    course: createScriptedCourse([...PARTIAL_APPEND_RUN, ...replicate(3, 'A', 2, 'C')]),
    maxFrames: 80,
    phases: { 'term 1': 0, 'term 2': 8, 'term 3': 12 },
    labels: { saved: atFrame(7), half: atFrame(11), leads: atFrame(14), kept: atFrame(16) },
    opening: {
      from: 'saved',
      prompt:
        'b and c are committed, and B is about to become leader. Entries keep their original term. Are both safe?',
      buttonLabel: 'Run with the rule',
    },
    next: { buttonLabel: 'Rewrite the terms', scenario: 'stamp-anew', from: 9 },
    compareWith: 'stamp-anew',
    figures: ['Board'],
    poster: 'kept',
  }),
  anyGame,
];
