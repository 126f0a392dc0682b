import { indexOfName, isWildcard } from '#paste/games/members.ts';
import { NotationError } from '#paste/games/statements.ts';
import { isRequest, type Move } from './moves.ts';
import type { Spelling } from './spelling.ts';
import { writeMessage } from './suggestions.ts';

/** Fills in what a line leaves to the lines before it: its ballot, its role and a proposer's value. */

const isReply = ({ verb }: Move): boolean => ['promise', 'vote', 'reject'].includes(verb);
const mayBeEqual = (a: string | undefined, b: string | undefined): boolean =>
  !a || !b || a.toLowerCase() === b.toLowerCase();
const includesAny = (names: readonly string[], others: readonly string[]): boolean =>
  [...names, ...others].some(isWildcard) || others.some((name) => indexOfName(names, name) >= 0);

/** Keeps the requests that pass a test. If none does, all stay, and the rules explain the fault. */
function prefer(requests: readonly Move[], test: (request: Move) => boolean): readonly Move[] {
  const passed = requests.filter(test);
  return passed.length > 0 ? passed : requests;
}

/** Lists the prepares of a move's only actor that have no proposal yet. */
const listOpenPrepares = ({ actors }: Move, earlier: readonly Move[]): readonly Move[] =>
  earlier.filter(
    (ask) =>
      ask.verb === 'ask' &&
      actors.length === 1 &&
      indexOfName(ask.actors, actors[0]!) >= 0 &&
      !earlier.some(({ verb, ballot }) => verb === 'propose' && ballot === ask.ballot),
  );

/** Lists the requests that a reply could answer. */
function listOpenRequests(move: Move, earlier: readonly Move[]): readonly Move[] {
  const answersPrepare = move.verb === 'promise' || (move.verb === 'reject' && move.kind !== '2a');
  const answersProposal = move.verb !== 'promise' && move.kind !== '1a';
  const isAnswered = (request: Move): boolean =>
    earlier
      .slice(earlier.indexOf(request))
      .some(
        ({ verb, ballot, actors }) =>
          ballot === request.ballot &&
          (verb === 'reject' || verb === (request.verb === 'ask' ? 'promise' : 'vote')) &&
          includesAny(actors, move.actors),
      );
  const requests = earlier.filter(({ verb }) =>
    verb === 'ask' ? answersPrepare : verb === 'propose' && answersProposal,
  );
  const matching = prefer(requests, ({ value }) => mayBeEqual(value, move.value));
  const received = prefer(
    matching,
    ({ recipients }) => recipients.length === 0 || includesAny(recipients, move.actors),
  );
  return prefer(received, (request) => !isAnswered(request));
}

function listCandidates(move: Move, earlier: readonly Move[]): readonly Move[] {
  if (isReply(move)) return listOpenRequests(move, earlier);
  const own = listOpenPrepares(move, earlier).slice(-1);
  if (move.verb === 'propose') return own;
  return [...own, ...listOpenRequests(move, earlier)].sort((a, b) => a.line.number - b.line.number);
}

/**
 * Takes the ballot of the latest matching request. Throws `NotationError` if another ballot that
 * matches is also under way: it has a line since the last reply before that request.
 */
function inferBallot(move: Move, earlier: readonly Move[], { nameBallot }: Spelling): Move {
  if (move.ballot || !(isReply(move) || move.verb === 'propose' || move.verb === 'accept'))
    return move;
  const candidates = listCandidates(move, earlier);
  const latest = candidates.at(-1);
  const start = earlier.slice(0, latest ? earlier.indexOf(latest) : 0).findLastIndex(isReply) + 1;
  const recent = earlier
    .slice(start)
    .filter(({ verb }) => move.verb !== 'promise' || verb === 'ask' || verb === 'promise');
  const ballots = [...new Set(candidates.map(({ ballot }) => ballot!))].filter((ballot) =>
    recent.some((other) => other.ballot === ballot),
  );
  if (ballots.length === 1)
    return { ...move, ballot: ballots[0]!, ballotLine: latest!.line.number };
  const cause = latest
    ? `it could be ${ballots.map(nameBallot).join(' or ')}`
    : 'no earlier request fits it';
  const verb = move.verb === 'accept' && move.actors.length > 1 ? 'vote' : move.verb;
  throw new NotationError(
    move.line.number,
    `names no ballot, and ${cause}. Add the ballot.`,
    writeMessage(verb, move.actors, nameBallot(latest?.ballot ?? '1'), move.value),
  );
}

/**
 * Resolves `accept`, which reports use for both 2a and 2b. From a ballot's proposer it is the
 * request, unless it repeats a proposal without recipients. From other members it is a vote.
 */
function resolveAccept(move: Move, earlier: readonly Move[]): Move {
  if (move.verb !== 'accept') return move;
  const requests = earlier.filter((other) => isRequest(other) && other.ballot === move.ballot);
  const [proposer] = requests.flatMap(({ actors }) => actors);
  const [actor, second] = move.actors;
  const isNew = !requests.some(
    ({ verb, value }) => verb === 'propose' && mayBeEqual(value, move.value),
  );
  const isProposal = proposer
    ? proposer.toLowerCase() === actor?.toLowerCase() && (isNew || move.recipients.length > 0)
    : requests.every(({ verb }) => verb === 'ask');
  return { ...move, verb: !second && (!actor || isProposal) ? 'propose' : 'vote' };
}

/**
 * Gives a request the value of the latest prepare of its ballot that has one, or else its proposer's
 * latest. A line such as “A wants x” replaces the values of that proposer's earlier prepares.
 */
function inheritWish(move: Move, earlier: readonly Move[]): Move {
  if (!isRequest(move) || move.wish || move.value) return move;
  const prepare = earlier.find(({ verb, ballot }) => verb === 'ask' && ballot === move.ballot);
  const proposers = move.actors.length > 0 ? move.actors : (prepare?.actors ?? []);
  const isOwn = ({ actors }: Move): boolean => includesAny(actors, proposers);
  const sources = earlier.filter(({ verb, wish }) => wish && (verb === 'ask' || verb === 'wish'));
  const source =
    sources.findLast((each) =>
      each.verb === 'wish' ? isOwn(each) : each.ballot === move.ballot,
    ) ?? sources.findLast(isOwn);
  return source ? { ...move, wish: source.wish } : move;
}

export function completeMoves(moves: readonly Move[], spelling: Spelling): readonly Move[] {
  const done: Move[] = [];
  for (const move of moves)
    done.push(inheritWish(resolveAccept(inferBallot(move, done, spelling), done), done));
  return done;
}
