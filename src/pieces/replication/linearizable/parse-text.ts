import type { SlicedTask } from '#core/slices.ts';
import { annotateOtherLine, type LineAnnotation } from '#paste/reading.ts';
import type { Line } from '#paste/text.ts';
import { type Call, formatCall, parseCall } from './history.ts';
import {
  type Edn,
  type Operation,
  ORDER_FIELDS,
  type OrderField,
  type Ordering,
  orderOperations,
} from './operation-order.ts';

/** Call with the numbers of the lines that it stands in. */
export interface PastedCall extends Omit<Call, 'client'> {
  readonly lines: readonly number[];
}

export interface JepsenCall extends PastedCall {
  readonly process: string;
  /** Key of the register; empty in a history of one register. */
  readonly key: string;
}

/** Contents of a text. Filled line by line. */
export interface ParsedText {
  readonly shortCalls: PastedCall[];
  readonly jepsenCalls: JepsenCall[];
  /** Writes and compare-and-sets that are recorded as `:fail`, as if they had no response. */
  readonly failedCalls: JepsenCall[];
  readonly annotations: Map<number, LineAnnotation>;
  initial: string | null;
  /** The reader's choice between `:index` and `:time`. */
  orderBy: OrderField | null;
  ordering: Ordering;
}

export const LOG_OPERATION =
  /(?:^|\s)(\d+|:nemesis)\s+(:(?:invoke|ok|fail|info))\s+(:[\w-]+)(?:\s+(\[(?:[^[\]]|\[[^[\]]*\])*\]|"[^"]*"|\S+))?/;
export const EDN_TYPE = /:type\s+:(?:invoke|ok|fail|info)\b/;
const EDN_START = /^\s*(?:[[(]\s*)?(?:#[\w.]+\s*)?\{|^\s*[[\]()]+$/;
const EDN_TOKEN = /"(?:[^"\\]|\\.)*"|;.*|[{}[\]()]|[^\s,{}[\]()";]+|"/g;
const OTHER_LOG_LINE = /^(?!.*:(?:invoke|ok|fail|info)\b).{0,40}\b(?:INFO|WARN|DEBUG)\b.*jepsen/;

export const splitShortCalls = (text: string): readonly string[] =>
  text.split(/[\s,;"]+/).filter(Boolean);

/** Removes a trailing `#` comment. A semicolon starts none there, because it separates calls. */
const withoutComment = (text: string): string => text.replace(/\s#.*/, '');

/** Annotates lines. Of several annotations of one line, an unknown one stays. */
function annotate(
  { annotations }: ParsedText,
  lines: readonly number[],
  status: LineAnnotation['status'],
  meaning: string,
): void {
  for (const line of lines) {
    const before = annotations.get(line);
    if (before?.status === 'unknown' || (before?.status === 'read' && status === 'idle')) continue;
    const isFurther = before?.status === 'read' && status === 'read';
    annotations.set(line, { line, status, meaning: isFurther ? 'several operations' : meaning });
  }
}

/** Extracts the key and the values of an operation; `null` unless it is one on a register. */
function getEffect({ fields }: Operation): Pick<JepsenCall, 'key' | 'expected' | 'written'> | null {
  const isReadStart = fields.get(':type') === ':invoke' && fields.get(':f') === ':read';
  const [name, value = isReadStart ? 'nil' : []] = [fields.get(':f'), fields.get(':value')];
  // Tests of independent registers wrap each value as [key value].
  const isKeyed = Array.isArray(name === ':cas' ? value[1] : value) && value.length === 2;
  const [key, argument] = isKeyed ? (value as Edn[]) : [fields.get(':key') ?? '', value];
  if (typeof key !== 'string') return null;
  if (typeof argument === 'string') {
    if (name === ':read') return { key, expected: argument, written: null };
    return name === ':write' ? { key, expected: null, written: argument } : null;
  }
  const [expected, written, extra] = argument!;
  const isSwap = name === ':cas' && typeof expected === 'string' && typeof written === 'string';
  return isSwap && !extra ? { key, expected, written } : null;
}

/** Pairs invocations with completions. The position of an operation in the list is its time. */
function* pairOperations(
  parsed: ParsedText,
  operations: readonly Operation[],
): SlicedTask<void, void> {
  const running = new Map<string, { name: unknown; call: JepsenCall }>();
  const addCall = (call: JepsenCall): unknown =>
    (call.written !== null || call.to < Infinity) && parsed.jepsenCalls.push(call);
  const processes = new Set<string>();
  for (const [time, operation] of operations.entries()) {
    yield;
    const { fields, lines } = operation;
    const [process, type, name] = [':process', ':type', ':f'].map((key) => fields.get(key));
    const note = annotate.bind(null, parsed, lines);
    if (process === ':nemesis') note('idle', 'a fault that the test injects');
    if (process === ':nemesis') continue;
    const start = running.get(String(process));
    const isUncertain = type === ':info' || type === ':fail';
    // The value of a failure is often the error.
    const effect = isUncertain && start ? start.call : getEffect(operation);
    if (typeof process !== 'string' || !effect || !EDN_TYPE.test(`:type ${type}`)) {
      note('unknown', 'not a read, write or compare-and-set of a register');
      continue;
    }
    // Only the first operation of a process may lack its invocation, in an excerpt.
    const isInOrder =
      type === ':invoke' ? !start : start ? start.name === name : !processes.has(process);
    const isSameCall =
      !start ||
      (start.call.key === effect.key &&
        (name === ':read' || formatCall(start.call) === formatCall(effect)));
    processes.add(process);
    running.delete(process);
    const from = start?.call.from ?? -1;
    const allLines = [...(start?.call.lines ?? []), ...lines];
    const call = { ...effect, process, from, to: Infinity, lines: allLines };
    if (!isInOrder || !isSameCall)
      note('unknown', `does not follow from P${process}’s previous operation`);
    else if (type === ':fail') note('read', `P${process}: did not happen`);
    else if (type === ':info') note('read', `P${process}: may happen at any later time, or never`);
    else if (type === ':ok') note('read', `P${process}: ${formatCall(call)} completes`);
    else note('read', `P${process} invokes ${name === ':read' ? 'read' : formatCall(call)}`);
    if (type === ':invoke') running.set(process, { name, call: { ...call, from: time } });
    else if (type !== ':fail') addCall({ ...call, to: type === ':ok' ? time : Infinity });
    else if (call.written !== null) parsed.failedCalls.push(call);
  }
  for (const { call } of running.values()) addCall(call);
}

/** Reads a line that has no Jepsen operation. */
function parsePlainLine(parsed: ParsedText, line: Line): void {
  const note = annotate.bind(null, parsed, [line.number]);
  const calls = splitShortCalls(withoutComment(line.text)).map(parseCall);
  const [, initial] = /^\s*initial:\s*(\S+|".*?")(?:\s+#.*)?$/i.exec(line.text) ?? [];
  const orderBy = ORDER_FIELDS.find(
    (field) => withoutComment(line.text).trim() === `order by: ${field}`,
  );
  if (orderBy) {
    parsed.orderBy = orderBy;
    note('read', `operations are ordered by ${orderBy}`);
  } else if (initial) {
    parsed.initial = initial;
    note('read', `the register starts as ${initial}`);
  } else if (calls.length > 0 && calls.every((call) => call !== null)) {
    for (const call of calls) parsed.shortCalls.push({ ...call, lines: [line.number] });
    note(
      'read',
      calls.length > 8 ? `${calls.length} operations` : calls.map(formatCall).join(', '),
    );
  } else if (/^\s*[;#]|^[^\d:]*:$|^[\s,"]*$/.test(line.text)) note('idle', 'a comment');
  else if (OTHER_LOG_LINE.test(line.text)) note('idle', 'another line of the log');
  else parsed.annotations.set(line.number, annotateOtherLine(line));
}

/** Matches an operation of Jepsen's log, unless a comment quotes it. */
function matchLogOperation(text: string): RegExpExecArray | null {
  if (/^\s*[;#]/.test(text)) return null;
  const code = withoutComment(text);
  // The prefix of a log line can have a `#` too, as in “worker #3”.
  const isShortForm =
    code !== text &&
    (/^\s*(?:initial|order by):/i.test(code) || splitShortCalls(code).every(parseCall));
  return isShortForm ? null : LOG_OPERATION.exec(text);
}

/** Parses the short form, lines of Jepsen's log, and its maps in EDN, also across lines. */
export function* parseText(lines: readonly Line[]): SlicedTask<void, ParsedText> {
  const parsed: ParsedText = {
    shortCalls: [],
    jepsenCalls: [],
    failedCalls: [],
    annotations: new Map(),
    initial: null,
    orderBy: null,
    ordering: { field: null },
  };
  const operations: Operation[] = [];
  /** Collections that are not closed yet, outermost first, and the lines of the outermost. */
  const stack: Edn[][] = [];
  let mapLines: number[] = [];
  for (const line of lines) {
    yield;
    if (line.text === '') continue;
    const isEdn = stack.length > 0 || EDN_START.test(line.text);
    const match = isEdn ? null : matchLogOperation(line.text);
    if (!isEdn && !match) {
      parsePlainLine(parsed, line);
      continue;
    }
    const [, process, type, name, value] = match ?? [];
    const entries = `:process ${process} :type ${type} :f ${name}`;
    const source = match ? `{${entries} ${value ? `:value ${value}` : ''}}` : line.text;
    annotate(parsed, [line.number], 'idle', 'a bracket');
    if (stack.length > 0) mapLines.push(line.number);
    for (const [token] of source.matchAll(EDN_TOKEN)) {
      yield;
      if (/^[;#]/.test(token) || (stack.length === 0 && '[]()'.includes(token))) continue;
      if (stack.length === 0) mapLines = [line.number];
      if ('{[('.includes(token)) stack.push([]);
      else if (stack.length === 0) annotate(parsed, mapLines, 'unknown', '');
      else if (!'}])'.includes(token)) stack.at(-1)!.push(token);
      else if (stack.length > 1) stack.at(-2)!.push(stack.pop()!);
      else {
        const items = stack.pop()!;
        const pairs = items.flatMap((key, i) => (i % 2 ? [] : [[key, items[i + 1]] as const]));
        operations.push({ fields: new Map(pairs), lines: mapLines });
      }
    }
  }
  if (stack.length > 0) annotate(parsed, mapLines, 'unknown', 'a map that is not closed');
  const { operations: ordered, ...ordering } = orderOperations(operations, parsed.orderBy);
  parsed.ordering = ordering;
  yield* pairOperations(parsed, ordered);
  return parsed;
}
