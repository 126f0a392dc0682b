import type { Step } from '#core/engine.ts';
import type { RefusedMove } from '#paste/games/game.ts';
import { indexOfName, isWildcard, resolveNames } from '#paste/games/members.ts';
import { NotationError } from '#paste/games/statements.ts';
import { gameEngine } from '../../engine/game/engine.ts';
import {
  findHighestReport,
  getLeader,
  isBallotStarted,
  isCrashed,
} from '../../engine/game/messages.ts';
import { nameBallot, nameMember, nameValue } from '../../engine/game/names.ts';
import { listProposableValues } from '../../engine/game/protocol.ts';
import { createGameState, rules } from '../../engine/game/rules.ts';
import type { GameAction, GameConfig, GameEvent, GameState } from '../../engine/game/types.ts';
import { NONE } from '../../engine/spec/types.ts';
import { checkClaim, checkRejection } from './assertions.ts';
import type { Binding } from './binding.ts';
import type { Move } from './moves.ts';
import { writeMessage } from './suggestions.ts';
import { suggestValue } from './values.ts';

export interface PlayedMove extends Step<GameState, GameEvent> {
  readonly line: number;
  readonly move: string;
  readonly action: GameAction;
  readonly before: GameState;
  /** Whether the line leaves out the value that it proposes. */
  readonly isForced: boolean;
}

/** Moves up to the end of a text, or up to its first illegal one. */
export interface PlayedRun {
  readonly moves: readonly PlayedMove[];
  readonly state: GameState;
  readonly refused: RefusedMove | null;
}

/** Finds the value of a proposal that names none. Throws `NotationError` if the text has none to offer. */
function findOmittedValue(
  state: GameState,
  ballot: number,
  move: Move,
  { values }: Binding,
): number {
  const forced = findHighestReport(state, ballot)?.votedValue;
  if (forced === undefined && move.wish) return indexOfName(values, move.wish);
  // A proposal that is illegal with every value is refused by the rules.
  if (forced !== undefined || listProposableValues(state, ballot).length === 0) return forced ?? 0;
  const [proposer, name] = [nameMember(state, getLeader(state, ballot)), nameBallot(state, ballot)];
  throw new NotationError(
    move.line.number,
    `leaves out the value, but Paxos forces none: no promise for ballot ${name} reported one, so ${proposer} may propose any value. Name the value.`,
    writeMessage('propose', [proposer], name, suggestValue(values)),
  );
}

function toActions(
  move: Move,
  binding: Binding,
  state: GameState,
  history: readonly PlayedMove[],
): readonly GameAction[] {
  const { verb: type, kind = '1a' } = move;
  const ballot = binding.ballots.get(move.ballot ?? '') ?? NONE;
  const proposals = history.flatMap(({ action }) =>
    action.type === 'propose' && action.ballot === ballot ? [action.value] : [],
  );
  const value = move.value ? indexOfName(binding.values, move.value) : proposals.at(-1);
  const acceptors = binding.nodes.slice(0, binding.acceptors);
  const isAboutNodes = type === 'crash' || type === 'restart';
  const nodes = isAboutNodes && !move.actors.some(isWildcard) ? binding.nodes : acceptors;
  const members = resolveNames(nodes, move.actors).filter((member) => member >= 0);
  // The board broadcasts a request, so its copy to a further recipient is no action.
  const isAddressed = move.recipients.length > 0;
  switch (type) {
    case 'ask':
      return isAddressed &&
        isBallotStarted(state, ballot) &&
        !rules.isLegal(state, { type, ballot })
        ? []
        : [{ type, ballot }];
    case 'propose': {
      const proposed = value ?? findOmittedValue(state, ballot, move, binding);
      return isAddressed && proposals.includes(proposed) ? [] : [{ type, ballot, value: proposed }];
    }
    case 'promise':
      return members.map((member) => ({ type, ballot, member }));
    case 'accept':
    case 'vote':
      return members.map((member) => ({ type: 'vote', ballot, member, value: value ?? 0 }));
    case 'reject':
    case 'claim':
    case 'wish':
      return [];
    case 'crash':
    case 'prune':
      return members.map((member) => ({ type, member }));
    case 'restart':
      return members.flatMap((member): GameAction[] => [
        ...(isCrashed(state, member) ? [] : [{ type: 'crash', member } as const]),
        { type, member, memory: move.losesMemory ? 'lost' : 'kept' },
      ]);
    default:
      return members.map((member) => ({
        type,
        kind,
        ballot,
        member,
        value: kind.startsWith('2') ? (value ?? NONE) : NONE,
      }));
  }
}

/** Checks an action against the rules, and a promise against the vote that the text lets it report. */
function findRefusal(
  state: GameState,
  action: GameAction,
  { report, value }: Move,
  binding: Binding,
): Omit<RefusedMove, 'line' | 'move'> | null {
  const refusal = rules.getRefusal(state, action);
  if (refusal) {
    const { title, rule, reasons } = refusal;
    const isOpen = action.type === 'propose' && value === undefined;
    return {
      title: isOpen
        ? `${nameMember(state, getLeader(state, action.ballot))} may not propose a value`
        : title,
      rule,
      reasons: reasons.map(({ text }) => text),
    };
  }
  if (!report || action.type !== 'promise') return null;
  const promises = gameEngine
    .step(state, action)
    .state.spec.messages.filter((message) => message.type === '1b')
    .filter(({ ballot, acceptor }) => ballot === action.ballot && acceptor === action.member);
  const { votedBallot, votedValue } =
    promises.find((message) => !state.spec.messages.includes(message)) ?? promises[0]!;
  const isAccurate =
    report.length === 0
      ? votedValue === NONE
      : binding.values[votedValue]?.toLowerCase() === report.at(-1)!.toLowerCase() &&
        (report.length === 1 || binding.ballots.get(report[0]!) === votedBallot);
  if (isAccurate) return null;
  const vote =
    votedValue === NONE
      ? 'no accepted value'
      : `${nameValue(state, votedValue)} in ballot ${nameBallot(state, votedBallot)}`;
  return {
    title: `${nameMember(state, action.member)} may not report that`,
    rule: 'Report the last accepted value in each promise.',
    reasons: [`It has ${vote} to report.`],
  };
}

/** Checks a line that has no action. */
function checkAssertion(
  state: GameState,
  { verb, claim, actors, ballot, kind }: Move,
  binding: Binding,
): Omit<RefusedMove, 'line'> | null {
  if (claim) return checkClaim(state, claim, binding);
  if (verb !== 'reject') return null;
  const refusals = resolveNames(binding.nodes.slice(0, binding.acceptors), actors).map((member) =>
    checkRejection(state, member, binding.ballots.get(ballot!)!, kind),
  );
  return refusals.find(Boolean) ?? null;
}

/** Names an action for the output of `play`, in which a proposal keeps its released wording. */
function describeMove(state: GameState, action: GameAction): string {
  const label = gameEngine.describe(state, action);
  return action.type === 'propose' ? label.replace(' in ballot ', ' in ') : label;
}

export function playMoves(
  script: readonly Move[],
  binding: Binding,
  config: GameConfig,
): PlayedRun {
  const moves: PlayedMove[] = [];
  let state = createGameState(config);
  for (const move of script) {
    const objection = checkAssertion(state, move, binding);
    if (objection) return { moves, state, refused: { line: move.line.number, ...objection } };
    for (const action of toActions(move, binding, state, moves)) {
      const label = { line: move.line.number, move: describeMove(state, action) };
      const refusal = findRefusal(state, action, move, binding);
      if (refusal) return { moves, state, refused: { ...label, ...refusal } };
      const step = gameEngine.step(state, action);
      const isForced = action.type === 'propose' && move.value === undefined;
      moves.push({ ...label, ...step, action, before: state, isForced });
      state = step.state;
    }
  }
  return { moves, state, refused: null };
}
