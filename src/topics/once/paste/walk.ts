import type { Line } from '../engine/program.ts';
import {
  type CallKind,
  classifyCall,
  ERROR_STATUS,
  hasUnknownCall,
  isDeferred,
  isIncrement,
  isInsert,
  isUpdate,
  toleratesDuplicate,
} from './calls.ts';
import { askMeaning, type HandlerText, type Step } from './handler-text.ts';
import { findLookupTable, listWrittenTables } from './lookups.ts';
import {
  classifyProviderKey,
  isFresh,
  NEW_ROW,
  recordAssignment,
  type Variables,
} from './provider-key.ts';
import type { Statement } from './statements.ts';

/** State of a walk through a handler's statements, and the effect of single calls on it. */

export interface Lookup {
  readonly at: number;
  readonly table: string;
  /** Number of steps that precede it. */
  readonly index: number;
}

export interface Walk extends HandlerText {
  readonly overrides: ReadonlyMap<number, string | undefined>;
  readonly variables: Variables;
  /** Look-ups and inserts of the key whose result no condition has tested yet. */
  readonly untested: Map<Step, readonly string[]>;
  /** Latest look-up of a row, by the name of each variable that holds its result. */
  readonly results: Map<string, Lookup>;
  /** Look-ups of a row whose result skips the work, with their tables. */
  readonly lookups: Map<Step, string>;
  /** Steps whose meaning the reader has set. */
  readonly named: Set<Step>;
  /** Candidates for the table of each insert, by line number. */
  readonly inserts: Map<number, readonly string[]>;
  /** Writes that an ORM has not sent yet. */
  readonly deferred: Step[];
  /** Name that a transaction's callback gives to its connection; `null` outside one. */
  connection: string | null;
  /** Index of the first step after the latest commit. */
  uncommittedFrom: number;
  /** Value of a column that a condition uses as the key; `null` if there is none. */
  doneFlag: string | null;
  /** Tests of the key that skip only the steps before `end`; `null` while their callback is open. */
  readonly skips: { readonly at: number; end: number | null }[];
}

/** Stands in `Variables` for what a charge returns. */
export const CHARGE_RESULT = 'chargeResult';

export const isInTransaction = ({ steps }: Walk): boolean =>
  steps.findLast(({ line }) => line === 'begin' || line === 'commit')?.line === 'begin';

export function ask(walk: Walk, at: number, question: string, isAdditive = false): void {
  walk.doubts.push({
    at,
    question: `Line ${at} ${question}`,
    ...(isAdditive && { isAdditive: true }),
  });
}

/** Adds a doubt that one of some overrides settles. */
export function offer(walk: Walk, at: number, question: string, options: readonly string[]): void {
  walk.doubts.push({
    at,
    question: `Line ${at} ${question}`,
    options,
    isOpenEnded: options.length === 1,
  });
}

/** Records which variables hold the result of a look-up. Go's `Scan` assigns through pointers. */
export function recordLookup(
  walk: Walk,
  { text, code, lines }: Statement,
  names: readonly string[],
): void {
  const table = findLookupTable(text);
  for (const name of [...names, ...(code.match(/(?<=[( ]&)\w+/g) ?? [])])
    if (table) walk.results.set(name, { at: lines[0]!, table, index: walk.steps.length });
    else walk.results.delete(name);
}

function addCharge(walk: Walk, { text, code, lines }: Statement, kind: CallKind): void {
  const [at, key] = [lines[0]!, classifyProviderKey(walk.variables, text)];
  walk.steps.push({ line: key === 'stable' ? 'charge!' : 'charge', at });
  if (key === 'fresh')
    walk.notes.set(at, 'charge the card, with a key that is new in each attempt, and so is no key');
  if (key === 'unclear')
    offer(
      walk,
      at,
      'passes a key. It counts only if it is the same on every retry, and different for every payment. Which is it?',
      ['charge with key', 'charge'],
    );
  if (key === 'stable')
    walk.assumptions.push(
      `The key of line ${at} reaches the provider, is the same on every retry, and no other payment has it.`,
    );
  else if (kind === 'own-charge')
    walk.assumptions.push(
      `The function in line ${at} adds no key of its own. If it does, end the line with “// is: charge with key”.`,
    );
  if (/^[\w.]+\.paymentIntents\./.test(code) || /^stripe\.charges/.test(code))
    ask(
      walk,
      at,
      'does not wait for the charge, so the answer may leave first. Put “await” before it.',
      true,
    );
}

function addKeyAccess(
  walk: Walk,
  { text, code, lines }: Statement,
  line: Line,
  names: readonly string[],
): void {
  const step = { line, at: lines[0]! };
  const isCache = /redis|cache/i.test(code);
  if (
    isFresh(walk.variables, text.replace(/^[^(]*/, '').replace(/\bnow\b|new Date|\btime\(/gi, ''))
  )
    offer(
      walk,
      step.at,
      'may use a key that is new in each attempt, and then does nothing. Which is it?',
      ['nothing', line === 'key' ? 'save key' : 'look for key'],
    );
  else if (!isCache && /\.(?:has|includes?|contains|add|set)\(/.test(code) && !isDeferred(code))
    offer(
      walk,
      step.at,
      'seems to keep keys in memory, which dies with the process, and then does nothing. Which is it?',
      ['nothing', line === 'key' ? 'save key' : 'look for key'],
    );
  else if (isCache && isInTransaction(walk))
    ask(
      walk,
      step.at,
      'keeps the key outside the database, where no rollback reaches it. Move the line above the transaction, which does the same.',
    );
  else {
    (isDeferred(code) ? walk.deferred : walk.steps).push(step);
    if (line === 'find' || isCache || toleratesDuplicate(text)) walk.untested.set(step, names);
    if (line === 'key')
      walk.assumptions.push(
        `The key of line ${step.at} ${isCache ? 'does not expire before the last retry' : 'has a unique index, and a duplicate ends the attempt'}.`,
      );
  }
}

function addWrite(walk: Walk, statement: Statement): void {
  const { text, code, lines } = statement;
  const at = lines[0]!;
  const target = walk.variables.get(/(\w+)(?:\.|->)save\b/.exec(code)?.[1] ?? '') ?? '';
  const increments = isIncrement(text) || /[-+] = /.test(target);
  const isLoaded = /find|\.get\(|get_object/i.test(target);
  const isRepeatable =
    !increments &&
    (isUpdate(code) ||
      isUpdate(text.slice(0, 60)) ||
      isLoaded ||
      (toleratesDuplicate(text) && !isFresh(walk.variables, text.replace(/^[^(]*/, ''))));
  if (isRepeatable && walk.doneFlag && `${text} ${target}`.toLowerCase().includes(walk.doneFlag)) {
    const step: Step = { line: 'key', at };
    walk.steps.push(step);
    walk.untested.set(step, []);
    walk.notes.set(at, `save the key, which is “${walk.doneFlag}”`);
    return;
  }
  if (!increments && (!isRepeatable || toleratesDuplicate(text)))
    walk.inserts.set(at, listWrittenTables(statement));
  if (isRepeatable && toleratesDuplicate(text))
    walk.assumptions.push(`Line ${at} meets a unique index on a value that every retry shares.`);
  (isDeferred(code) ? walk.deferred : walk.steps).push({
    line: isRepeatable ? 'order!' : 'order',
    at,
    isIncrement: increments,
  });
  if (!isLoaded && !isUpdate(code) && (!isRepeatable || isInTransaction(walk)))
    recordAssignment(
      walk.variables,
      /^[^(]*=/.test(code)
        ? text
        : `${/(\w+)(?:\.|->)save\b|(?:[aA]dd\(|save\(|persist\(|\(&)(\w+)\)/.exec(code)?.slice(1).join('') ?? ''} = row`,
      NEW_ROW,
    );
}

/** Commits. Without an open transaction, the driver has begun one at the first write. */
export function addCommit(walk: Walk, at: number): void {
  const { steps } = walk;
  steps.push(...walk.deferred.splice(0));
  const first = steps.findIndex(
    ({ line }, i) => i >= walk.uncommittedFrom && /^(?:key|order|event)/.test(line),
  );
  if (!isInTransaction(walk) && first >= 0 && first < steps.length - 1)
    steps.splice(first, 0, { line: 'begin', at: steps[first]!.at });
  if (isInTransaction(walk)) steps.push({ line: 'commit', at });
  walk.uncommittedFrom = steps.length;
}

/** Classifies a call. An unknown receiver that has been searched for a row is a table. */
function classifyInContext({ lookups }: Walk, statement: Statement): CallKind {
  const kind = classifyCall(statement);
  const isTable = listWrittenTables(statement).some((name) => [...lookups.values()].includes(name));
  return kind === 'unknown' && isTable && isInsert(statement.code) ? 'write' : kind;
}

export function addCall(walk: Walk, statement: Statement): void {
  const { text, code, lines } = statement;
  const at = lines[0]!;
  const kind = classifyInContext(walk, statement);
  const names = recordAssignment(
    walk.variables,
    text,
    /charge/.test(kind) ? CHARGE_RESULT : undefined,
  );
  recordLookup(walk, statement, names);
  if (
    walk.connection &&
    /write|outbox/.test(kind) &&
    !new RegExp(`\\b${walk.connection}\\b`).test(code)
  )
    ask(
      walk,
      at,
      `stands in the transaction, but does not use its “${walk.connection}”, so it commits by itself. Write it with “${walk.connection}”.`,
    );
  if (kind === 'charge' || kind === 'own-charge') addCharge(walk, statement, kind);
  else if (kind === 'key-read' || kind === 'key-write')
    addKeyAccess(walk, statement, kind === 'key-read' ? 'find' : 'key', names);
  else if (kind === 'write') addWrite(walk, statement);
  else if (kind === 'outbox')
    (isDeferred(code) ? walk.deferred : walk.steps).push({ line: 'event', at });
  else if (kind === 'send')
    walk.steps.push({
      line: 'publish',
      at,
      label: /(?:\w+\.)?\w+(?=\()/.exec(code)?.[0].slice(-24) ?? 'send',
    });
  else if (kind === 'begin' && /\bpool\.query/.test(code))
    ask(
      walk,
      at,
      'begins a transaction on a pool, which may give each query another connection. Take one client from it for all of them.',
    );
  else if (kind === 'begin') walk.steps.push({ line: 'begin', at });
  else if (
    kind === 'commit' ||
    (kind === 'flush' && /SaveChanges/.test(code) && !isInTransaction(walk))
  )
    addCommit(walk, at);
  else if (kind === 'flush') walk.steps.push(...walk.deferred.splice(0));
  else if (
    kind === 'unknown' ||
    (kind === 'acknowledgement' && hasUnknownCall(code.replace(/^[^(]*\(/, '')))
  )
    walk.doubts.push(askMeaning(at, text));
  else if (kind === 'acknowledgement' && !ERROR_STATUS.test(code))
    walk.steps.push({ line: 'answer', at });
}
