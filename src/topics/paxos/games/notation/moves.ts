import { isName } from '#paste/games/members.ts';
import { FILLER, type Statement, splitWords } from '#paste/games/statements.ts';
import type { Line } from '#paste/text.ts';
import { isLabel } from '../../engine/game/typed-run.ts';
import type { MessageKind } from '../../engine/game/types.ts';
import { WISH_MARK } from './prose.ts';
import { unquote } from './spelling.ts';
import type { Verb } from './verbs.ts';

export const COLOURS: readonly string[] = ['green', 'blue', 'red'];

/** Statement that a value is chosen, or is not. Without a value it is about every value. */
export interface Claim {
  readonly isChosen: boolean;
  readonly value: string | undefined;
  readonly ballot: string | undefined;
}

/** Move with the names, ballots and values of the text. */
export interface Move {
  /** Line after its rewriting. */
  readonly line: Line;
  readonly verb: Verb;
  /** Proposer of a request, if named; otherwise the acceptors that the move applies to. */
  readonly actors: readonly string[];
  readonly recipients: readonly string[];
  /** Integer, or `round.ID`. `inference.ts` fills it in where a line leaves it out. */
  readonly ballot?: string;
  /** Line of the request from which the ballot was taken. */
  readonly ballotLine?: number;
  /** The proposer's own value, which it proposes if Paxos forces none. */
  readonly wish?: string | undefined;
  readonly claim?: Claim;
  /** Absent in a proposal of the value that Paxos forces. */
  readonly value?: string | undefined;
  /** Vote that a promise reports: empty for none, `[value]` or `[ballot, value]`. */
  readonly report?: readonly string[];
  readonly kind?: MessageKind;
  readonly losesMemory?: boolean;
}

const isBallot = (word = ''): boolean =>
  /^\d{1,15}(?:\.[\p{L}\d][\p{L}\p{M}\d_-]{0,23})?$/u.test(word);
const isEmptyReport = (word: string): boolean => /^(?:null|nil|none|[-_⊥∅])$/i.test(word);
/** Word before an empty value, as in `promise(2, -1, null)` and `promise(2, ok, null)`. */
const isEmptyBallot = (word: string): boolean =>
  isBallot(word) || /^(?:-1|-?(?:inf|infinity|∞)|ok|ack|yes|true)$/i.test(word);
/** Tests for a last operand that the parser reads as no word at all, as in `accept(2, [])`. */
const hasBlankOperand = (text: string): boolean => {
  const [, operand = ''] = /\d[)>]? ?, ?([^,]+)[)\]>](?:$| to )/.exec(text) ?? [];
  return operand.trim() !== '' && splitWords(operand).every((word) => FILLER.test(word));
};
const trimZeros = (word: string): string => word.replace(/^0+(?=\d)/, '');
/** A word such as “not” would change the meaning of its line, so as a value it needs quotes. */
const isValue = (word: string): boolean =>
  isLabel(unquote(word)) && (isName(word) || /^no$|[^a-z]/i.test(word));
export const isRequest = ({ verb }: Move): boolean => verb === 'ask' || verb === 'propose';

/** Returns the value that a move may bring into the run. */
export const getOwnValue = ({ verb, value, wish }: Move): string | undefined =>
  value ?? (verb === 'propose' ? wish : undefined);

function parseClaim(move: Move, [word, ballot, excess]: readonly string[]): Move | null {
  const isChosen = move.line.text.startsWith('_chosen');
  if (excess || move.actors.length > 0 || (ballot && !isBallot(ballot))) return null;
  if (word ? !isValue(word) : isChosen) return null;
  return { ...move, claim: { isChosen, value: word && unquote(word), ballot } };
}

function parsePrepare(move: Move, [word, excess]: readonly string[]): Move | null {
  if (word === undefined) return move;
  const wish = word.slice(WISH_MARK.length);
  if (excess || !word.startsWith(WISH_MARK) || !isValue(wish)) return null;
  return { ...move, wish: unquote(wish) };
}

function parseWish(move: Move, [word, excess]: readonly string[]): Move | null {
  if (!word || excess || move.actors.length !== 1 || !isValue(word)) return null;
  return { ...move, wish: unquote(word) };
}

function parseOperands(move: Move, words: readonly string[]): Move | null {
  const { verb, actors } = move;
  if (verb === 'claim') return parseClaim(move, words);
  if (verb === 'wish') return parseWish(move, words);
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
    return {
      ...move,
      kind: kind.toLowerCase() as MessageKind,
      ballot: trimZeros(ballot),
      actors: names,
    };
  }
  const hasBallot = isBallot(words[0]);
  if (!hasBallot && (verb === 'ask' || actors.length === 0)) return null;
  const rest = words.slice(hasBallot ? 1 : 0);
  const [, rejected] = /\b(prepare|accept)_reject\b/i.exec(move.line.text) ?? [];
  const base: Move = {
    ...move,
    ...(hasBallot && { ballot: trimZeros(words[0]!) }),
    ...(rejected && { kind: /^p/i.test(rejected) ? '1a' : '2a' }),
  };
  if (verb === 'ask') return parsePrepare(base, rest);
  if (verb === 'propose') return rest.length <= 1 ? { ...base, value: rest[0] } : null;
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
  // A line for several acceptors may list an empty report for each.
  if (rest.every(isEmptyReport)) return { ...base, report: [] };
  if (rest.length > 2) return null;
  if (isEmptyReport(rest.at(-1)!)) return isEmptyBallot(rest[0]!) ? { ...base, report: [] } : null;
  return rest.length === 1 || isBallot(rest[0]) ? { ...base, report: rest.map(unquote) } : null;
}

const hasBlankValue = ({ verb, line }: Move): boolean =>
  ['propose', 'accept', 'vote'].includes(verb) && hasBlankOperand(line.text);

/** Parses `promise 1: A B`, `A -> B: prepare(1)` or `B votes x in ballot 1`; `null` if malformed. */
export function parseMove({
  line,
  verb,
  subjects,
  recipients,
  operands,
}: Statement<Verb>): Move | null {
  const [payload = '', ...addressees] = operands.join(' ').split(/(?:^| )(?:to|→) /i);
  const words = payload
    .replaceAll(/\b(?:for|ballot|round|value) /gi, '')
    .replace(/^[nb] (?=\d)/i, '')
    .replace(/^(\S+) v (?=\S+$)/, '$1 ')
    .replace(/^(?:(\S+) )?in (\S+)$/i, '$2 $1')
    .split(' ')
    .filter((word) => word !== '' && word !== '?');
  const allRecipients = [...recipients, ...addressees.flatMap((list) => list.split(' '))];
  const move = parseOperands({ line, verb, actors: subjects, recipients: allRecipients }, words);
  if (!move || ![...move.actors, ...move.recipients].every(isName)) return null;
  if (move.value ? !isValue(move.value) : hasBlankValue(move)) return null;
  // In `crash A to C`, C would be dropped.
  const isLocal = ['crash', 'restart', 'prune', 'claim', 'wish'].includes(verb);
  if (isLocal && allRecipients.length > 0) return null;
  const isComplete = isRequest(move)
    ? move.actors.length <= 1
    : move.actors.length > 0 || verb === 'accept' || verb === 'claim';
  return isComplete ? { ...move, value: move.value && unquote(move.value) } : null;
}
