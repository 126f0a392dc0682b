import type { Challenge } from '#core/challenge.ts';
import { defineScenario } from '#core/engine.ts';
import { createCheapestSolver } from '#core/search/solver.ts';
import { type Fence, listLostWrites } from '../engine/lock.ts';
import {
  type LockBoardAction,
  type LockBoardState,
  lockBoardEngine,
  spellOrder,
} from '../engine/lock-board.ts';
import pars from './pars.json' with { type: 'json' };

/** Games: lose a write with the fewest context switches between the two workers. */

type FenceGame = Challenge<LockBoardState, LockBoardAction>;

const isWon = ({ lock }: LockBoardState): boolean => listLostWrites(lock).length > 0;
const endsWithSwitch = (prefix: string): boolean => /(12|21)$/.test(prefix);

const gameEngine: typeof lockBoardEngine = {
  ...lockBoardEngine,
  enabled: (state) => lockBoardEngine.enabled(state).filter(({ type }) => type === 'step'),
};

function defineFenceGame(
  fence: Exclude<Fence, 'cas'>,
  game: Pick<FenceGame, 'id' | 'title' | 'goal' | 'par' | 'debrief'>,
): FenceGame {
  return {
    scenario: defineScenario(gameEngine, {
      id: game.id,
      title: game.title,
      summary: game.goal,
      config: { fence },
      course: () => null,
      maxFrames: 20,
      figures: ['LockGame'],
      poster: 0,
    }),
    figure: 'LockGame',
    rules:
      'You decide who runs, and the other one sleeps past its lease. Going on with the same worker is free. Each switch to the other is a move.',
    initialCaption: 'A and B each take the lock, read the row, write it back, and free the lock.',
    isWon,
    refusalReason: (_, { type }) => (type === 'step' ? null : 'That is no move of this game.'),
    moveCost: ({ state }) => Number(endsWithSwitch(state.prefix)),
    loadSolver: async () =>
      createCheapestSolver(
        gameEngine,
        isWon,
        (state, action) => !endsWithSwitch(gameEngine.step(state, action).state.prefix),
        ({ prefix }) => prefix,
      ),
    goalPhrase: { imperative: 'Lose a write', past: 'Lost a write' },
    shareText: ({ prefix }) => spellOrder(prefix).replaceAll('A', '🟦').replaceAll('B', '🟪'),
    ...game,
  };
}

export const fenceGames: readonly FenceGame[] = [
  defineFenceGame('none', {
    id: 'past-the-lock',
    title: 'Past the lock',
    goal: 'Lose a write, although both workers take the lock.',
    par: pars['past-the-lock'],
    debrief: {
      lesson: 'A lock with a lease keeps out only those who are awake.',
      explanation:
        'The lease ran out while its holder slept, and the holder cannot know that. Only the store could stop its write, and this store checks nothing.',
      section: 'the-holder-sleeps',
    },
  }),
  defineFenceGame('write', {
    id: 'past-the-fence',
    title: 'Past the fence',
    goal: 'Lose a write, although the store refuses writes with an old token.',
    par: pars['past-the-fence'],
    debrief: {
      lesson: 'A token protects from the moment at which the store has seen it.',
      explanation:
        'The sleeper wrote after its successor had read, and before the store had seen the newer token. Show the token on reads too, or write only if the value is unchanged.',
      section: 'the-holder-sleeps',
    },
  }),
];
