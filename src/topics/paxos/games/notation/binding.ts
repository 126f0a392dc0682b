import { isNegation } from '#paste/games/meaning.ts';
import {
  getSeries,
  indexOfName,
  isGroup,
  isWildcard,
  listDistinctNames,
  listMemberNames,
} from '#paste/games/members.ts';
import type { Setup } from '#paste/games/setup.ts';
import { NotationError, StepError } from '#paste/games/statements.ts';
import { MAX_MODEL_SIZE } from '../../engine/game/fields.ts';
import type { RunNames } from '../../engine/game/types.ts';
import { countLeaders } from '../../engine/spec/model-config.ts';
import { memberName } from '../../engine/spec/names.ts';
import type { BrokenRule } from '../../engine/spec/types.ts';
import { COLOURS, isRequest, type Move } from './moves.ts';
import type { Spelling } from './spelling.ts';
import { numberInTurn } from './turns.ts';
import { bindValues } from './values.ts';

/** Mapping of a text's nodes, values and ballots to the engine's numbers, and their labels. */
export interface Binding {
  /** Names in the text by index: the acceptors, and then the other proposers. */
  readonly nodes: readonly string[];
  /** Number of acceptors. */
  readonly acceptors: number;
  readonly values: readonly string[];
  /** The engine's ballots by those of the text, ascending. */
  readonly ballots: ReadonlyMap<string, number>;
  readonly names: RunNames;
}

export interface Bindings {
  /** Binding with the text's names, for the figure and the answer. */
  readonly own: Binding;
  /** Binding with the board's names, for the output fields of `play` and `read`. */
  readonly board: Binding;
  /** Ballots of `own` for which the text names no proposer. */
  readonly unclaimed: readonly number[];
}

/** Lists the acceptors. A proposer is one if it is named like them: P1 beside A1 is not. */
function listAcceptors(
  moves: readonly Move[],
  proposers: readonly string[],
  setup: Setup<BrokenRule>,
): readonly string[] {
  const certain = moves
    .flatMap((move) => (isRequest(move) ? move.recipients : move.ballot ? move.actors : []))
    .filter((name) => !isWildcard(name));
  const series = certain.map(getSeries);
  const isExternal = (name: string) =>
    indexOfName(proposers, name) >= 0 &&
    indexOfName(certain, name) < 0 &&
    (setup.names !== null ||
      indexOfName(setup.proposers, name) >= 0 ||
      listDistinctNames(certain).length === setup.counts.member ||
      (series.length > 0 && !series.includes(getSeries(name))));
  const isAcceptor = (name: string): boolean => !isExternal(name);
  const lists = moves.flatMap((move) => [
    { names: move.actors.filter(isAcceptor), line: move.line, isSingle: isRequest(move) },
    // Every request goes to all acceptors, so “to all, A” has only one reading.
    {
      names: move.recipients.filter((name) => isAcceptor(name) && !isWildcard(name)),
      line: move.line,
    },
  ]);
  return listMemberNames(lists, setup.names, setup.counts.member);
}

/** Throws `NotationError` for a group as a proposer, and for a range such as `promise 1: A to C`. */
function assertRoles(
  moves: readonly Move[],
  proposers: readonly string[],
  setup: Setup<BrokenRule>,
): void {
  const declared = [...(setup.names ?? []), ...setup.proposers];
  const names = listDistinctNames(moves.flatMap(({ actors }) => actors));
  for (const move of moves) {
    const { line, actors, recipients } = move;
    const [actor = ''] = actors;
    if (isRequest(move)) {
      const isWord = isWildcard(actor) || isNegation(actor) || isGroup(actor, names);
      if (isWord && indexOfName(declared, actor) < 0)
        throw new StepError(line.number, `has “${actor}” in the place of one proposer’s name.`);
      continue;
    }
    const end = recipients.find(
      (name) => getSeries(name) === getSeries(actor) && indexOfName(proposers, name) < 0,
    );
    if (
      end &&
      !isWildcard(end) &&
      line.text.toLowerCase().includes(`${actors.at(-1)} to ${end}`.toLowerCase())
    )
      throw new StepError(line.number, `has a range that ends at “${end}”. Name each member.`);
  }
}

function findProposer(moves: readonly Move[], ballot: string): string | undefined {
  const [first, ...others] = moves.filter(
    (move) => isRequest(move) && move.ballot === ballot && move.actors.length > 0,
  );
  const rival = others.find(({ actors }) => indexOfName(first!.actors, actors[0]!) < 0);
  if (!rival) return first?.actors[0];
  throw new NotationError(
    rival.line.number,
    `lets ${rival.actors[0]} use ballot ${ballot}, which belongs to ${first!.actors[0]}. Two proposers cannot share a ballot number.`,
    `${rival.actors[0]}: prepare(${Number.parseInt(ballot, 10) + 1})`,
  );
}

/** Lists the ballots in ascending order: by round, and then by what follows it. */
function listBallots(moves: readonly Move[]): readonly string[] {
  const ballots = [...new Set(moves.flatMap(({ ballot }) => ballot ?? []))];
  const excess = ballots[MAX_MODEL_SIZE.ballots];
  if (excess === undefined) return ballots.sort(new Intl.Collator('en', { numeric: true }).compare);
  throw new NotationError(
    moves.find(({ ballot }) => ballot === excess)!.line.number,
    `brings ballot number ${MAX_MODEL_SIZE.ballots + 1}, but a run has at most ${MAX_MODEL_SIZE.ballots} ballots.`,
    '# the run ends here',
  );
}

/** The nodes of a text, in the order in which they take turns on a board without names. */
interface Cast {
  readonly members: readonly string[];
  /** Proposers that are not acceptors. */
  readonly external: readonly string[];
  readonly leaderCount: number;
  /** Returns the index of the member whose turn a proposer has; -1 if there is none. */
  getSeat(proposer: string): number;
  canCrash(name: string): boolean;
}

function createCast(
  moves: readonly Move[],
  acceptors: readonly string[],
  proposers: readonly string[],
  { broken }: Setup<BrokenRule>,
): Cast {
  const leaderCount = countLeaders({ acceptors: acceptors.length, broken });
  const rank = (name: string) => Number(indexOfName(proposers, name) < 0);
  const members =
    leaderCount < acceptors.length ? acceptors.toSorted((a, b) => rank(a) - rank(b)) : acceptors;
  const external = proposers.filter((name) => indexOfName(members, name) < 0);
  const crashing = moves.flatMap(({ verb, actors }) => (verb === 'crash' ? actors : []));
  const canCrash = (name: string): boolean => indexOfName(crashing, name) >= 0;
  // An external proposer borrows the turn of a member that never crashes.
  const stable = [...members.keys()].filter((i) => i < leaderCount && !canCrash(members[i]!));
  const getSeat = (name: string): number =>
    indexOfName(external, name) < 0
      ? indexOfName(members, name)
      : (stable[indexOfName(external, name) % stable.length] ?? -1);
  return { members, external, leaderCount, getSeat, canCrash };
}

/** Ballot of a text, with its number on a board without names. */
interface Ballot {
  readonly key: string;
  readonly number: number;
  readonly proposer: string;
}

/** Creates the binding whose labels are R0, green and the numbers of a board without names. */
function bindToBoard(
  { members, external, leaderCount, getSeat, canCrash }: Cast,
  ballots: readonly Ballot[],
  values: readonly string[],
): Binding {
  const nodes = [...members, ...external];
  const label = (name: string, i: number): string =>
    memberName(i < members.length || canCrash(name) || getSeat(name) < 0 ? i : getSeat(name));
  const getProposer = (number: number): number => {
    const ballot = ballots.find((each) => each.number === number);
    return ballot ? indexOfName(nodes, ballot.proposer) : number % leaderCount;
  };
  return {
    nodes,
    acceptors: members.length,
    values,
    ballots: new Map(ballots.map(({ key, number }) => [key, number])),
    names: {
      nodes: nodes.map(label),
      values: COLOURS,
      ballots: Array.from({ length: MAX_MODEL_SIZE.ballots }, (_, number) => ({
        name: String(number),
        proposer: getProposer(number),
      })),
    },
  };
}

function listProposers(moves: readonly Move[], setup: Setup<BrokenRule>): readonly string[] {
  const named = moves.filter(isRequest).flatMap(({ actors }) => actors);
  return listDistinctNames([...named, ...setup.proposers]);
}

export function bindNames(
  moves: readonly Move[],
  setup: Setup<BrokenRule>,
  spelling: Spelling,
): Bindings {
  const proposers = listProposers(moves, setup);
  assertRoles(moves, proposers, setup);
  const acceptors = listAcceptors(moves, proposers, setup);
  const cast = createCast(moves, acceptors, proposers, setup);
  const keys = listBallots(moves);
  const named = keys.map((key) => findProposer(moves, key));
  const numbers = numberInTurn(
    keys.map((key, i) => ({ key, seat: named[i] ? cast.getSeat(named[i]) : null })),
    cast.leaderCount,
  );
  const ballots = keys.map((key, i): Ballot => {
    const number = numbers[i]!;
    return { key, number, proposer: named[i] ?? cast.members[number % cast.leaderCount]! };
  });
  const values = bindValues(moves);
  const nodes = [...acceptors, ...cast.external];
  const labels = ballots.map(({ key, proposer }) => ({
    name: spelling.nameBallot(key),
    proposer: indexOfName(nodes, proposer),
  }));
  return {
    own: {
      nodes,
      acceptors: acceptors.length,
      values,
      ballots: new Map(keys.map((key, i) => [key, i])),
      names: { nodes, values, ballots: labels.length > 0 ? labels : [{ name: '1', proposer: 0 }] },
    },
    board: bindToBoard(cast, ballots, values),
    unclaimed: [...keys.keys()].filter((i) => !named[i]),
  };
}
