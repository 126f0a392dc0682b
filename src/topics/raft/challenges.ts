import type { AnyChallenge, Challenge } from '../../lab/challenge.ts';
import { defineScenario } from '../../lab/engine.ts';
import { boardEngine } from './board-engine.ts';
import { clockGames } from './clock-challenges.ts';
import { board } from './engine/boards.ts';
import { INVARIANTS, type InvariantId } from './engine/invariants.ts';
import type { RaftAction, RaftConfig, RaftState } from './engine/types.ts';
import { entryAt } from './entries.ts';
import pars from './pars.json' with { type: 'json' };
import { rivalGame } from './rival-challenge.ts';

interface Told
  extends Pick<
    Challenge<RaftState, RaftAction>,
    'title' | 'goal' | 'rules' | 'initialCaption' | 'debrief'
  > {
  readonly id: keyof typeof pars;
  readonly config: RaftConfig;
  /** What the reader is to bring about. */
  readonly breach: InvariantId;
}

/** The reader is the network, the clocks and the clients, and one rule of Raft is off. */
function breaking({ id, title, config, breach, ...told }: Told): Challenge<RaftState, RaftAction> {
  return {
    ...told,
    id,
    title,
    scenario: defineScenario(boardEngine, {
      config,
      course: () => null,
      maxFrames: 120,
      id,
      title,
      summary: told.goal,
      figures: ['Board'],
      poster: 0,
    }),
    figure: 'Board',
    isWon: (state) => INVARIANTS[breach](state) !== null,
    par: pars[id],
    loadSolver: async () => (await import('./solve.ts')).fewestMoves(breach),
    goalPhrase: { imperative: 'Lose the data', past: 'Lost the data' },
    shareText: signsOf,
  };
}

const SIGNS = { blue: '🟦', green: '🟩', red: '🟥', empty: '⬛' } as const;

/** The newest entry of each machine. */
function signsOf({ servers }: RaftState): string {
  const signs = servers.map(({ log }) =>
    log.length > 0 ? SIGNS[entryAt(log, log.length, servers.length).tone] : '⬜',
  );
  return signs.join('');
}

export const challenges: readonly AnyChallenge[] = [
  rivalGame(signsOf),
  ...clockGames,
  breaking({
    id: 'forgotten-vote',
    title: 'Two truths, one forgotten vote',
    config: board([1, 1, 2], { broken: 'forget-vote', restarts: true }),
    breach: 'two-truths',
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
  breaking({
    id: 'two-groups',
    title: 'Tear four machines apart',
    config: {
      ...board([3, 1, 2], { members: 'single', broken: 'change-before-own-entry' }),
      servers: 4,
    },
    breach: 'doomed',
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
  breaking({
    id: 'lose-a-saved-entry',
    title: 'Lose a saved entry',
    config: board([4, 1, 2], { broken: 'commit-by-counting' }),
    breach: 'doomed',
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
