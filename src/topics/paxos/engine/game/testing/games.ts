import * as fc from 'fast-check';
import { createModelConfig, type ModelOptions } from '../../spec/model-config.ts';
import { BROKEN_RULES, NONE } from '../../spec/types.ts';
import { gameEngine } from '../engine.ts';
import { isBallotStarted, listProposedValues } from '../messages.ts';
import type {
  GameAction,
  GameConfig,
  GameEvent,
  GameState,
  MessageKey,
  MessageKind,
} from '../types.ts';

const SIZES: readonly ModelOptions[] = [
  { acceptors: 3, values: 2, ballots: 2 },
  { acceptors: 3, values: 3, ballots: 4 },
  { acceptors: 4, values: 2, ballots: 3 },
  { acceptors: 5, values: 2, ballots: 4 },
  { acceptors: 5, values: 3, ballots: 6 },
  { acceptors: 3, values: 2, ballots: 3, quorum1: 1, quorum2: 3 },
  { acceptors: 3, values: 2, ballots: 3, quorum1: 3, quorum2: 1 },
];

/** Sound models of several sizes, with both reply modes, led by all members or by two. */
export const SOUND_CONFIGS: readonly GameConfig[] = SIZES.map((size) =>
  createModelConfig(size),
).flatMap((board) => [
  { board, replies: 'at-once' },
  { board, replies: 'posted' },
  { board, replies: 'at-once', leaders: 2 },
]);

/** One small model for each disabled rule. */
export const BROKEN_CONFIGS: readonly GameConfig[] = BROKEN_RULES.map((broken) => ({
  board: createModelConfig({ acceptors: 3, values: 2, ballots: 3, broken }),
  replies: 'at-once',
}));

/** Random numbers for `playRandomGame`, one per attempted action. */
export const arbitraryDraws = (maxLength: number): fc.Arbitrary<number[]> =>
  fc.array(fc.nat({ max: 0x7fffffff }), { minLength: 8, maxLength, size: 'max' });

/** Splits one large random number into several small ones. */
function createRoller(draw: number): (sides: number) => number {
  let left = draw;
  return (sides) => {
    const rolled = left % sides;
    left = Math.floor(left / sides);
    return rolled;
  };
}

const getDeliveryAction = ({ kind, ballot, member, value }: MessageKey): GameAction => {
  if (kind === '1a') return { type: 'promise', ballot, member };
  if (kind === '2a') return { type: 'vote', ballot, member, value };
  return { type: 'deliver', kind, ballot, member, value };
};

const NETWORK_ACTION_TYPES = ['deliver', 'hold', 'release', 'drop', 'duplicate'] as const;

/**
 * Picks mostly the ballot of the latest message and sometimes any, so that ballots both compete and
 * finish.
 */
function pickBallot(state: GameState, roll: (sides: number) => number): number {
  const { ballots } = state.config.board;
  const any = roll(ballots);
  const latest = state.network.at(-1)?.ballot;
  return latest === undefined || roll(4) === 0 ? any : latest;
}

/** Picks an action for a ballot's current phase. */
function pickProtocolAction(state: GameState, roll: (sides: number) => number): GameAction {
  const { acceptors, values } = state.config.board;
  const ballot = pickBallot(state, roll);
  const member = roll(acceptors);
  const value = roll(values);
  if (!isBallotStarted(state, ballot)) return { type: 'ask', ballot };
  const [proposed] = listProposedValues(state, ballot);
  if (proposed !== undefined) return { type: 'vote', ballot, member, value: proposed };
  return roll(3) === 0 ? { type: 'propose', ballot, value } : { type: 'promise', ballot, member };
}

/** Maps a draw to an action, which may be illegal. Most actions advance the protocol. */
function pickAction(state: GameState, draw: number): GameAction {
  const roll = createRoller(draw);
  const kind = roll(16);
  if (kind < 8 || state.network.length === 0) return pickProtocolAction(state, roll);
  if (kind < 15) {
    const message = state.network[roll(state.network.length)]!;
    const { kind: messageKind, ballot, member, value } = message;
    if (kind < 13) return getDeliveryAction(message);
    return {
      type: NETWORK_ACTION_TYPES[roll(NETWORK_ACTION_TYPES.length)]!,
      kind: messageKind,
      ballot,
      member,
      value,
    };
  }
  const member = roll(state.config.board.acceptors);
  return roll(3) === 0 ? { type: 'crash', member } : { type: 'restart', member, memory: 'kept' };
}

const MAX_ATTEMPTS = 4;

/** Maps a draw to a legal action; `null` if all attempts are illegal. */
function pickLegalAction(state: GameState, draw: number): GameAction | null {
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt += 1) {
    const action = pickAction(state, Math.floor(draw / 5 ** attempt));
    if (gameEngine.refusalReason(state, action) === null) return action;
  }
  return null;
}

export interface RandomGameFrame {
  readonly index: number;
  readonly state: GameState;
  readonly action: GameAction | null;
  readonly events: readonly GameEvent[];
}

export function playRandomGame(
  config: GameConfig,
  draws: readonly number[],
): readonly RandomGameFrame[] {
  let state = gameEngine.init(config, 1);
  const frames: RandomGameFrame[] = [{ index: 0, state, action: null, events: [] }];
  for (const draw of draws) {
    const action = pickLegalAction(state, draw);
    if (!action) continue;
    const step = gameEngine.step(state, action);
    state = step.state;
    frames.push({ index: frames.length, state, action, events: step.events });
  }
  return frames;
}

/** Index of a member, ballot or value, possibly out of range. */
const anyNumber = fc.integer({ min: NONE, max: 9 });
const anyKind = fc.constantFrom<MessageKind>('1a', '1b', '2a', '2b');
const arbitraryNetworkAction = (type: (typeof NETWORK_ACTION_TYPES)[number]) =>
  fc.record({
    type: fc.constant(type),
    kind: anyKind,
    ballot: anyNumber,
    member: anyNumber,
    value: anyNumber,
  });

/** Arbitrary action of any type; most are illegal. */
export const anyAction: fc.Arbitrary<GameAction> = fc.oneof(
  fc.record({ type: fc.constant('ask' as const), ballot: anyNumber }),
  fc.record({ type: fc.constant('promise' as const), ballot: anyNumber, member: anyNumber }),
  fc.record({ type: fc.constant('propose' as const), ballot: anyNumber, value: anyNumber }),
  fc.record({
    type: fc.constant('vote' as const),
    ballot: anyNumber,
    member: anyNumber,
    value: anyNumber,
  }),
  ...NETWORK_ACTION_TYPES.map(arbitraryNetworkAction),
  fc.record({ type: fc.constantFrom('crash' as const, 'prune' as const), member: anyNumber }),
  fc.record({
    type: fc.constant('restart' as const),
    member: anyNumber,
    memory: fc.constantFrom('kept' as const, 'lost' as const),
  }),
  fc.record({
    type: fc.constant('set-up' as const),
    board: fc
      .record({
        acceptors: fc.integer({ min: 1, max: 5 }),
        values: fc.integer({ min: 1, max: 3 }),
        ballots: fc.integer({ min: 1, max: 4 }),
        broken: fc.constantFrom(null, ...BROKEN_RULES),
      })
      .map(createModelConfig),
  }),
);

/** Whether an action names a member, a ballot or a colour that its board does not have. */
export function isOutOfRange({ config: { board } }: GameState, action: GameAction): boolean {
  if (action.type === 'set-up') return false;
  const within = (n: number, size: number) => n >= 0 && n < size;
  if ('member' in action && !within(action.member, board.acceptors)) return true;
  if ('ballot' in action && !within(action.ballot, board.ballots)) return true;
  // A message of phase 1 carries no colour.
  const phase1 = 'kind' in action && (action.kind === '1a' || action.kind === '1b');
  return 'value' in action && !phase1 && !within(action.value, board.values);
}

/** Whether at least two different values were proposed. */
export function isContested(state: GameState): boolean {
  const { ballots } = state.config.board;
  const proposed = Array.from({ length: ballots }, (_, ballot) =>
    listProposedValues(state, ballot),
  ).flat();
  return new Set(proposed).size > 1;
}
