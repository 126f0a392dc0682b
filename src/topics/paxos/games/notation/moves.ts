import { isName } from '#paste/games/members.ts';
import type { Statement } from '#paste/games/statements.ts';
import type { Line } from '#paste/text.ts';
import type { MessageKind } from '../../engine/game/types.ts';

export const VERBS = {
  ask: ['ask asks prepare prepares', 'A: prepare(1)'],
  promise: ['promise promises promised', 'promise 1: A, B'],
  propose: ['propose proposes proposed accept!', 'propose 1 green'],
  vote: ['vote votes voted accepts accepted', 'vote 1: A, B'],
  accept: ['accept', 'A: accept(1, green)'],
  reject: ['reject rejects rejected nack', 'C: reject(1)'],
  crash: ['crash crashes crashed', 'crash B'],
  restart: ['restart restarts restarted recovers', 'restart B'],
  prune: ['prune prunes', 'prune B'],
  deliver: ['deliver', 'deliver 1a 1: C'],
  hold: ['hold', 'hold 1a 1: C'],
  release: ['release', 'release 1a 1: C'],
  drop: ['drop', 'drop 2a 1: C'],
  duplicate: ['duplicate', 'duplicate 1b 1: B'],
} as const;
type Verb = keyof typeof VERBS;

export const COLOURS: readonly string[] = ['green', 'blue', 'red'];

/** Move with the names, ballots and values of the text. */
export interface Move {
  readonly line: Line;
  readonly verb: Verb;
  /** Proposer of a request, if named; otherwise the acceptors that the move applies to. */
  readonly actors: readonly string[];
  readonly recipients: readonly string[];
  /** Integer, or `round.server`. */
  readonly ballot?: string;
  readonly value?: string | undefined;
  /** Vote that a promise reports: empty for none, `[value]` or `[ballot, value]`. */
  readonly report?: readonly string[];
  readonly kind?: MessageKind;
  readonly losesMemory?: boolean;
}

const isBallot = (word = ''): boolean => /^\d{1,15}(?:\.\d{1,9})?$/.test(word);
export const isRequest = ({ verb }: Move): boolean => verb === 'ask' || verb === 'propose';

function parseOperands(move: Move, words: readonly string[]): Move | null {
  const { verb, actors } = move;
  if (verb === 'crash' || verb === 'restart' || verb === 'prune') {
    const memory =
      verb === 'restart' ? /^(?:lost|kept)$/i.exec(words.at(-1) ?? '')?.[0] : undefined;
    const names = memory ? words.slice(0, -1) : words;
    if (actors.length > 0 && names.length > 0) return null;
    return {
      ...move,
      actors: [...actors, ...names],
      losesMemory: memory?.toLowerCase() === 'lost',
    };
  }
  if (['deliver', 'hold', 'release', 'drop', 'duplicate'].includes(verb)) {
    const [kind = '', ballot = '', ...names] = words;
    if (!/^[12][ab]$/i.test(kind) || !isBallot(ballot) || actors.length > 0) return null;
    return { ...move, kind: kind.toLowerCase() as MessageKind, ballot, actors: names };
  }
  const [ballot = '', ...rest] = words;
  if (!isBallot(ballot)) return null;
  const base = { ...move, ballot };
  if (verb === 'ask') return rest.length === 0 ? base : null;
  if (verb === 'propose') return rest.length === 1 ? { ...base, value: rest[0] } : null;
  if (actors.length === 0) {
    // A value precedes the colon, or is a colour.
    const hasValue =
      (verb === 'vote' || verb === 'accept') &&
      (COLOURS.includes(rest[0]?.toLowerCase() ?? '') ||
        /\d[ ,]+[^\s:,#]+ ?:|\(\d[^,()]*,[^,()]+\)/.test(move.line.text.split('#')[0]!));
    return { ...base, value: hasValue ? rest[0] : undefined, actors: rest.slice(hasValue ? 1 : 0) };
  }
  if (rest.length === 0) return base;
  if (verb !== 'promise') return rest.length === 1 ? { ...base, value: rest[0] } : null;
  if (rest.length > 2) return null;
  if (/^(?:null|nil|none|[-_⊥∅])$/i.test(rest.at(-1)!)) return { ...base, report: [] };
  return rest.length === 1 || isBallot(rest[0]) ? { ...base, report: rest } : null;
}

/** Parses `promise 1: A B`, `A -> B: prepare(1)` or `B votes x in ballot 1`; `null` if malformed. */
export function parseMove({
  line,
  verb,
  subjects,
  recipients,
  operands,
}: Statement<Verb>): Move | null {
  const [payload = '', ...addressees] = operands.join(' ').split(/ (?:to|→) /i);
  const words = payload
    .replaceAll(/\b(?:for|ballot|round|value) /gi, '')
    .replace(/^[nb] (?=\d)/i, '')
    .replace(/^(\S+) v (?=\S+$)/, '$1 ')
    .replace(/^(?:(\S+) )?in (\S+)$/i, '$2 $1')
    .split(' ')
    .filter(Boolean);
  const allRecipients = [...recipients, ...addressees.flatMap((list) => list.split(' '))];
  const move = parseOperands({ line, verb, actors: subjects, recipients: allRecipients }, words);
  if (!move || ![...move.actors, ...move.recipients, move.value ?? 'x'].every(isName)) return null;
  if (isRequest(move)) return move.actors.length <= 1 ? move : null;
  return move.actors.length > 0 || (verb === 'accept' && move.value) ? move : null;
}

/**
 * Resolves `accept`, which reports use for both 2a and 2b. From a ballot's proposer it is the
 * request, unless it repeats a proposal without recipients. From other members it is a vote.
 */
export function resolveAccepts(moves: readonly Move[]): readonly Move[] {
  const resolved: Move[] = [];
  for (const move of moves) {
    const requests = resolved.filter((other) => isRequest(other) && other.ballot === move.ballot);
    const [proposer] = requests.flatMap(({ actors }) => actors);
    const [actor, second] = move.actors;
    const isNew = !requests.some(({ value }) => value?.toLowerCase() === move.value?.toLowerCase());
    const isProposal = proposer
      ? proposer.toLowerCase() === actor?.toLowerCase() && (isNew || move.recipients.length > 0)
      : requests.every(({ verb }) => verb === 'ask');
    const verb = move.value && !second && (!actor || isProposal) ? 'propose' : 'vote';
    resolved.push(move.verb === 'accept' ? { ...move, verb } : move);
  }
  return resolved;
}
