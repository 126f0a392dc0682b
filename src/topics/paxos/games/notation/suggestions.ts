import { isMoveLine } from '#paste/games/game.ts';
import { getSeries, indexOfName, isName, listDistinctNames } from '#paste/games/members.ts';
import { isSetupLine } from '#paste/games/setup.ts';
import {
  findSimilarVerb,
  MAX_LINE_LENGTH,
  NotationError,
  parseStatement,
  splitWords,
  stripDecoration,
} from '#paste/games/statements.ts';
import type { Line } from '#paste/text.ts';
import { type Move, parseMove } from './moves.ts';
import { findSpelling, quoteValue } from './spelling.ts';
import { VERBS, type Verb } from './verbs.ts';

/** Example lines for error messages, with the reader's names and in the syntax of the field's help. */

/** Value of an example for a text that has none. */
export const SAMPLE_VALUE = 'x';
const MESSAGE_NAMES: Partial<Record<Verb, string>> = {
  ask: 'prepare',
  propose: 'accept',
  vote: 'accepted',
};

/** Writes a line such as `A, B: accepted(1, x)`. */
export function writeMessage(
  verb: Verb,
  actors: readonly string[],
  ballot: string,
  value?: string,
): string {
  const subject = actors.length > 0 ? `${actors.join(', ')}: ` : '';
  return `${subject}${MESSAGE_NAMES[verb] ?? verb}(${ballot}${value ? `, ${quoteValue(value)}` : ''})`;
}

/** Lists the names at the start of a line: those that are declared, or shaped like S1 and B. */
function listSubjects(text: string, declared: readonly string[]): readonly string[] {
  const [head = ''] = stripDecoration(text).split(/[:([]|->|→| to /);
  const isNode = (word: string): boolean =>
    indexOfName(declared, word) >= 0 || (/^\p{Lu}/u.test(word) && getSeries(word) !== 'word');
  const words = splitWords(head).filter(isName);
  const rest = words.slice(Math.max(0, words.findIndex(isNode)));
  const end = rest.findIndex((word) => !isNode(word));
  return listDistinctNames(end < 0 ? rest : rest.slice(0, end));
}

function guessVerb(text: string): Verb {
  if (/\b(?:wants?|wish(?:es)?)\b/i.test(text)) return 'wish';
  return /chosen|decided/i.test(text) ? 'claim' : findSimilarVerb(text, VERBS);
}

export function suggestStep(line: Line, lines: readonly Line[]): string {
  const { rewrite, nameBallot } = findSpelling(lines);
  const earlier = lines
    .filter((each) => each.number < line.number && isMoveLine(each))
    .flatMap((each): Move | [] => {
      const statement = parseStatement({ ...each, text: rewrite(each.text) }, VERBS);
      return (statement && parseMove(statement)) ?? [];
    });
  const declared = lines
    .filter((each) => isSetupLine(each) && each.text.includes(':'))
    .flatMap(({ text }) => splitWords(stripDecoration(text)).slice(1).filter(isName));
  const subjects = listSubjects(line.text, declared);
  const verb = guessVerb(line.text);
  const prepare = earlier.findLast((move) => move.verb === 'ask');
  const value = earlier.findLast((move) => move.value)?.value ?? SAMPLE_VALUE;
  const [, typed] = /[([] ?(?:n ?= ?)?(\d{1,15}(?:\.\w{1,24})?)/.exec(rewrite(line.text)) ?? [];
  const ballot = nameBallot(typed ?? prepare?.ballot ?? '1');
  const [first = 'A'] = declared;
  const [proposer = first] = [...subjects, ...(prepare?.actors ?? [])];
  const promisers = listSubjects(
    earlier.findLast((m) => m.verb === 'promise')?.line.text ?? '',
    declared,
  );
  const acceptors = [subjects, promisers].find((names) => names.length > 0) ?? [first];
  const isProposed = earlier
    .slice(prepare ? earlier.indexOf(prepare) : 0)
    .some((move) => move.value);
  switch (verb) {
    case 'ask': {
      const next = Number.parseInt(prepare?.ballot ?? '0', 10) + 1;
      return writeMessage(verb, [proposer], typed ? ballot : String(next));
    }
    case 'propose':
    case 'accept':
    case 'vote': {
      const isLeader = subjects.length <= 1 && (prepare?.actors[0] ?? proposer) === proposer;
      return /propos/i.test(line.text) || (isLeader && !isProposed)
        ? writeMessage('propose', [proposer], ballot, value)
        : writeMessage('vote', acceptors, ballot, value);
    }
    case 'promise':
    case 'reject':
      return writeMessage(verb, acceptors, ballot);
    case 'claim':
      return `${quoteValue(value)} is chosen`;
    case 'wish':
      return `${proposer} wants ${quoteValue(value)}`;
    default:
      return VERBS[verb][1].replace(/[BC]$/, acceptors[0]!).replace(' 1:', ` ${ballot}:`);
  }
}

const ROW_CELL = /^([pa])(\d{1,15}(?:\.\d{1,15})?)(?:v(?=\w))?(\w{0,24})$/;
/** A cell in capitals, such as `A 3.1 X`. Its space or point tells it from a name such as `A3`. */
const CAPITAL_CELL = /\b([PA])(?: |(?=\d+\.\d))([\d.]*\d)(?: (?![PA] ?\d)(\w+))?/g;

const toShortCell = (_: string, kind: string, ballot: string, value?: string): string =>
  `${kind.toLowerCase()}${ballot}${value ? `v${value}` : ''}`;

/** Throws `NotationError` for rows such as `S1: p10 a10A p12`, with their first ballot as steps. */
export function assertNoRows(lines: readonly Line[]): void {
  const rows = lines.flatMap(({ number, text }) => {
    const row = stripDecoration(text).slice(0, MAX_LINE_LENGTH).replace(CAPITAL_CELL, toShortCell);
    const [name = '', ...words] = splitWords(row);
    const cells = words.flatMap((word) => {
      const [, kind, ballot, value] = ROW_CELL.exec(word) ?? [];
      return kind ? { name, kind, ballot: ballot!, value } : [];
    });
    const isRow = cells.length > 0 && cells.length === words.length && text.includes(':');
    return isRow && !isSetupLine({ number, text }) && isName(name) ? { number, cells } : [];
  });
  if (rows.length === 0) return;
  const { name, ballot } = rows[0]!.cells[0]!;
  const cells = rows.flatMap((row) => row.cells).filter((cell) => cell.ballot === ballot);
  const listNames = (kind: string): readonly string[] =>
    listDistinctNames(cells.filter((cell) => cell.kind === kind).map((cell) => cell.name));
  const value = cells.find(({ kind }) => kind === 'a')?.value || SAMPLE_VALUE;
  const [promisers, voters] = [listNames('p'), listNames('a')];
  const steps = [
    writeMessage('ask', [], ballot),
    promisers.length > 0 && writeMessage('promise', promisers, ballot),
    voters.length > 0 && writeMessage('propose', [], ballot, value),
    voters.length > 0 && writeMessage('vote', voters, ballot, value),
  ];
  throw new NotationError(
    rows[0]!.number,
    `lists the messages of ${name} as a row. Rows do not state the order of steps between acceptors. Write one step per line, in the order of time.`,
    steps.filter(Boolean).join('\n'),
  );
}
