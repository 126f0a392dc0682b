import type { Line as TextLine } from '#paste/text.ts';
import { LINE_KINDS } from '../engine/program.ts';
import { classifyCall, KEY_STORE } from './calls.ts';
import {
  askMeaning,
  createHandlerText,
  findOverride,
  type HandlerText,
  listConditions,
  OVERRIDES,
  type Step,
} from './handler-text.ts';
import {
  findLookupTable,
  holdsIfFound,
  isPlainTest,
  listWrittenTables,
  testsExistence,
} from './lookups.ts';
import { recordAssignment } from './provider-key.ts';
import { parseStatements, type Statement } from './statements.ts';
import {
  addCall,
  addCommit,
  ask,
  CHARGE_RESULT,
  type Lookup,
  offer,
  recordLookup,
  type Walk,
} from './walk.ts';

/** Reduces a handler's source code to the steps of its successful path. */

const TRANSACTION_BLOCK =
  /transaction\w*(?:\(| do|\.atomic|Template)|\batomic\b|\.begin\(\)|^with conn\w*:/i;
const TRANSACTION_ANNOTATION = /^@(?:Transactional|(?:transaction\.)?atomic)\b/;
const CONDITION = /^(?:else ?if|el(?:s)?if|if|unless)\b/;
const ERROR_BRANCH = /^(?:catch|except|rescue)\b/;
const EXIT = /^(?:return|throw|raise|continue|next|exit|abort|die)\b/;
/** Conditions that give the same result in every attempt. */
const STATELESS = /\btype\b|getType|signature|\berr\b|\bevent\b.*status/i;
const STATEFUL =
  /status|state|paid|charged|processed|already|exist|seen|done|complete|fulfil|duplicate|lock/i;
/** Value of a column that records that the work is done. */
const DONE_FLAG = /(?<!un)(?:paid|charged|processed|completed|fulfilled)/i;
const NEGATION =
  /^unless|(?<!\w)!(?!=)|\bnot\b(?! None)|is None|[^!=]===? ?(?:null|nil|0|undefined|false)|\.nil\?|isEmpty|ErrNoRows|!==? ?""/;
const LOOKUP_OPTIONS = ['nothing', 'look for key', 'look for order'];
const MESSAGE_LOOP = /\b(?:consumer|records|messages|msgs)\b/i;

const flatten = (statements: readonly Statement[]): readonly Statement[] =>
  statements.flatMap((statement) => [statement, ...flatten(statement.children)]);
const isExit = ({ code }: Statement): boolean => EXIT.test(code);
const getOverride = (walk: Walk, { lines }: Statement): string | undefined =>
  lines.map((line) => walk.overrides.get(line)).find(Boolean);

/** Tests whether a block does anything but answer. */
const hasWork = (walk: Walk, { children, lines }: Statement): boolean =>
  flatten(children).some((each) => {
    if (getOverride(walk, each) && each.lines !== lines)
      return OVERRIDES[getOverride(walk, each)!] !== null;
    if (/^(?:throw|raise|abort|http\.Error|else|try|catch|exit)\b/.test(each.code)) return false;
    return !/^(?:inert|acknowledgement)$/.test(classifyCall(toExpression(each)));
  });

function toExpression({ text, code }: Statement): Pick<Statement, 'text' | 'code'> {
  const strip = (source: string) =>
    CONDITION.test(code) ? `x = ${source.replace(CONDITION, '').trim()}` : source;
  return { text: strip(text), code: strip(code) };
}

/** Adds a condition on the result of a look-up or an insert of the key. */
function addKeyTest(walk: Walk, statement: Statement, tested: Step): void {
  const { code, children, lines } = statement;
  const [at, works] = [lines[0]!, hasWork(walk, statement)];
  const isForDuplicate =
    tested.line === 'key' ? NEGATION.test(code) : /\berr == nil/.test(code) || !NEGATION.test(code);
  const isPlain =
    !/&&|\|\||\b(?:and|or)\b/.test(code) && (walk.doneFlag !== null || !/status|state/i.test(code));
  const isLate = walk.steps
    .slice(walk.steps.indexOf(tested))
    .some(({ line }) => LINE_KINDS[line].effect);
  const skipsWork = isForDuplicate ? children.some(isExit) && !works : works;
  walk.untested.delete(tested);
  if (tested.at !== at) walk.notes.set(at, 'a known key skips the work');
  if (!isPlain || isLate || !skipsWork)
    ask(
      walk,
      at,
      'tests the key in a way that is not played. Does a known key always skip all the work? Then write it as “if (seen) return”, right after the look-up.',
    );
}

/** Tests whether a condition may depend on what an earlier attempt has written. */
function dependsOnState(walk: Walk, statement: Statement): boolean {
  const { code, children } = statement;
  const definitions = (code.match(/(?<!\.)\b\w+/g) ?? []).map(
    (name) => walk.variables.get(name) ?? '',
  );
  const isCompound = /&&|\|\||\b(?:and|or)\b/.test(code);
  if (
    STATELESS.test(code) ||
    /\[:?["']?type["']?\]/.test(statement.text) ||
    definitions.some((each) => each.includes(CHARGE_RESULT))
  )
    return isCompound && STATEFUL.test(code);
  if (hasWork(walk, statement)) return true;
  if (!children.some(isExit)) return false;
  if (definitions.some((each) => /update|insert|upsert|create/i.test(each))) return true;
  const isRefusal = children.some((child) =>
    /\b40[0134]\b|bad_?request|unauthori/i.test(child.code),
  );
  const isStored = definitions.some((each) => /find|select|\.(?:get|filter|where)\(/i.test(each));
  if (STATEFUL.test(code) || (isStored && definitions.some((each) => STATEFUL.test(each))))
    return true;
  return !NEGATION.test(code) && (isStored || !isRefusal);
}

/** Returns the look-up of a row whose existence alone makes a condition skip the work. */
function findGuardingLookup(walk: Walk, statement: Statement): Lookup | undefined {
  const { text, code, children, lines } = statement;
  const table = isPlainTest(code) ? findLookupTable(text) : null;
  const name = code.match(/\w+/g)?.find((word) => walk.results.has(word));
  const lookup = table
    ? { at: lines[0]!, table, index: walk.steps.length }
    : name && testsExistence(code, name) && walk.results.get(name);
  if (!lookup || walk.steps.slice(lookup.index).some(({ line }) => LINE_KINDS[line].effect))
    return undefined;
  const works = hasWork(walk, statement);
  return (holdsIfFound(code) ? children.some(isExit) && !works : works) ? lookup : undefined;
}

/** Adds a look-up and its test as one step, whose kind `resolveLookups` decides. */
function addLookup(walk: Walk, lookup: Lookup, at: number): Step {
  const step: Step = walk.steps.find(
    (each) => each.at === lookup.at && each.line.startsWith('find'),
  ) ?? { line: 'find-order', at: lookup.at };
  if (!walk.steps.includes(step)) walk.steps.splice(lookup.index, 0, step);
  walk.untested.delete(step);
  walk.lookups.set(step, lookup.table);
  if (lookup.at !== at) walk.notes.set(at, `skips the work if line ${lookup.at} found a row`);
  return step;
}

/** Makes each look-up one for the order if a line inserts into its table, and else asks. */
function resolveLookups(walk: Walk): void {
  const hasKey = walk.steps.some(({ line }) => line === 'key');
  for (const [step, table] of walk.lookups) {
    const [index, at] = [walk.steps.indexOf(step), step.at!];
    const [insert] =
      [...walk.inserts].find(([line, names]) => line > at && names.includes(table)) ?? [];
    const isNamed = walk.named.has(step);
    if (KEY_STORE.test(table)) walk.steps[index] = { line: 'find', at };
    else if (insert && !(isNamed && hasKey)) {
      walk.steps[index] = { line: 'find-order', at };
      walk.assumptions.push(`Line ${at} finds the row that line ${insert} saves.`);
    } else if (!isNamed) {
      walk.steps.splice(index, 1);
      offer(
        walk,
        at,
        'looks for a row that no line here seems to insert. Does it look for what this handler saves?',
        LOOKUP_OPTIONS,
      );
    }
  }
}

function addCondition(walk: Walk, statement: Statement): void {
  const { text, code, children, lines } = statement;
  const [at, expression] = [lines[0]!, toExpression(statement)];
  if (classifyCall(expression) !== 'inert') addCall(walk, { ...statement, ...expression });
  const words: readonly string[] = /\berr != nil/.test(code) ? [] : (code.match(/\w+/g) ?? []);
  let [tested] =
    [...walk.untested].findLast(
      ([step, names]) => step.at === at || names.some((name) => words.includes(name)),
    ) ?? [];
  const lookup = tested ? undefined : findGuardingLookup(walk, statement);
  const isKeyRead = walk.steps.some((step) => step.at === lookup?.at && !walk.named.has(step));
  const isDismissed = lookup && walk.overrides.get(lookup.at) === 'nothing';
  const guard =
    lookup && !isKeyRead && !isDismissed && !walk.doubts.some((doubt) => doubt.at === lookup.at)
      ? addLookup(walk, lookup, at)
      : undefined;
  const isStateful = !guard && !isDismissed && dependsOnState(walk, statement);
  const [flag] = DONE_FLAG.exec(text) ?? [];
  if (!tested && isStateful && flag && /\w(?:\.|->|\[)\W?\w/.test(code)) {
    tested = { line: 'find', at };
    walk.steps.push(tested);
    walk.doneFlag = flag.toLowerCase();
  }
  if (tested) addKeyTest(walk, statement, tested);
  else if (isStateful)
    offer(
      walk,
      at,
      'is a condition. Does it look for what an earlier attempt saved, do nothing of the kind, or begin a path that only a failure takes?',
      [...LOOKUP_OPTIONS, 'other path'],
    );
  const works = hasWork(walk, statement);
  if (works) addStatements(walk, children);
  if (
    (tested || guard) &&
    (works || !children.some((child) => /^(?:throw|raise)/.test(child.code)))
  )
    walk.skips.push({ at, end: works ? walk.steps.length : null });
}

function addTransaction(walk: Walk, { code, lines, children, endLine }: Statement): void {
  walk.steps.push({ line: 'begin', at: lines[0]! });
  walk.connection = /transaction\((?:async )?\(?(\w+)\)? ?=>/.exec(code)?.[1] ?? null;
  const skipCount = walk.skips.length;
  addStatements(walk, children);
  walk.connection = null;
  addCommit(walk, endLine);
  // A return leaves a callback, and not the handler.
  if (/=>|->|func/.test(code))
    for (const skip of walk.skips.slice(skipCount)) skip.end ??= walk.steps.length;
}

function addErrorBranch(walk: Walk, statement: Statement, previous: Statement | undefined): void {
  const at = statement.lines[0]!;
  const isKeyTried = walk.steps.at(-1)?.line === 'key' && previous?.code.startsWith('try');
  if (hasWork(walk, statement))
    offer(
      walk,
      at,
      'does more work after an error, which is not played. Does that work neither charge nor touch the key?',
      ['nothing'],
    );
  else if (isKeyTried && !flatten(statement.children).some(isExit))
    ask(
      walk,
      at,
      'catches the error of a duplicate key and goes on, so the key stops nothing. Return there.',
    );
}

/** Adds a statement whose meaning the reader has set. A look-up and its test stay one step. */
function addOverridden(walk: Walk, statement: Statement, override: string): void {
  const { text, code, children, lines } = statement;
  const [at, line] = [lines[0]!, OVERRIDES[override]];
  const isLookup = line?.startsWith('find');
  if (line) {
    const isCondition = isLookup && CONDITION.test(code);
    const lookup = isCondition ? findGuardingLookup(walk, statement) : undefined;
    const last = walk.steps.at(-1);
    const known = lookup
      ? addLookup(walk, lookup, at)
      : isCondition && last?.line.startsWith('find')
        ? last
        : null;
    const step: Step = { line, at: known?.at ?? at };
    if (known) {
      walk.steps[walk.steps.indexOf(known)] = step;
      walk.untested.delete(known);
      walk.lookups.delete(known);
    } else walk.steps.push(step);
    if (lookup) walk.lookups.set(step, lookup.table);
    walk.named.add(step);
    walk.assumptions.push(...listConditions(line, `line ${at}`));
    if (line.startsWith('order')) walk.inserts.set(at, listWrittenTables(statement));
  }
  if (!CONDITION.test(code) && (isLookup || !line))
    recordLookup(walk, statement, recordAssignment(new Map(), text));
  if (override === 'other path' || ERROR_BRANCH.test(code)) return;
  // The body of a one-line condition shares the comment, which is not meant for it.
  const [body] = children;
  if (body?.lines[0] === at && CONDITION.test(code)) {
    const kind = classifyCall(body);
    if (
      isLookup
        ? hasWork(walk, statement) && /charge|write|send|outbox/.test(kind)
        : !line && /charge/.test(kind)
    )
      addCall(walk, body);
  } else if (hasWork(walk, statement)) addStatements(walk, children);
}

function addStatements(walk: Walk, statements: readonly Statement[]): void {
  let [isAnnotated, hasAlternative] = [false, false];
  for (const [i, statement] of statements.entries()) {
    const { code, children, lines } = statement;
    const [at, override, before] = [lines[0]!, getOverride(walk, statement), walk.steps.length];
    const isAlternative =
      /^(?:else|el(?:s)?if|case|when|default|def|func|(?:export |async |public |private )+)\b/.test(
        code,
      ) || /function\b|^(?:app|router)\./.test(code);
    if (override) addOverridden(walk, statement, override);
    else if (TRANSACTION_ANNOTATION.test(code)) isAnnotated = true;
    else if (ERROR_BRANCH.test(code)) addErrorBranch(walk, statement, statements[i - 1]);
    else if (CONDITION.test(code)) addCondition(walk, statement);
    else if (children.length === 0) {
      if (!/^(?:case|default|throw|raise|else)\b/.test(code)) addCall(walk, statement);
    } else if (isAnnotated || TRANSACTION_BLOCK.test(code)) addTransaction(walk, statement);
    else if (
      /^(?:for|foreach|while|loop|do)\b|\.(?:forEach|each|map|times)\b|retry/i.test(code) &&
      !MESSAGE_LOOP.test(code) &&
      hasWork(walk, statement)
    )
      offer(
        walk,
        at,
        'repeats its lines. That changes nothing if each round is a retry, or handles another request. Is it so?',
        ['nothing'],
      );
    else if (hasWork(walk, statement) || !isAlternative) {
      if (!isAlternative && /^(?:charge|write|send|key-\w+)$/.test(classifyCall(statement)))
        addCall(walk, statement);
      else if (/\.then\(|setTimeout|setImmediate|^go |on_commit|lock/i.test(code))
        walk.doubts.push(askMeaning(at, statement.text));
      addStatements(walk, children);
    }
    if (children.length === 0) continue;
    isAnnotated = false;
    const hasEffects = walk.steps.slice(before).some(({ line }) => LINE_KINDS[line].effect);
    if (hasEffects && hasAlternative && isAlternative)
      ask(
        walk,
        at,
        'begins another function or branch. Paste one path at a time, its lines in the order in which they run.',
      );
    hasAlternative ||= hasEffects;
  }
}

/** Resolves accesses to the key whose result is never tested. */
function dropUntested(walk: Walk): void {
  for (const step of walk.untested.keys()) {
    const index = walk.steps.indexOf(step);
    const isLookedFor = walk.steps.some((each) => each.line === 'find' && !walk.untested.has(each));
    const isLast = !walk.steps
      .slice(index)
      .some(({ line }) => line === 'commit' || LINE_KINDS[line].effect);
    if (step.line === 'key' && isLookedFor) {
      if (!isLast)
        ask(
          walk,
          step.at!,
          'saves the key, but goes on if it was there, so two attempts can both pass. Return if no row was inserted.',
          true,
        );
    } else {
      walk.steps.splice(index, 1);
      walk.notes.set(step.at!, 'touches the key, but nothing stops at a known one');
    }
  }
}

export function parseCode(lines: readonly TextLine[]): HandlerText {
  const walk: Walk = {
    ...createHandlerText(),
    overrides: new Map(lines.map(({ number, text }) => [number, findOverride(text)])),
    variables: new Map(),
    untested: new Map(),
    results: new Map(),
    lookups: new Map(),
    named: new Set(),
    inserts: new Map(),
    deferred: [],
    connection: null,
    uncommittedFrom: 0,
    doneFlag: null,
    skips: [],
  };
  addStatements(walk, parseStatements(lines));
  for (const { at } of walk.deferred)
    ask(walk, at!, 'adds a row that nothing commits here. Paste the commit too.', true);
  for (const { at, end } of walk.skips)
    if (end !== null && walk.steps.slice(end).some(({ line }) => LINE_KINDS[line].effect))
      ask(
        walk,
        at,
        'skips only a part of the work for a known key, and that is not played. Judge the part after its block by itself.',
      );
  dropUntested(walk);
  resolveLookups(walk);
  return walk;
}
