import { formatInteger, formatList } from '../../lab/format.ts';
import type { SlicedTask } from '../../lab/slices.ts';
import {
  type Answer,
  annotateOtherLine,
  type Grammar,
  type LineAnnotation,
} from '../../reading/reading.ts';
import type { CleanText, Line } from '../../reading/text.ts';
import { Misread } from './engine/language/parse.ts';
import { systemOf } from './engine/systems/levels.ts';
import { type Own, type Trial, troubleWith } from './engine/trial/engine.ts';
import { type Judged, judged } from './sql/answer.ts';
import { consoleTexts } from './sql/console-texts.ts';
import type { Cure } from './sql/cures/cures.ts';
import { toCopy } from './sql/cures/to-copy.ts';
import { databaseOf } from './sql/databases.ts';
import { MisreadLine } from './sql/misread-line.ts';
import { piecesOf } from './sql/pieces.ts';
import { strip } from './sql/strip.ts';
import { type Asked, type Transaction, transactionsIn } from './sql/transactions.ts';

/** Where a text does not say which database it is from. */
const USUAL = 'postgresql-15';
const WHICH =
  'Which database this is. It was tried on PostgreSQL; others can be chosen below the picture.';
/** Cures that are listed above the figure, which has them all. */
const MOST_CURES = 3;

const STATEMENT =
  /\b(?:select\s.*\b(?:from|for update|count)\b|select\s+\S|insert\s+(?:ignore\s+)?into\s|replace\s+into\s|update\s+["`[\w.\]]+\s*(?:$|(?:as\s+)?(?:\w+\s+)?set\b)|delete\s+from\s|start transaction\b|for update\b)/i;
const FRAME =
  /(?:^|[\s>#:])(?:begin|commit|rollback)\b(?:\s+(?:transaction|work|immediate))?\s*;?\s*$/i;

/** Lines around statements that say nothing of them. */
const IDLE: readonly (readonly [means: string, form: RegExp])[] = [
  ['a comment', /^\s*(?:--|\/\*|#)/],
  ['an answer', /^(?:BEGIN|COMMIT|ROLLBACK|UPDATE \d+|INSERT 0 \d+|Query OK\b.*|Empty set\b.*)$/],
  ['the end of a condition', /^\s*(?:end if|\})\s*;?\s*$/i],
  ['a prompt', /^[\w.@~ -]*(?:[=*!]*[>#]|\$)\s*$/],
  ['a line of a log', /^\W*(?:debug|info)\b|^executed dbcommand/i],
];

/** Blank lines stand for those that were taken away, so that numbers stay. */
function withNumbers({ lines }: CleanText): string {
  const all: string[] = [];
  for (const { number, text } of lines) all[number - 1] = text;
  return Array.from(all, (text) => text ?? '').join('\n');
}

function meaningOf(asked: Asked): string {
  if (asked.kind === 'commit') return 'ends the transaction';
  if (asked.kind === 'rollback') return 'takes everything back';
  if (asked.kind === 'lock') return 'takes a lock';
  const { query } = asked;
  const table = query.table;
  if (query.kind === 'select') return `${query.lock ? 'reads and locks' : 'reads'} ${table}`;
  if (query.kind === 'insert') return `inserts into ${table}`;
  return query.kind === 'change' && query.how === 'delete'
    ? `deletes from ${table}`
    : `changes ${table}`;
}

/** What each line was taken for. */
function linesOf(
  { lines }: CleanText,
  { transactions, read }: Pick<ReturnType<typeof transactionsIn>, 'transactions' | 'read'>,
): readonly LineAnnotation[] {
  const meanings = new Map<number, string>(read);
  const conditions = new Set<string>();
  const answers = new Set<string>();
  for (const { line, last, asked, condition, answer } of transactions.flatMap(
    (each: Transaction) => each.sent,
  )) {
    meanings.set(line, meaningOf(asked));
    for (let next = line + 1; next <= last; next += 1) meanings.set(next, 'the same statement');
    if (condition) conditions.add(condition);
    for (const each of answer) answers.add(each.trim());
  }
  for (const { number, text, values } of strip(withNumbers({ lines, removedArtefacts: [] }))) {
    if (values && text.trim() === '') meanings.set(number, 'values of the statement');
  }
  const isCondition = ({ text }: Line) => [...conditions].some((each) => text.includes(each));
  return lines
    .filter(({ text }) => text.trim() !== '')
    .map((line): LineAnnotation => {
      const known = meanings.get(line.number);
      if (known) return { line: line.number, status: 'read', meaning: known };
      if (isCondition(line)) {
        return { line: line.number, status: 'read', meaning: 'a condition of the program' };
      }
      if (answers.has(line.text.trim())) {
        return { line: line.number, status: 'idle', meaning: 'an answer' };
      }
      const [meaning] = IDLE.find(([, form]) => form.test(line.text)) ?? [];
      return meaning ? { line: line.number, status: 'idle', meaning } : annotateOtherLine(line);
    });
}

function refusal(text: CleanText, error: Misread): Answer {
  const at = error instanceof MisreadLine ? error.line : null;
  const sql = new Set<number>();
  for (const { line, last } of piecesOf(withNumbers(text))) {
    for (let each = line; each <= last; each += 1) sql.add(each);
  }
  return {
    verdict: at === null ? 'These are not played here.' : `Line ${at} is not played here.`,
    summary: `${error.message} So no order was judged.`,
    advice: [],
    facts: { refusal: error.message },
    lines: text.lines
      .filter((line) => line.text.trim() !== '')
      .map((line) =>
        line.number === at || !sql.has(line.number)
          ? {
              ...annotateOtherLine(line),
              ...(line.number === at && { status: 'unknown', meaning: '' }),
            }
          : { line: line.number, status: 'idle', meaning: 'SQL' },
      ),
    missing: [],
    visualization: null,
  };
}

function shownBy(text: string, { reading: { config } }: Judged): Answer['visualization'] {
  const { level, levels, txns, script } = config;
  const { id: system } = systemOf(config.system)!;
  const own: Own = { texts: consoleTexts([text], config), start: {}, txns, script: script! };
  const second = levels && levels[1] !== level ? { second: levels[1]! } : {};
  const trial: Trial = { id: 'own', system, level, ...second, again: false, own };
  return troubleWith(trial) === null ? { scenario: 'yours', config: trial, frame: 'tried' } : null;
}

function adviceOn(cure: Cure, { lines }: Judged['reading']): string {
  const { where, sql } = toCopy(cure, lines);
  const text = lines.flat().map((line) => line.written ?? line.text);
  const names = new Set(sql.match(/(?<=\s):\w+/g));
  const filled = [...names].filter((name) => !text.some((line) => line.includes(name)));
  const fills = filled.length > 0 ? ` Your program fills in ${formatList(filled)}.` : '';
  return `${cure.title}. ${cure.costs}${fills}${where && ` ${where}:`}\n${sql}`;
}

const isSqlLine = ({ text }: Line): boolean => STATEMENT.test(text) || FRAME.test(text);

/** How many orders will be played is not known before, so the rest is taken to shrink with each step. */
function* inShares<Result>(work: SlicedTask<number, Result>): SlicedTask<number, Result> {
  for (let steps = 0; ; steps += 1) {
    const { done, value } = work.next();
    if (done) return value;
    yield 1 - 1 / (1 + steps / 200);
  }
}

export const reading: Grammar = {
  samples: [
    {
      name: 'the SQL of a transaction',
      text: 'BEGIN;\nSELECT stock FROM items WHERE id = 7;\nUPDATE items SET stock = stock - 1 WHERE id = 7;',
    },
  ],
  maxBytes: 100_000,
  recognises: isSqlLine,
  *read(text) {
    const pasted = withNumbers(text);
    const database = databaseOf(pasted);
    const system = systemOf(database ?? USUAL)!;
    try {
      const found = yield* inShares(judged([pasted], system.id, system.usual));
      const { tally, reading, harmed, verdict, says, cures } = found;
      return {
        verdict,
        summary: says,
        advice: cures
          // Where the row itself can be locked, nothing else has to be.
          .filter(
            ({ id }) => id !== 'parent-row' || !cures.some((each) => each.id === 'for-update'),
          )
          .slice(0, MOST_CURES)
          .map((cure) => adviceOn(cure, reading)),
        facts: {
          database: system.title,
          level: reading.config.level,
          orders: formatInteger(tally.orders),
          'go wrong': harmed,
          waits: tally.waits,
          errors: tally.aborts,
        },
        lines: linesOf(text, transactionsIn(pasted)),
        missing: [...(database ? [] : [WHICH]), ...reading.notes],
        visualization: shownBy(pasted, found),
      };
    } catch (error) {
      if (error instanceof Misread) return refusal(text, error);
      throw error;
    }
  },
};
