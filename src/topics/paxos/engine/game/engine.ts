import { createEngineTables } from '../../../../lab/engine-tables.ts';
import { invariants } from './invariants.ts';
import { menu } from './menu.ts';
import { actions, firstState, rules } from './rules.ts';
import type { GameConfig, GameEvent, GameState } from './types.ts';
import { captionOf } from './words.ts';

const MESSAGE = { mark: ['message', 'soft'] } as const;
const AWAY = { mark: ['away', 'danger'] } as const;

/**
 * The board game: Lamport's Paxos, and around it the table it is played at. Every
 * change of the counted state is a step of the specification's own engine; where
 * messages are and who is away stands beside it.
 */
export const gameEngine = createEngineTables<GameConfig, GameState, GameEvent>().engine({
  init: firstState,
  actions,
  rules,
  menu,
  // A phase ends where something is asked, proposed or decided.
  events: {
    hear: MESSAGE,
    learn: MESSAGE,
    ignore: MESSAGE,
    hold: MESSAGE,
    release: MESSAGE,
    drop: MESSAGE,
    duplicate: MESSAGE,
    crash: AWAY,
    restart: AWAY,
    prune: AWAY,
    ask: { mark: ['ask', 'soft'], stepSize: 'phase' },
    promise: { mark: ['promise', 'active'] },
    propose: { mark: ['propose', 'ink'], stepSize: 'phase' },
    vote: { mark: ['vote', 'accent'] },
    decide: { mark: ['decided', 'accent'], stepSize: 'phase' },
  },
  stepSizes: { move: 'Move', phase: 'Phase' },
  caption: captionOf,
  invariants,
});
