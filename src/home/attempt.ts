import { defineScenario, type Scenario } from '../lab/engine.ts';
import { gameEngine } from '../topics/paxos/engine/game/engine.ts';
import type {
  GameAction,
  GameConfig,
  GameEvent,
  GameState,
} from '../topics/paxos/engine/game/types.ts';
import { played } from '../topics/paxos/played.ts';
import { tell } from './tell.ts';

/** The smallest board on which anybody misses the rule. */
export const BOARD = { acceptors: 3, values: 2, ballots: 3 } as const;
/** Off, a leader may pass on any vote that it hears of, and not the newest alone. */
export const RULE = 'copy-any';

/** What the search found. */
export interface Loss {
  /** The shortest game in which a saved value is lost while the rule is off. */
  readonly moves: readonly GameAction[];
  /** How many positions there are with every rule on; nothing is lost in any. */
  readonly positions: number;
}

/** A move that was tried, and that the rules do not allow. */
export interface Refusal {
  readonly kind: 'refuse';
  readonly action: GameAction;
}
export type AttemptEvent = GameEvent | Refusal;
export type Attempt = Scenario<GameConfig, GameState, GameAction, AttemptEvent>;

/** The game with a referee: who breaks a rule has had a turn, in which nothing happened. */
const refereed: Attempt['engine'] = {
  ...gameEngine,
  refusalReason: () => null,
  step: (state, action) =>
    gameEngine.refusalReason(state, action) === null
      ? gameEngine.step(state, action)
      : { state, events: [{ kind: 'refuse', action }] },
  caption: tell,
  markKinds: [{ id: 'turn', label: 'turn', tone: 'accent' }],
  markKind: (events) =>
    events.some(({ kind }) => kind === 'decide' || kind === 'refuse') ? 'turn' : null,
};

/** The found game, with the rule that it needs off. */
export function losing({ moves }: Loss): Attempt {
  return attempt('off', moves);
}

/** The same with every rule on, up to the refusal; then on with what may be done instead. */
export function refused({ moves }: Loss): Attempt {
  const config = { ...attempt('on', []).config };
  let state = gameEngine.init(config, 0);
  const allowed: GameAction[] = [];
  for (const move of moves) {
    if (gameEngine.refusalReason(state, move) === null) {
      state = gameEngine.step(state, move).state;
      allowed.push(move);
      continue;
    }
    const instead = gameEngine.enabled(state).find((other) => other.type === move.type)!;
    const value = 'value' in instead ? instead.value : -1;
    const rest = moves.slice(allowed.length + 1);
    const others = rest.map((later) => ('value' in later ? { ...later, value } : later));
    return attempt('on', [...allowed, move, instead, ...(others as GameAction[])]);
  }
  throw new Error('Every rule is on, and no move was refused.');
}

function attempt(rule: 'on' | 'off', moves: readonly GameAction[]): Attempt {
  const broken = rule === 'off' ? RULE : null;
  return defineScenario(refereed, {
    // Two of the three take turns as leaders, so that the third can be the slow one.
    ...played({ board: { ...BOARD, broken }, leaders: 2, moves }),
    id: `rule-${rule}`,
    title: `The attempt with the rule ${rule}`,
    summary: '',
    labels: {
      saved: ({ events }) => events.some(({ kind }) => kind === 'decide'),
      asked: ({ events }) => events.some((e) => e.kind === 'ask' && e.ballot === BOARD.ballots - 1),
    },
    figures: [],
    poster: 'saved',
  }) as Attempt;
}
