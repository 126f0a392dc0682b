import type { AnyChallenge, Challenge } from '#core/challenge.ts';
import { defineScenario } from '#core/engine.ts';
import { boardEngine } from '../engine/board/board-engine.ts';
import { getEntryView } from '../engine/board/entries.ts';
import { createRaftConfig } from '../engine/builders.ts';
import { INVARIANTS, type InvariantId } from '../engine/invariants.ts';
import type { RaftAction, RaftConfig, RaftState } from '../engine/types.ts';
import { leaseChallenges } from './lease-challenges.ts';
import pars from './pars.json' with { type: 'json' };
import { createRivalChallenge } from './rival-challenge.ts';

interface ChallengeSpec
  extends Pick<
    Challenge<RaftState, RaftAction>,
    'title' | 'goal' | 'rules' | 'initialCaption' | 'debrief'
  > {
  readonly id: keyof typeof pars;
  readonly config: RaftConfig;
  /** Invariant that the player has to violate. */
  readonly invariant: InvariantId;
}

/**
 * Creates a challenge in which one Raft rule is off and the player controls network, timers and
 * clients.
 */
function createViolationChallenge({
  id,
  title,
  config,
  invariant,
  ...texts
}: ChallengeSpec): Challenge<RaftState, RaftAction> {
  return {
    ...texts,
    id,
    title,
    scenario: defineScenario(boardEngine, {
      config,
      course: () => null,
      maxFrames: 120,
      id,
      title,
      summary: texts.goal,
      figures: ['Board'],
      poster: 0,
    }),
    figure: 'Board',
    isWon: (state) => INVARIANTS[invariant](state) !== null,
    par: pars[id],
    loadSolver: async () => (await import('./solve.ts')).createViolationSolver(invariant),
    goalPhrase: { imperative: 'Lose the data', past: 'Lost the data' },
    shareText: formatEmojiBoard,
  };
}

const EMOJIS = { blue: '🟦', green: '🟩', red: '🟥', empty: '⬛' } as const;

/** Returns one emoji per server, in the colour of its last entry. */
function formatEmojiBoard({ servers }: RaftState): string {
  const emojis = servers.map(({ log }) =>
    log.length > 0 ? EMOJIS[getEntryView(log, log.length, servers.length).tone] : '⬜',
  );
  return emojis.join('');
}

export const challenges: readonly AnyChallenge[] = [
  createRivalChallenge(formatEmojiBoard),
  ...leaseChallenges,
  createViolationChallenge({
    id: 'forgotten-vote',
    title: 'Two truths, one forgotten vote',
    config: createRaftConfig([1, 1, 2], { broken: 'forget-vote', restarts: true }),
    invariant: 'two-truths',
    goal: 'Have two clients told that different writes are saved in the same place.',
    rules:
      'Two of three elect a leader, and save a write. One rule is off: a machine that restarts forgets its vote.',
    initialCaption: 'Begin with “stand”: that machine has waited long enough, and asks for votes.',
    debrief: {
      lesson: 'A vote is on disk before it is given.',
      explanation:
        'Whoever forgets a vote gives it twice, and then one term has two leaders. With NuRaft, the file that keeps it is yours to write. And it does not take a restart: Hazelcast, Camunda and CCF each had code that cleared a vote while its term went on.',
      section: 'who-may-lead',
    },
  }),
  createViolationChallenge({
    id: 'two-groups',
    title: 'Tear four machines apart',
    config: {
      ...createRaftConfig([3, 1, 2], { members: 'single', broken: 'change-before-own-entry' }),
      servers: 4,
    },
    invariant: 'doomed',
    goal: 'Save a change of the members, and then elect a leader that knows nothing of it.',
    rules:
      'A leader may drop one machine at a time. One rule is off: it need not save an entry of its own term first.',
    initialCaption: 'Begin with “stand”: that machine has waited long enough, and asks for votes.',
    debrief: {
      lesson: 'Before you change the members, save an entry of your own term.',
      explanation:
        'That entry tells the leader that no older change is still on its way. Single-server changes were published without this rule, and the bug was found in 2015.',
      section: 'changing-the-members-one-at-a-time',
    },
  }),
  createViolationChallenge({
    id: 'lose-a-saved-entry',
    title: 'Lose a saved entry',
    config: createRaftConfig([4, 1, 2], { broken: 'commit-by-counting' }),
    invariant: 'doomed',
    goal: 'Save a write, and then elect a leader that has never seen it.',
    rules:
      'Two of three elect a leader, and save a write. One rule is off: a leader may call saved what is older than its own term.',
    initialCaption: 'Begin with “stand”: that machine has waited long enough, and asks for votes.',
    debrief: {
      lesson: 'A copy made now does not make an old entry new.',
      explanation:
        'Voters look at the term that is written on the last entry. So a leader first puts an entry of its own term on top, and what lies below that is safe too.',
      section: 'when-is-an-entry-committed',
    },
  }),
];
