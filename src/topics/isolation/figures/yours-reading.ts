import { runInSlices } from '../../../lab/slices.ts';
import { toReadableError } from '../../../player/load-failure.ts';
import { Misread } from '../engine/language/parse.ts';
import { type Own, type Trial, troubleWith } from '../engine/trial/engine.ts';

/** What somebody types: both consoles, and below them the rows at the start and a rule, if any. */
export interface Typed {
  readonly texts: readonly string[];
  /** Where the reader has not said, it follows from the text. */
  readonly rows: string | null;
  readonly rule: string;
}

/** What is wrong, in words, and where. */
export interface Trouble {
  readonly words: string;
  readonly txn: number | null;
  /** Counted from 1. */
  readonly line: number | null;
}

interface Answer {
  readonly trial: Trial;
  /** What was taken for granted. */
  readonly notes: readonly string[];
}

/** Letters of a console; transactions have some hundred, and logs of them some thousand. */
export const MOST_LETTERS = 20_000;

/** Begins a statement of the small language. */
const SMALL = /^\s*(?:read|find|set|add|insert|delete|if|lock|commit|rollback)\b/i;
const SQL =
  /\b(select|update\s+\S+\s+set|insert\s+(?:ignore\s+)?into|delete\s+from|begin|start\s+transaction)\b/i;
/** Whatever is not all in the small language is read as SQL, which may come from a log. */
export const isSql = (texts: readonly string[]): boolean =>
  texts.some((text) => SQL.test(text)) ||
  !texts.every((text) => text.split('\n').every((line) => line.trim() === '' || SMALL.test(line)));

export const rowsInWords = (start: Own['start']): string =>
  Object.entries(start)
    .map((row) => row.join(' = '))
    .join(', ');

/** `x = 50, y = 0`. Throws `Misread` where a part is something else. */
function rowsIn(text: string): Own['start'] {
  const parts = text.split(',').flatMap((part) => part.trim() || []);
  const rows = parts.map((part) => {
    const match = /^([a-z]\w{0,19})\s*=\s*(-?\d{1,9})$/i.exec(part);
    if (!match) throw new Misread('The rows at the start are written as x = 50, y = 0.');
    return [match[1]!, Number(match[2])] as const;
  });
  return Object.fromEntries(rows);
}

const linesIn = (text: string): readonly string[] =>
  text.split('\n').flatMap((line) => line.trim() || []);

/** A rule for the transactions as they stand, whose rows somebody may have changed. */
async function withRule(rule: string, at: Trial): Promise<Trial> {
  const { rule: _, ...own } = at.own!;
  const { rule: __, ...script } = own.script!;
  if (!rule) return { ...at, own: { ...own, script } };
  const { ruleIn } = await import('../sql/rule.ts');
  const ruled = { ...script, rule: ruleIn(rule, script) };
  return { ...at, own: { ...own, rule, script: ruled } };
}

/** The parser of SQL is fetched when there is some to be read. */
async function readSql(texts: readonly string[], at: Trial): Promise<Answer> {
  const { readingOf } = await import('../sql/reading.ts');
  const { consoleTexts } = await import('../sql/console-texts.ts');
  const { config, notes } = await runInSlices(readingOf(texts, at.system, at.level));
  const { level, levels, txns, script } = config;
  const own: Own = { texts: consoleTexts(texts, config), start: {}, txns, script: script! };
  const { second: _, ...rest } = at;
  const second = levels && levels[1] !== level ? { second: levels[1]! } : {};
  return { trial: { ...rest, level, ...second, id: 'own', again: false, own }, notes };
}

export async function read(typed: Typed, at: Trial): Promise<Answer | Trouble> {
  const { texts, rows } = typed;
  const rule = typed.rule.trim();
  const long = texts.find(({ length }) => length > MOST_LETTERS);
  if (long) {
    const [has, most] = [long.length, MOST_LETTERS].map((count) => count.toLocaleString('en'));
    return placed(
      `The text has ${has} letters, and ${most} are read. Leave the two transactions.`,
      texts,
    );
  }
  try {
    const before = at.own!;
    const isSame = texts.every((text, txn) => text === before.texts[txn]);
    if (isSql(texts) && !(isSame && !before.script)) {
      const { trial, notes } = isSame ? { trial: at, notes: [] } : await readSql(texts, at);
      return { trial: await withRule(rule, trial), notes };
    }
    const start = rows === null ? before.start : rowsIn(rows);
    // The examples show SQL for lines of the small language.
    const txns = isSame ? before.txns : texts.map(linesIn);
    const own: Own = { texts, start, txns, ...(rule && { rule }) };
    const trial = { ...at, id: 'own', again: false, own };
    const words = troubleWith(trial);
    return words ? placed(words, texts) : { trial, notes: [] };
  } catch (error) {
    return placed(toReadableError(error as Error).message, texts);
  }
}

function placed(words: string, texts: readonly string[]): Trouble {
  const [, console = '1', line] = /^(?:Console (\d), )?line (\d+)/i.exec(words) ?? [];
  if (!line) {
    const [, only] = /^Console (\d)/.exec(words) ?? [];
    return { words, txn: only ? Number(only) - 1 : null, line: null };
  }
  const txn = Number(console) - 1;
  if (isSql(texts)) return { words, txn, line: Number(line) };
  // The small language counts lines that say something.
  const full = texts[txn]!.split('\n').flatMap((text, at) => (text.trim() ? [at + 1] : []));
  return { words, txn, line: full[Number(line) - 1] ?? null };
}
