import { isNumeric } from '../../../engine/sim/names.ts';
import { findColonKey } from './colon-keys.ts';
import { checkName, createPair, createScan, type ListEntry } from './entries.ts';
import { formatName } from './format.ts';
import { findVerb, isBareVerb, JOINING_WORD, KEY_NOUN, type Verb } from './keywords.ts';
import { checkLookups, checkProse, isLongWord, refuseWord } from './stray-words.ts';
import { isMark, isWord, ListError, type Token } from './tokens.ts';

const UNKNOWN_VERB =
  'this is not an operation. Use put, get, delete, scan, flush, compact, snapshot or release.';
const READ_FORMS = { get: 'get(key)', scan: 'scan first..last' } as const;
/** Verbs that take a key and a value, rather than two keys. */
const CALL = /(put|set|update)$/i;
/** Marks after which a new item of a clause begins. */
const SEPARATORS = ', [ ] { }';

function refuseTwoNames(first: Token, second: Token): never {
  const [a, b] = [formatName(first.text), formatName(second.text)];
  throw new ListError(
    first,
    `write ${a}=${b} for a key and its value, or ${a}, ${b} for two keys.`,
  );
}

/** What a clause needs to know about its list. Each clause adds its own keys. */
export interface ListContext {
  /** Keys of the store and of the puts so far. */
  readonly knownKeys: Set<string>;
  /** Puts of keys that have neither a value nor a verb directly before them. */
  readonly bareKeys: Token[];
  /** Bare keys that stand directly before an operation, and could be words of a sentence. */
  readonly leadingWords: Token[];
}

/** Reads one clause. A verb at its start applies to all keys up to the next verb. */
export class ClauseParser {
  readonly entries: ListEntry[] = [];
  readonly #tokens: readonly Token[];
  readonly #list: ListContext;
  /** Keys that the clause has put without parentheses. Further keys may continue their series. */
  readonly #series: Token[] = [];
  #position = 0;
  #verb: 'put' | 'get' | 'delete' | null = null;
  /** The verb of the previous operation, or `other` if it has none; `null` after a separator. */
  #previous: Verb | 'other' | null = null;

  constructor(tokens: readonly Token[], list: ListContext) {
    this.#tokens = tokens;
    this.#list = list;
    while (this.#peek()) {
      if (this.#skipSeparator()) continue;
      const verb = this.#findVerb();
      this.#readOperation(verb);
      this.#previous = verb ?? 'other';
      for (const entry of this.entries) if (entry.kind === 'put') list.knownKeys.add(entry.key);
    }
  }

  #peek(offset = 0): Token | undefined {
    return this.#tokens[this.#position + offset];
  }

  #take(): Token {
    return this.#tokens[this.#position++]!;
  }

  #skip(marks: string): boolean {
    return isMark(this.#peek(), marks) && Boolean(this.#take());
  }

  #skipWord(pattern: RegExp): boolean {
    const isKey = isMark(this.#peek(1), '= :');
    return !isKey && isWord(this.#peek(), pattern) && Boolean(this.#take());
  }

  #findVerb(index = this.#position): Verb | undefined {
    // Only a clause's first word may be a verb with a colon, as in “Insert: 5, 12”.
    if (isMark(this.#tokens[index + 1], index === 0 ? '=' : '= :')) return undefined;
    return findVerb(this.#tokens[index]);
  }

  /** Whether a token is a name without a sign before it or a value after it. */
  #isPlainName(offset = 0): boolean {
    const token = this.#peek(offset);
    if (!token || token.kind === 'mark' || isMark(this.#peek(offset + 1), '= : (')) return false;
    if (this.#findVerb(this.#position + offset)) return false;
    return isNumeric(token.text) || !isWord(token, /^[-?]/);
  }

  /** Whether a token continues a series of names. */
  #isFurtherName(offset = 0): boolean {
    return this.#isPlainName(offset) && !isWord(this.#peek(offset), JOINING_WORD);
  }

  #isItemEnd(): boolean {
    return !this.#peek() || isMark(this.#peek(), ', ] }') || isWord(this.#peek(), JOINING_WORD);
  }

  #takeName(after: Token, what: string): Token {
    const token = this.#peek();
    if (token && token.kind !== 'mark') return this.#take();
    throw new ListError(after, `${what} must follow.`);
  }

  #skipSeparator(): boolean {
    const token = this.#peek()!;
    if (isMark(token, '[ {') && isMark(this.#peek(1), '] }') && this.#previous)
      throw new ListError(this.#peek(-1)!, 'put a name with brackets in quotes.');
    if (!this.#skip(SEPARATORS) && !(this.#tokens.length > 1 && this.#skipWord(JOINING_WORD)))
      return false;
    // In “scan a and c”, the second name belongs to the verb.
    if (!isWord(token, /^and$/i) || this.#previous !== 'scan') this.#previous = null;
    return true;
  }

  #readOperation(verb: Verb | undefined): void {
    const token = this.#peek()!;
    if (verb) this.#readVerb(verb, this.#take());
    else if (this.#skip('(')) this.#readGroup(token);
    else if (token.kind === 'mark')
      throw new ListError(
        this.#tokens[this.#position - 1] ?? token,
        `“${token.text}” is not expected here. Put a name with punctuation in quotes.`,
      );
    else if (isMark(this.#peek(1), '(')) throw new ListError(token, UNKNOWN_VERB);
    else if (isMark(this.#peek(1), '= :')) this.#readPair();
    else if (this.#isPlainName()) this.#readNames(null);
    else this.#readSigned();
  }

  /** Refuses a pair that may instead be a key with a colon, or an argument of the scan before it. */
  #checkPairStart(): void {
    const [first, last] = [this.#peek()!, this.entries.at(-1)];
    const name = findColonKey(this.#tokens, this.#position)?.key.text;
    const isLookup = this.#verb === 'get' || this.#verb === 'delete';
    const continuesLookup = isLookup && last && 'key' in last && last.key.includes(':');
    if (name && (continuesLookup || this.#list.knownKeys.has(name)))
      throw new ListError(
        first,
        `write "${name}" in quotes if that is a key, or ${name.replace(':', '=')} for a key and its value.`,
      );
    if (this.#previous !== 'scan' || last?.kind !== 'scan' || last.to !== null) return;
    this.#checkUnknown([first]);
    throw new ListError(
      first,
      `write ${READ_FORMS.scan}, with quotes around a key that has “:” or “=”. If this is a key to put, write a semicolon before it.`,
    );
  }

  #readPair(): void {
    this.#checkPairStart();
    const [key, mark] = [this.#take(), this.#take()];
    if (mark.text === ':' && isMark(this.#peek(1), '= :'))
      throw new ListError(
        key,
        'remove this label. List SSTables oldest first, with flush after each.',
      );
    if (isMark(this.#peek(1), '= :'))
      throw new ListError(key, 'its value is missing. Put a value with “:” or “=” in quotes.');
    const value = this.#takeName(key, 'a value');
    if (this.#isLabel(mark, value))
      throw new ListError(key, 'remove this label, or put the value after it in quotes.');
    if (this.#previous === 'get' || this.#previous === 'scan') this.#checkUnknown([key]);
    if (this.#previous === 'compact-all' && this.entries.length === 1) this.#refuseArgument(key);
    this.entries.push(createPair(key, value));
    this.#series.push(key);
    this.#verb = null;
  }

  /** Whether the value that was just read begins an operation, as in “t1: put a 1”. */
  #isLabel(mark: Token, value: Token): boolean {
    const verb = findVerb(value);
    if (verb && (this.#isFurtherName() || isMark(this.#peek(), '( ['))) return true;
    if (mark.text === '=' && !mark.typed) return false;
    if (!verb) return mark.text === ':' && isWord(value, /^(\?.|-\p{L})/u);
    return verb === 'put' ? !this.#isItemEnd() : verb !== 'get' && verb !== 'delete';
  }

  #checkUnknown(names: readonly Token[]): void {
    checkProse(names.filter(({ text }) => !this.#list.knownKeys.has(text)));
  }

  #refuseArgument(token: Token): never {
    const reason =
      this.#previous === 'get' || this.#previous === 'scan'
        ? `the ${this.#previous} ends before this word. Write ${READ_FORMS[this.#previous]}, and start a comment with #`
        : `${this.#previous!.replace('-all', '')} takes no arguments`;
    throw new ListError(token, `${reason}. If this is a key to put, write a semicolon before it.`);
  }

  #readSigned(): void {
    const at = this.#take();
    if (at.text === '-' && this.#verb && this.#previous) refuseWord(at);
    const key =
      at.text.length > 1 ? { ...at, text: at.text.slice(1) } : this.#takeName(at, 'a key');
    this.entries.push({ kind: at.text[0] === '-' ? 'delete' : 'get', key: checkName(key), at });
  }

  #readVerb(verb: Verb, at: Token): void {
    this.#verb = null;
    this.#skip(':');
    if (isWord(at, /^range$/i) && this.#findVerb() && this.#findVerb() !== 'flush')
      throw new ListError(at, `only a scan takes a range. Write ${READ_FORMS.scan}.`);
    if (verb === 'scan') this.#readScan(at);
    else if (isBareVerb(verb)) {
      if (this.#skip('(') && !this.#skip(')')) throw new ListError(at, 'it takes no arguments.');
      while (this.#skipWord(verb === 'release' ? /^(the|snapshot)$/i : /^(the|memtable|all)$/i));
      this.entries.push({ kind: verb, at });
    } else if (this.#skip('(')) this.#readArguments(verb, at);
    else {
      this.#verb = verb;
      while (isWord(this.#peek(), KEY_NOUN) && this.#peek(1) && !isMark(this.#peek(1), '= ,'))
        this.#take();
      while (this.#skip(': [ {'));
      if (this.#isPlainName()) this.#readNames(at);
      else if (verb !== 'put' || !this.#peek() || this.#findVerb() || isMark(this.#peek(), ','))
        throw new ListError(
          at,
          'a key must follow. Put a key that is named like a verb in quotes.',
        );
    }
  }

  /** Reads parentheses that follow no verb. A single name in them may be a remark or a line's number. */
  #readGroup(opening: Token): void {
    const name = isMark(this.#peek(1), ')') ? this.#peek()! : null;
    this.#readArguments(this.#verb ?? 'put', opening);
    if (!name) return;
    if (this.#previous || !this.#isItemEnd()) refuseWord(name);
    this.#checkBareKey(name);
  }

  /** Reads what follows an opening parenthesis. */
  #readArguments(kind: 'put' | 'get' | 'delete', at: Token): void {
    const names = [this.#takeName(at, 'a key')];
    while (this.#skip(kind === 'put' ? ', = :' : ','))
      names.push(this.#takeName(names.at(-1)!, 'a name'));
    if (!this.#skip(')')) throw new ListError(names.at(-1)!, '“,” or “)” must follow.');
    if (kind === 'put' && names.length === 2) this.entries.push(createPair(names[0]!, names[1]!));
    else if (kind === 'put' && names.length > 2)
      throw new ListError(names[2]!, 'a put has one key and one value.');
    else for (const name of names) this.entries.push({ kind, key: checkName(name), at: name });
  }

  /** Takes one end of a scan, if there is one. */
  #takeEnd(mayHaveColon: boolean): Token | null {
    const joined = mayHaveColon && findColonKey(this.#tokens, this.#position);
    if (!joined)
      return this.#isFurtherName() && !isWord(this.#peek(), /^to$/i) ? this.#take() : null;
    checkProse([this.#peek()!]);
    this.#position += joined.length;
    return joined.key;
  }

  #readScan(at: Token): void {
    const opening = isMark(this.#peek(), '( [') ? this.#take() : null;
    const isAll = this.#skipWord(/^all$/i) && !isWord(this.#peek(), /^(from|to)$/i);
    if (isAll && this.#isFurtherName() && isLongWord(this.#peek()!)) refuseWord(this.#peek()!);
    this.#skipWord(/^from$/i);
    let [from, to] = [this.#takeEnd(true), null as Token | null];
    const hasSeparator = this.#skip('..') || this.#skipWord(/^to$/i) || (from && this.#skip(','));
    if (isWord(this.#peek(), /^-$/)) this.#take();
    // In “scan a, b:2”, the second item may be a pair.
    const isInRange =
      !from || opening || isMark(this.#peek(-1), '..') || isWord(this.#peek(-1), /^to$/i);
    if (from || hasSeparator) to = this.#takeEnd(Boolean(isInRange || from!.text.includes(':')));
    const isHalfOpen = opening?.text === '[' && this.#skip(')');
    if (opening && !isHalfOpen && !this.#skip(opening.text === '(' ? ')' : ']'))
      throw new ListError(at, 'write scan [first, last], or scan [first, end) to exclude the end.');
    if (!hasSeparator && !to && isWord(from ?? undefined, /.-./)) {
      const [, first, last] = /^(\d+|.)-(\d+|.)$/u.exec(from!.text) ?? [];
      if (!last) throw new ListError(from!, 'write a range as first..last.');
      [from, to] = [
        { ...at, text: first! },
        { ...at, text: last },
      ];
    }
    this.entries.push(createScan(at, from, to, isHalfOpen));
  }

  /** Reads names that only spaces separate. `verb` is the token directly before them, if it is one. */
  #readNames(verb: Token | null): void {
    const before = this.#peek(-1);
    const takesValue = isWord(verb ?? undefined, CALL) && !isWord(before, /^keys$/i);
    const names = [this.#take()];
    while (this.#isFurtherName()) names.push(this.#take());
    const kind = this.#verb ?? 'put';
    const isPairs =
      names.length % 2 === 0 && names.every(({ text }, i) => isNumeric(text) === (i % 2 === 1));
    const hasValues = kind === 'put' && (isPairs || (names.length === 2 && takesValue));
    const keys = hasValues ? names.filter((_, i) => i % 2 === 0) : names;
    if (kind !== 'put') checkLookups(keys, this.#list.knownKeys);
    else if (hasValues) checkProse(keys.slice(1));
    else if (keys.length > 1 || isWord(before, KEY_NOUN)) checkProse(keys);
    if (!this.#verb && this.#previous) this.#checkAfterOperation(keys, names.length);
    if (isMark(before, '] }') && isLongWord(keys[0]!)) refuseWord(keys[0]!);
    if (!hasValues && !this.#isItemEnd()) this.#checkBeforeOperation(keys);
    if (kind === 'put') this.#series.push(...keys);
    if (hasValues) {
      for (let i = 0; i < names.length; i += 2)
        this.entries.push(createPair(names[i]!, names[i + 1]!));
      return;
    }
    const [first, ...rest] = names.map(({ text }) => isNumeric(text));
    const hasArguments = rest.length > 1 && rest.slice(rest.length === 2 ? 1 : 0).every(Boolean);
    if (!this.#verb && !first && hasArguments) throw new ListError(names[0]!, UNKNOWN_VERB);
    const isItem = isMark(before, ',')
      ? !this.#peek() || isMark(this.#peek(), ', ] }')
      : (!before || verb || isMark(before, '[ {')) && (!this.#peek() || isMark(this.#peek(), ','));
    if (kind === 'put' && names.length === 2 && isItem) refuseTwoNames(names[0]!, names[1]!);
    if (takesValue && names.length === 1 && this.#endsAfterAnd())
      refuseTwoNames(names[0]!, this.#peek(1)!);
    for (const [i, at] of names.entries()) {
      if (!verb || i > 0) this.#checkBareKey(at);
      this.entries.push({ kind, key: checkName(at), at });
    }
  }

  /** Whether “and” and exactly one more name follow. */
  #endsAfterAnd(): boolean {
    if (!isWord(this.#peek(), /^and$/i) || !this.#isFurtherName(1)) return false;
    return !this.#isFurtherName(isWord(this.#peek(2), /^and$/i) ? 3 : 2);
  }

  /** Checks keys that follow an operation without a separator, as in “17 4 flush 8 9”. */
  #checkAfterOperation(keys: readonly Token[], nameCount: number): void {
    const [first, previous] = [keys[0]!, this.#previous];
    checkProse(keys);
    const hasSeries = this.#series.length > 0;
    const isArgument =
      previous === 'get' ||
      previous === 'scan' ||
      ((previous === 'snapshot' || previous === 'release') && nameCount === 1) ||
      (previous === 'compact-all' && (!hasSeries || nameCount < 3)) ||
      (previous === 'flush' && !hasSeries && nameCount === 1);
    if (isArgument) this.#refuseArgument(first);
    if (isLongWord(first) && !this.#series.some(isLongWord)) refuseWord(first);
  }

  /** Checks keys that precede an operation without a separator, as in “cat dog flush”. */
  #checkBeforeOperation(keys: readonly Token[]): void {
    const { knownKeys, leadingWords } = this.#list;
    const word = keys.findLast((key) => isLongWord(key) && !knownKeys.has(key.text));
    // A name before a second colon is a label, which has a message of its own.
    if (!word || (isMark(this.#peek(1), ':') && isMark(this.#peek(3), '= :'))) return;
    if (this.#verb) {
      const isBeforePair = this.#verb === 'put' && isMark(this.#peek(1), '= :');
      if (keys.length === 1 && (isBeforePair || isMark(this.#peek(), '[ {'))) refuseWord(word);
      return;
    }
    checkProse(keys);
    const isUsed = [this.#peek()!.text.slice(1), this.#peek(1)?.text].includes(word.text);
    if (!isUsed && !this.#series.some(isLongWord)) leadingWords.push(word);
  }

  #checkBareKey(token: Token): void {
    const text = formatName(token.text);
    if (isWord(token, /^-/) && !this.#verb)
      throw new ListError(
        token,
        `write delete ${text.slice(1)}, or put ${text} for a negative key.`,
      );
    if (this.#verb === null || this.#verb === 'put') this.#list.bareKeys.push(token);
    else if (!this.#findVerb(0))
      throw new ListError(token, `write ${this.#verb} ${text} or put ${text}.`);
  }
}
