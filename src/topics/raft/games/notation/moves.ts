import { EVENT_WORDS } from '#paste/games/event-words.ts';
import { getSeries, isName, isWildcard } from '#paste/games/members.ts';
import { type Statement, stripDecoration } from '#paste/games/statements.ts';
import type { Line } from '#paste/text.ts';

export const VERBS = {
  timeout: ['timeout stand stands campaign campaigns candidate', 'A times out'],
  vote: ['vote votes voted', 'B votes for A', 'It includes the request and the reply.'],
  refuse: [EVENT_WORDS.reject, 'C refuses A'],
  request: ['requestvote request-vote', 'A -> B: RequestVote'],
  lead: ['lead leads leader elected wins become-leader', 'A leads'],
  write: ['write writes client-request', 'A writes'],
  copy: [
    'copy copies replicate replicates append appends appendentries append-entries',
    'A copies to B',
    'It sends the leader’s whole log. To send less, add the last index, as in “up to 1”.',
  ],
  commit: [
    'commit commits advance-commit',
    'A commits',
    'It commits the leader’s whole log. To commit less, add the last index.',
  ],
  announce: ['announce announces commit-index', 'A announces to B'],
  change: ['change changes change-members', 'A changes members to A, B'],
  crash: [EVENT_WORDS.crash, 'A crashes'],
  restart: [EVENT_WORDS.restart, 'A restarts'],
} as const;
type Verb = keyof typeof VERBS;

export const MAX_TERM = 99;

/** Move with the names of the text. Absent numbers default to the actor's latest. */
export interface Move {
  readonly line: Line;
  readonly verb: Verb;
  /** Acting servers; for a message, the one candidate or leader that sent the request. */
  readonly actors: readonly string[];
  /** Receivers of a request, or the new voters of a `change`. */
  readonly peers: readonly string[];
  readonly term: number | undefined;
  readonly after: number | undefined;
  readonly upTo: number | undefined;
  /** Name of a write, such as `x` or `x=5`. */
  readonly name?: string;
}

function assignRoles(
  move: Move,
  { subjects, recipients, operands }: Statement<Verb>,
  words: readonly string[],
): Move | null {
  const { verb } = move;
  const names = [...subjects, ...recipients, ...words];
  if (['vote', 'refuse', 'request', 'copy', 'announce', 'change'].includes(verb)) {
    const isReply = subjects.length > 0 && (verb === 'vote' || verb === 'refuse');
    const actors = isReply ? names.slice(subjects.length) : names.slice(0, subjects.length || 1);
    const peers = isReply ? subjects : names.slice(1);
    return actors.length === 1 && !isWildcard(actors[0]!) && peers.length > 0
      ? { ...move, actors, peers }
      : null;
  }
  if (names.length === 0 || recipients.length > 0) return null;
  if (verb !== 'commit' && verb !== 'write')
    return subjects.length > 0 && words.length > 0 ? null : { ...move, actors: names };
  const [actor, operand, excess] = names;
  if (subjects.length > 1 || excess !== undefined) return null;
  if (operand === undefined) return { ...move, actors: [actor!] };
  // “A writes to disk” names no entry.
  const isPlace = operands.at(-2)?.toLowerCase() === 'to';
  if (verb === 'write') return { ...move, actors: [actor!], ...(!isPlace && { name: operand }) };
  return /^\d{1,3}$/.test(operand) ? { ...move, actors: [actor!], upTo: Number(operand) } : null;
}

const isFiller = (word: string): boolean => /^(?:|to|for|members|→)$/i.test(word);

/**
 * Tests whether dropping “to” or “for” would change a line's meaning, as in the range
 * `crash A to C`, in `vote B for A` and in `A writes to B`.
 */
function needsPreposition(
  { line, verb, subjects }: Statement<Verb>,
  operands: readonly string[],
): boolean {
  const isRequest = ['request', 'copy', 'announce', 'change'].includes(verb);
  return operands.some((word, i) => {
    const next = operands[i + 1];
    if (!/^(?:to|for)$/i.test(word) || !next) return false;
    if (verb === 'write') return getSeries(next) !== 'word' || /^\p{Lu}/u.test(next);
    const names = operands.slice(0, i).filter((each) => !isFiller(each));
    const followsSender = subjects.length === 0 && names.length === 1;
    if (names.length === 0 || (followsSender && (isRequest || verb === 'commit'))) return false;
    return !/(?:,|\band) (?:to|for) /i.test(line.text);
  });
}

/** Joins the last two words again if they are an assignment such as `x=5`. */
function joinAssignment(words: readonly string[], { text }: Line): readonly string[] {
  const assignment = words.slice(-2).join('=');
  const isWritten = stripDecoration(text).replaceAll(/ ?= ?/g, '=').includes(assignment);
  return words.length > 1 && isWritten ? [...words.slice(0, -2), assignment] : words;
}

/** Parses `vote A: B C`, `B votes for A in term 2` or `A -> B: AppendEntries`; `null` if malformed. */
export function parseMove(statement: Statement<Verb>): Move | null {
  const { line, verb } = statement;
  let text = statement.operands.join(' ');
  const takeNumber = (keyword: string): number | undefined => {
    const match = new RegExp(`\\b(?:${keyword}) (\\d{1,3})(?= |$)`, 'i').exec(text);
    if (match) text = text.replace(match[0], '');
    return match ? Number(match[1]) : undefined;
  };
  const term = takeNumber('(?:in |of )?term');
  const after = verb === 'copy' ? takeNumber('after|prevLogIndex') : undefined;
  const upTo = ['copy', 'commit', 'announce'].includes(verb)
    ? takeNumber('(?:up to )?(?:index|place|entry)|up ?to')
    : undefined;
  if (term !== undefined && (term < 1 || term > MAX_TERM)) return null;
  const operands = text.split(' ').filter(Boolean);
  if (needsPreposition(statement, operands)) return null;
  const words = operands.filter((word) => !isFiller(word));
  const move = assignRoles(
    { line, verb, actors: [], peers: [], term, after, upTo },
    statement,
    verb === 'write' ? joinAssignment(words, line) : words,
  );
  // The label of a write may be `x'` or `F#`.
  const isWord = (word: string): boolean =>
    isName(word.replace(/['#]+$/, '')) && !/^nothing$/i.test(word);
  return move && [...move.actors, ...move.peers].every(isName) && words.every(isWord) ? move : null;
}
