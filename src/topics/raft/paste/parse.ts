import type { SlicedTask } from '#core/slices.ts';
import { annotateOtherLine, type LineAnnotation } from '#paste/reading.ts';
import type { CleanText, Line } from '#paste/text.ts';
import { parseClientError } from './client-errors.ts';
import { isCutOff, isStatusHeader, parseHeader, parseRow, splitCells } from './columns.ts';
import {
  createIdleLine,
  type EventSummary,
  type Evidence,
  type Fact,
  type LocatedFact,
  type ParsedLine,
} from './evidence.ts';
import { addEvent, isEtcdLogLine, isLogLine, parseLogLine } from './log.ts';
import { parsePhrase } from './phrases.ts';
import { isEtcdField, parseField, parseRecord, readJson } from './records.ts';

const BAR = /[|│┃]/;
const BORDER = /^[\s+|│┃─━┌┬┐├┼┤└┴┘╞═╪╡:-]{4,}$/;
/** Hand-written heading above one of several pasted outputs. */
const HEADING = /^(?:[=#*-]+ ?\S.{0,80}? ?[=#*-]+|[\w.-]+:?)$/;
const COMMAND =
  /^(?:.{0,80}?[$#%❯] ?)?(?:sudo |ETCDCTL_API=\d )*(?:kubectl|etcdctl|docker|crictl)\b.*/;
const JSON_START = /^\s*(?:[[{]\s*$|\[\s*\{|\{\s*"(?!level))/;
/** Longer lines are no rows of a table. */
const MAX_ROW_LENGTH = 5_000;

/** Parses a line without the context of its table or object. */
export function parseLine(text: string): ParsedLine | 'unknown' | null {
  if (isLogLine(text)) return parseClientError(text, true) ?? parseLogLine(text);
  if (BORDER.test(text)) return createIdleLine('a border');
  if (HEADING.test(text)) return createIdleLine('a heading');
  if (COMMAND.test(text)) {
    return { meaning: 'a command', facts: [{ kind: 'command', text }] };
  }
  const isShort = text.length < MAX_ROW_LENGTH;
  return (
    parsePhrase(text) ??
    parseClientError(text) ??
    (isShort ? parseRow(text, null) : null) ??
    parseLogLine(text)
  );
}

/** The time that docker and kubectl put in front of a line when they are asked to. */
const TIMESTAMP = /^\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d) /;

/** Strips the timestamp and repeated spaces, which no supported format depends on. */
const normalizeLine = ({ number, text }: Line): Line => ({
  number,
  text: text.replace(TIMESTAMP, '').replaceAll(/ {2,}/g, ' '),
});

function* normalizeLines(lines: readonly Line[]): SlicedTask<number, readonly Line[]> {
  const plain: Line[] = [];
  for (const line of lines) {
    plain.push(normalizeLine(line));
    if (plain.length % 1_000 === 0) yield 0;
  }
  return plain;
}

/** Whether a line is one of etcd’s, by itself. */
export function isRaftLine(line: Line): boolean {
  const { text } = normalizeLine(line);
  if (isEtcdLogLine(text) || parseHeader(text.slice(0, MAX_ROW_LENGTH))) return true;
  const field = parseField(text.slice(0, MAX_ROW_LENGTH));
  if (field) return isEtcdField(field.key);
  if (JSON_START.test(text))
    return /"(?:raft_term|raftTerm|peerURLs|memberID|member_id)"/.test(text);
  const parsed = parseLine(text);
  if (parsed === null || parsed === 'unknown' || COMMAND.test(text)) return false;
  // Connection errors and an address with a number come from any program, so they must mention etcd.
  return parsed.facts.some(
    ({ kind }) =>
      (kind !== 'refusal' && kind !== 'hash') || /etcd|:\d?23(?:79|80)\b|mvcc/.test(text),
  );
}

/** Stateful line parser. `rows` and `serious` collect notes on unparsed member rows and errors. */
class Parser {
  readonly facts: LocatedFact[] = [];
  readonly events = new Map<string, EventSummary>();
  readonly rows: string[] = [];
  readonly serious: string[] = [];
  readonly lines: LineAnnotation[] = [];
  tables = 0;
  isTruncated = false;
  /** Columns of the table that is being read. */
  #head: readonly string[] | null = null;
  /** The last row, which the next line may go on. */
  #row: { readonly line: number; readonly text: string; readonly facts: number } | null = null;
  #fields: Record<string, unknown> = {};
  /** Line of the object's endpoint, or of its first field. */
  #fieldsLine = 0;

  add(line: number, parsed: ParsedLine): void {
    for (const fact of parsed.facts) {
      if (fact.kind === 'event') addEvent(this.events, fact.event, line);
      else this.facts.push({ ...fact, line });
    }
    const status = parsed.facts.length > 0 ? 'read' : 'idle';
    this.lines.push({ line, status, meaning: parsed.meaning });
  }

  /** Ends the object whose fields stand on lines of their own. */
  endFields(): void {
    const record = parseRecord(this.#fields, false);
    if (record)
      this.facts.push(...record.facts.map((fact) => ({ ...fact, line: this.#fieldsLine })));
    this.#fields = {};
  }

  /** A field on a line of its own. A field that comes again begins the next object. */
  field(line: number, text: string): boolean {
    const field = parseField(text);
    if (!field) return false;
    const { key, value } = field;
    if (key !== 'raftterm' && this.#fields[key] !== undefined) this.endFields();
    if (key === 'endpoint' || Object.keys(this.#fields).length === 0) this.#fieldsLine = line;
    this.#fields[key] = value;
    this.lines.push({ line, status: 'read', meaning: `a field of etcd’s answer, ${key}` });
    return true;
  }

  head(line: number, text: string): boolean {
    const head = parseHeader(text);
    if (!head) return false;
    this.#head = head;
    this.#row = { line, text, facts: this.facts.length };
    if (isStatusHeader(head)) {
      this.tables += 1;
      this.isTruncated ||= isCutOff(text);
    }
    this.lines.push({ line, status: 'idle', meaning: 'the head of a table' });
    return true;
  }

  /** Joins a line to the row above where a terminal or a chat broke it in two. */
  continuation(line: number, text: string): boolean {
    const row = this.#row;
    if (!row || !isContinuation(row.text, text, this.#head) || parseLine(text) !== null)
      return false;
    const joined = row.text + text;
    const head = parseHeader(joined);
    const parsed = head ? createIdleLine('') : parseRow(joined, this.#head);
    if (!parsed) return false;
    if (head) {
      this.#head = head;
      this.isTruncated = isCutOff(joined);
    }
    this.facts.splice(row.facts);
    this.facts.push(...parsed.facts.map((fact) => ({ ...fact, line: row.line })));
    this.#row = { ...row, text: joined };
    this.lines.push({ line, status: 'read', meaning: 'the row above goes on' });
    return true;
  }

  row(line: number, text: string): boolean {
    const parsed = parseRow(text, this.#head);
    if (!parsed) return false;
    const isRow = parsed.facts.some(({ kind }) => kind !== 'errors');
    if (isRow) this.#row = { line, text, facts: this.facts.length };
    this.add(line, parsed);
    return true;
  }

  line({ number, text }: Line): void {
    if (text === '') {
      this.endFields();
      return;
    }
    const isRow = text.length < MAX_ROW_LENGTH && !isLogLine(text);
    if (isRow && !BORDER.test(text)) {
      if (this.continuation(number, text) || this.head(number, text)) return;
      if (this.row(number, text) || this.field(number, text)) return;
    }
    const parsed = parseLine(text);
    if (!BORDER.test(text)) this.#row = null;
    if (parsed && parsed !== 'unknown') this.add(number, parsed);
    else {
      const read: LineAnnotation =
        parsed === 'unknown'
          ? { line: number, status: 'unknown', meaning: '' }
          : annotateOtherLine({ number, text });
      this.lines.push(read);
      const start = text.slice(0, 1_000);
      const unknown = isAboutMember(start) ? this.rows : this.serious;
      if (read.status === 'unknown' && (unknown === this.rows || SERIOUS.test(start))) {
        unknown.push(`Line ${number}, which was not understood: “${text.trim().slice(0, 80)}”.`);
      }
    }
  }
}

/** An unknown line that may be a member of the cluster. */
const ROW =
  /[|│].*[|│]|^\s*"?(?:https?:\/\/)?[\w.-]+:\d{4}"?\s*[,;\t]|\b(?:true|false)\b.*,.*\d|:\d{4}\b.*,.*,|,.*,.*:\d{4}\b/;
const PORT = /:\d{4,5}\b/;
const FAILURE =
  /\b(?:fail\w*|refused|timed? ?out|deadline|unreachable|unavailable|down|no (?:answer|response))\b/i;
/** Whether an unparsed line may describe a member, reachable or not. */
const isAboutMember = (text: string): boolean =>
  ROW.test(text) || (PORT.test(text) && FAILURE.test(text));
/** An unknown line that may be a serious error. */
const SERIOUS = /^\s*(?:Error|panic|fatal)\b|"level":"(?:error|fatal|panic)"/;

/** Whether `next` continues a wrapped table row or comma-separated row. */
function isContinuation(row: string, next: string, head: readonly string[] | null): boolean {
  if (!BAR.test(row)) {
    return !/[:/=]/.test(next) && /^\s*[\w.%]*[\w.% ]*(?:,|$)/.test(next) && isShortRow(row);
  }
  if (!BAR.test(next) || parseRow(next, null)) return false;
  if (!/^\s*[|│┃]/.test(next)) return true;
  const count = splitCells(row).length + splitCells(next).length;
  return head !== null && parseHeader(row) === null && count <= head.length;
}

/** A status between commas that ends before its last number. */
function isShortRow(row: string): boolean {
  const [fact] = parseRow(row, null)?.facts ?? [];
  if (fact?.kind !== 'status') return false;
  const isOld = /^[12]\.|^3\.[0-3]\./.test(fact.member.version);
  return !fact.isWhole || (!isOld && fact.member.applied === null);
}

const MAX_CONTINUATION_LINES = 40;

/** The lines that a terminal or a chat has broken off a line of zap’s JSON. */
function findLogContinuations(lines: readonly Line[], at: number): readonly Line[] {
  const { text } = lines[at]!;
  if (!text.includes('{"level":') || text.endsWith('}')) return [];
  const next = lines.slice(at + 1, at + 1 + MAX_CONTINUATION_LINES);
  const end = next.findIndex((line) => line.text.endsWith('}'));
  const other = next.findIndex((line) => line.text === '' || isLogLine(line.text));
  return end < 0 || (other >= 0 && other <= end) ? [] : next.slice(0, end + 1);
}

/** The line of a JSON text that names the member of a fact; the first where none does. */
function findMemberLine(fact: Fact, lines: readonly Line[]): number {
  const name =
    fact.kind === 'hash'
      ? fact.endpoint
      : fact.kind === 'status'
        ? fact.member.endpoint
        : fact.kind === 'health'
          ? fact.check.endpoint
          : fact.kind === 'listed'
            ? fact.member.name || fact.member.peers[0]
            : '';
  return (lines.find(({ text }) => name && text.includes(name)) ?? lines[0]!).number;
}

const MAX_JSON_LINES = 20_000;

/** Counts the lines of a JSON text, from `from` until its brackets close. */
function* countJsonLines(lines: readonly Line[], from: number): SlicedTask<number, number> {
  let depth = 0;
  let isString = false;
  for (let at = from; at < Math.min(lines.length, from + MAX_JSON_LINES); at++) {
    const { text } = lines[at]!;
    if (at > from && /^\s*(?:\{"level"|[|+│┌]|\S*[$#] )/.test(text)) return at - from;
    for (let i = 0; i < text.length; i++) {
      const letter = text[i]!;
      if (isString && letter === '\\') i += 1;
      else if (letter === '"') isString = !isString;
      else if (!isString && '[{'.includes(letter)) depth += 1;
      else if (!isString && ']}'.includes(letter)) depth -= 1;
      if (i % 50_000 === 49_999) yield at / lines.length;
    }
    if (depth <= 0) return at - from + 1;
    if (at % 200 === 199) yield at / lines.length;
  }
  return Math.min(lines.length - from, MAX_JSON_LINES);
}

/** Reads all lines of a text. Reports the share that is done. */
export function* parseText(
  text: CleanText,
): SlicedTask<number, { readonly evidence: Evidence; readonly lines: readonly LineAnnotation[] }> {
  const parser = new Parser();
  const lines = yield* normalizeLines(text.lines);
  /** Lines before this one were tried as JSON. */
  let tried = 0;
  for (let at = 0; at < lines.length; at++) {
    const { number, text } = lines[at]!;
    if (at % 50 === 49) yield at / lines.length;
    if (at >= tried && JSON_START.test(text)) {
      const count = yield* countJsonLines(lines, at);
      tried = at + count;
      const some = lines.slice(at, at + count);
      const json = readJson(some.map((line) => line.text).join(''));
      if (json === 'foreign') {
        for (const [i, line] of some.entries()) {
          if (line.text !== '') parser.lines.push(annotateOtherLine(line));
          if (i % 1_000 === 999) yield (at + i) / lines.length;
        }
        at += count - 1;
        continue;
      }
      if (json) {
        parser.facts.push(
          ...json.facts.map((fact) => ({ ...fact, line: findMemberLine(fact, some) })),
        );
        if (json.isTruncated) {
          const last = some.at(-1)!.number;
          parser.rows.push(
            `Line ${last}: the JSON ends there or is damaged, so members may be missing.`,
          );
        }
        for (const line of some) {
          parser.lines.push({ line: line.number, status: 'read', meaning: 'JSON of etcd' });
        }
        at += count - 1;
        continue;
      }
    }
    const broken = findLogContinuations(lines, at);
    parser.line({ number, text: broken.reduce((sum, line) => sum + line.text, text) });
    for (const line of broken) {
      parser.lines.push({ line: line.number, status: 'idle', meaning: 'the line above goes on' });
    }
    at += broken.length;
  }
  parser.endFields();
  const { facts, events, rows, serious, tables, isTruncated } = parser;
  return {
    evidence: { facts, events, unknown: { rows, serious }, tables, isTruncated },
    lines: parser.lines,
  };
}
