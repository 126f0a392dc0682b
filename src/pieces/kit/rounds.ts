import * as v from 'valibot';
import { defineEngine, type LabEvent, type PlayableEngine } from '#core/engine.ts';
import type { AnyFrame } from '#core/timeline.ts';
import type { PieceGame } from './piece.ts';

/** One configuration under which the player reaches a game's goal, or declares it impossible. */
export interface Round<Config> {
  readonly config: Config;
  /** What is special about this round, as a sentence. */
  readonly rule: string;
  /** Why the goal cannot be reached; absent if it can. The piece's test checks this by a search. */
  readonly impossibility?: string;
}

/** Field that a game with rounds adds to its engine's state. */
export interface RoundStatus {
  readonly index: number;
  readonly heading: string;
  readonly isSolved: boolean;
}

const roundAction = v.object({ type: v.picklist(['impossible', 'next-round']) });
type RoundAction = v.InferOutput<typeof roundAction>;
export const IMPOSSIBLE: RoundAction = { type: 'impossible' };
export const NEXT_ROUND: RoundAction = { type: 'next-round' };
const isRoundAction = (action: unknown): action is RoundAction => v.is(roundAction, action);

/** Lists the frames up to `index` as the piece's own engine would: those of the current round. */
export function listRoundFrames<Each extends AnyFrame>(
  frames: readonly Each[],
  index: number,
): readonly Each[] {
  const past = frames.slice(0, index + 1).filter(({ action }) => action?.type !== 'impossible');
  const start = past.findLastIndex(({ action }) => action?.type === 'next-round');
  return start < 0
    ? past
    : [{ ...past[start]!, action: null, events: [] }, ...past.slice(start + 1)];
}

type RoundState<State> = State & { readonly round: RoundStatus };

function createRoundsEngine<Config, State, Action, Event extends LabEvent>(
  inner: PlayableEngine<Config, State, Action, Event>,
  rounds: readonly Round<Config>[],
  isWon: (state: State) => boolean,
) {
  function start(index: number): RoundState<State> {
    const { config, rule } = rounds[index]!;
    const heading = `Round ${index + 1} of ${rounds.length}. ${rule}`;
    return { ...inner.init(config, 1), round: { index, heading, isSolved: false } };
  }

  function refusalReason(state: RoundState<State>, action: Action | RoundAction): string | null {
    const { index, isSolved } = state.round;
    if (isRoundAction(action) && action.type === 'next-round') {
      if (index === rounds.length - 1) return 'This is the last round.';
      return isSolved ? null : 'Solve this round first.';
    }
    if (isSolved) return 'This round is solved. Press Next round.';
    return isRoundAction(action) ? null : inner.refusalReason(state, action);
  }

  return defineEngine<Config, RoundState<State>, Action | RoundAction, LabEvent>({
    actions: v.union([roundAction, inner.actions]),
    init: () => start(0),
    refusalReason,
    enabled: (state) =>
      [...inner.enabled(state), IMPOSSIBLE, NEXT_ROUND].filter(
        (action) => refusalReason(state, action) === null,
      ),
    step(state, action) {
      const { round } = state;
      if (!isRoundAction(action)) {
        const { state: next, events } = inner.step(state, action);
        return { state: { ...next, round: { ...round, isSolved: isWon(next) } }, events };
      }
      const events = [{ kind: action.type }];
      if (action.type === 'next-round') return { state: start(round.index + 1), events };
      const isSolved = rounds[round.index]!.impossibility !== undefined;
      return { state: { ...state, round: { ...round, isSolved } }, events };
    },
    caption(state, events) {
      const { index, heading, isSolved } = state.round;
      const kind = events[0]?.kind ?? 'next-round';
      if (kind === 'next-round') return heading;
      if (kind === 'impossible')
        return isSolved ? `Right. ${rounds[index]!.impossibility}` : 'This round has a solution.';
      const caption = inner.caption(state, events as readonly Event[]);
      return isSolved ? `${caption} This round is solved.` : caption;
    },
    describe(state, action) {
      if (!isRoundAction(action)) return inner.describe(state, action);
      return action.type === 'impossible' ? 'It is impossible' : 'Next round';
    },
    invariants: {},
    markKinds: [],
    markKind: () => null,
    stepSizes: inner.stepSizes,
    stepSize: () => 0,
  });
}

/**
 * Plays a game once for each round. A claim that a round is impossible costs one move, whether it
 * is right or not. A game with replies needs a `moveCost`.
 * The picture's panel must contain `<RoundMoves />`.
 */
export function defineRounds<
  Config,
  State extends { readonly config: Config },
  Action,
  Event extends LabEvent,
>(
  inner: PlayableEngine<Config, State, Action, Event>,
  rounds: NoInfer<readonly Round<Config>[]>,
  game: NoInfer<Omit<PieceGame<Config, State, Action>, 'config' | 'loadSolver' | 'explainFailure'>>,
): PieceGame<Config, State, Action> {
  const engine = createRoundsEngine(inner, rounds, game.isWon);
  const isWon = ({ round }: RoundState<State>) =>
    round.isSolved && round.index === rounds.length - 1;
  const withRounds: PieceGame<Config, RoundState<State>, Action | RoundAction> = {
    ...game,
    engine,
    config: rounds[0]!.config,
    isWon,
    refusalReason: (state, action) =>
      isRoundAction(action) ? null : (game.refusalReason?.(state, action) ?? null),
    reply: (state) => (state.round.isSolved ? null : (game.reply?.(state) ?? null)),
    moveCost({ action, ...frame }) {
      if (isRoundAction(action)) return action.type === 'impossible' ? 1 : 0;
      return game.moveCost?.({ ...frame, action }) ?? 1;
    },
    async loadSolver() {
      const { createSolver } = await import('#core/search/solver.ts');
      const isAllowed = (state: State, action: Action) => !game.refusalReason?.(state, action);
      const solveRound = createSolver(inner, game.isWon, isAllowed, JSON.stringify);
      return function* (from) {
        const solution: (Action | RoundAction)[] = [];
        let state = from;
        while (!isWon(state)) {
          const { index, isSolved } = state.round;
          const claim = rounds[index]!.impossibility === undefined ? null : [IMPOSSIBLE];
          const actions = isSolved ? [NEXT_ROUND] : (claim ?? (yield* solveRound(state)));
          if (!actions) return null;
          for (const action of actions) state = engine.step(state, action).state;
          solution.push(...actions);
        }
        return solution;
      };
    },
  };
  // The game runs on its own engine, so the piece's engine never sees the added actions.
  return withRounds as unknown as PieceGame<Config, State, Action>;
}
