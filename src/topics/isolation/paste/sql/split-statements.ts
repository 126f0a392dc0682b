import { ELSE, parseComment } from './comments.ts';
import { type ParameterValues, stripDecorations } from './strip.ts';
import { CTE_START, countOpenParentheses, OPEN_END } from './syntax.ts';

/** Text of one statement, with the context found around it. */
export interface StatementSource {
  readonly sql: string;
  /** Original text with placeholders; `sql` has the logged values instead. */
  readonly parameterizedSql: string;
  /** 1-based number of the first line. */
  readonly line: number;
  readonly endLine: number;
  /** Text of the client-side condition that guards the statement; `null` if none. */
  readonly condition: string | null;
  /** Variable to which the result is assigned; `null` if none. */
  readonly variable: string | null;
  /** Lines that the console printed below the statement. */
  readonly output: readonly string[];
}

const STATEMENT_START = new RegExp(
  `^\\s*(select|insert|replace|update|delete|${CTE_START}|begin|start\\s+transaction|commit|rollback|abort|end|savepoint|release|set|lock|alter|create|call|truncate|raise|throw|signal|execute|merge\\s+into|copy|drop|perform|explain|prepare|declare|fetch\\s+(?:next|from|all)|handler|refresh|notify|listen|load\\s+data|vacuum)\\b`,
  'i',
);
const CTE = new RegExp(`^\\s*${CTE_START}`, 'i');
const CLAUSE_START =
  /^\s*(from|where|and|or|set|values?|order|group|having|limit|offset|returning|on|for|left|right|inner|join|union|into|as|when|then|else|end|do|using|[(),+*/|=<>-])/i;
const ASSIGNMENT =
  /^\s*(?:(?:let|const|var|my|int|long|auto)\s+)?[$@]?([\w.]+)\s*(?::=|=)\s*\(?\s*(select\b[\s\S]*)$/i;
const INTO = /^(\s*select\s+)(.+?)\s+into\s+(?:strict\s+)?(\w+)\s+(from\b[\s\S]*)$/i;
const BRANCH =
  /^\s*(?:\}?\s*else\s*)?(?:els)?if\b\s*(.+?)\s*(?:\bthen\b|:\s*$|:(?=\s)|\{)\s*(.*)$/i;
const ELSE_BRANCH = /^\s*\}?\s*else\s*(?:\{\s*|:\s*(.*))?$/i;
const TOKEN =
  /'(?:[^'\\]|''|\\.)*'|"[^"]*"|`[^`]*`|--.*$|\/\*.*?\*\/|(?:(?<=\s)|^)#.*$|;|[^'"`;#/\s-]+|\s+|./g;
/** Output of loggers and consoles between statements, which can be ignored. */
const CONSOLE_OUTPUT =
  /\||^\W*(?:\d|debug|info|log|notice|warn|query ok|empty set|records:|rows matched|affected)/i;
/** Error or sentence among a console's results. */
const REMARK = /\b(?:error|fatal|fail\w*)\b|[a-z]{2,} [a-z]+ [a-z]{2,}/i;
const BOUNDARY = /^(?:begin|start|commit|rollback|abort|end)\b/i;
const WHOLE_BOUNDARY =
  /^(?:[\s,()]|begin|start|commit|rollback|abort|end|transaction|work|implicit|immediate|exclusive|deferred|isolation|level|read|write|only|(?:un)?committed|repeatable|serializable|not|deferrable)+$/i;
/** Two words, or a call. */
const POSSIBLE_STATEMENT = /[a-z]\w*[\s.(]+\w/i;
/** Statement whose condition is simulated. */
const GUARDABLE =
  /^\s*(?:select|insert|replace|update|delete|rollback|abort|raise|throw|signal)\b/i;
const TRANSACTION_END = /^\s*(?:commit|rollback|abort|end)\b/i;
/** Line that is certainly input, not console output. */
const STATEMENT =
  /^\s*(?:select\s.*(?:\sfrom\s|\()|update\s+\S+\s+(?:\w+\s+)?set\s|insert\s+(?:ignore\s+)?into\s|delete\s+from\s|--\s*if\b|(?:begin|start|commit|rollback|set|alter)\b.*;\s*$)/i;
const COMMENT = /^(?:--|\/\*|#(?!\d*>))/;

/** Whether the line `next` continues `sql`. */
function continuesStatement(sql: string, next: string): boolean {
  if (countOpenParentheses(sql) > 0 || OPEN_END.test(sql)) return true;
  if (/^\s*with\b.*\)\s*$/is.test(sql) && /^\s*(insert|update|delete)\b/i.test(next)) return true;
  if (/^\s*set\b/i.test(next)) return /^\s*update\b(?!.*\bset\b)/is.test(sql);
  if (/^\s*(select|with)\b/i.test(next)) {
    return /^\s*insert\b(?!.*\b(values|select)\b)/is.test(sql) || /^\s*with\b/i.test(sql);
  }
  return !STATEMENT_START.test(next) && CLAUSE_START.test(next);
}

/** Replaces `$1`, `?` or `@p0` by the logged values. */
function bindParameters(sql: string, values: ParameterValues): string {
  // A name stands for the same value each time; a question mark is the next one.
  const indexByName = new Map<string, number>();
  let next = 0;
  const getIndex = (name: string | undefined): number => {
    if (name === undefined) return next++;
    if (!indexByName.has(name)) indexByName.set(name, next++);
    return indexByName.get(name)!;
  };
  return sql.replace(
    /'[^']*'|"[^"]*"|::\w+|\$(\d+)|[@:](\w+)|\?/g,
    (token, number?: string, name?: string) => {
      if (/^(?:['"]|::)/.test(token)) return token;
      const key = number ? Number(number) - 1 : name;
      const value = Array.isArray(values)
        ? values[typeof key === 'number' ? key : getIndex(key)]
        : (values as Readonly<Record<string, string>>)[String(key)];
      return value ?? token;
    },
  );
}

interface PendingStatement {
  sql: string;
  readonly line: number;
  endLine: number;
  readonly condition: string | null;
}

/** Collects statements line by line. */
class StatementCollector {
  readonly statements: StatementSource[] = [];
  /** Lines with words that are not understood, or with a condition that guards no statement. */
  readonly unclearLines: number[] = [];
  #open: PendingStatement | null = null;
  #condition: { readonly phrase: string; readonly line: number } | null = null;
  #values: ParameterValues | null = null;
  /** Lines since the last statement that were not understood. */
  #unknown: { readonly text: string; readonly line: number }[] = [];

  begin(sql: string, line: number): void {
    this.close();
    this.#keepUnknown();
    if (!GUARDABLE.test(sql) && !ASSIGNMENT.test(sql)) this.dropCondition();
    this.#open = { sql, line, endLine: line, condition: this.#condition?.phrase ?? null };
    this.#condition = null;
  }

  dropCondition(): void {
    if (this.#condition) this.unclearLines.push(this.#condition.line);
    this.#condition = null;
  }

  close(): void {
    const open = this.#open;
    this.#open = null;
    if (!open) return;
    const [, variable = null, assignedQuery] = ASSIGNMENT.exec(open.sql) ?? [];
    const into = INTO.exec(assignedQuery ?? open.sql);
    const sql = into
      ? `${into[1]}${into[2]} as ${into[3]} ${into[4]}`
      : (assignedQuery ?? open.sql);
    const plain = /^\s*(raise|throw|signal)\b/i.test(sql) ? 'rollback' : sql.trim();
    const { line, endLine, condition } = open;
    if (BOUNDARY.test(plain) && !WHOLE_BOUNDARY.test(plain)) this.unclearLines.push(line);
    const bound = this.#values ? bindParameters(plain, this.#values) : plain;
    this.#values = null;
    this.statements.push({
      sql: bound,
      parameterizedSql: plain,
      line,
      endLine,
      condition,
      variable,
      output: [],
    });
  }

  setCondition(text: string, line: number): void {
    this.close();
    const phrase = text.replace(/^\s*(?:then\s+)?(?:only\s+)?(?:if|when)\s+/i, '').trim();
    if (phrase !== this.#condition?.phrase) this.dropCondition();
    this.#condition = { phrase, line };
  }

  addOutput(text: string): void {
    this.close();
    const last = this.statements.at(-1);
    if (last && text.trim())
      this.statements[this.statements.length - 1] = { ...last, output: [...last.output, text] };
  }

  /** Binds logged values, which may come with, after or before their statement. */
  bindValues(values: ParameterValues): void {
    const last = this.statements.at(-1);
    if (this.#open) this.#values = values;
    else if (last && /[?$@:]/.test(last.sql) && bindParameters(last.sql, values) !== last.sql) {
      this.statements[this.statements.length - 1] = {
        ...last,
        sql: bindParameters(last.sql, values),
      };
    } else this.#values = values;
  }

  dropLast(): void {
    this.close();
    this.statements.pop();
  }

  addText(text: string, line: number): void {
    const branch = BRANCH.exec(text);
    const elseBranch = ELSE_BRANCH.exec(text);
    if (branch && !this.isContinuation(text)) {
      this.setCondition(branch[1]!, line);
      if (branch[2]?.trim()) this.addText(branch[2], line);
    } else if (!this.#open && elseBranch) {
      this.setCondition(ELSE, line);
      if (elseBranch[1]) this.addText(elseBranch[1], line);
    } else if (/^\s*(end\s+if|\}|fi)\s*$/i.test(text)) this.close();
    else if (this.isContinuation(text)) {
      this.#open!.sql += `\n${text}`;
      this.#open!.endLine = line;
    } else if (STATEMENT_START.test(text) || ASSIGNMENT.test(text)) this.begin(text, line);
    else {
      if (POSSIBLE_STATEMENT.test(text) && !CONSOLE_OUTPUT.test(text))
        this.#unknown.push({ text, line });
      if (/[a-z]/i.test(text) && !CONSOLE_OUTPUT.test(text)) this.unclearLines.push(line);
      this.addOutput(text);
    }
  }

  /**
   * Keeps an unrecognised line inside a transaction as a statement, to be rejected later: it might
   * change rows.
   */
  #keepUnknown(): void {
    const [first] = this.#unknown;
    this.#unknown = [];
    const last = this.statements.at(-1);
    if (!first || !last || TRANSACTION_END.test(last.sql)) return;
    const { text: sql, line } = first;
    const none = { condition: null, variable: null, output: [] };
    this.statements.push({ sql, parameterizedSql: sql, line, endLine: line, ...none });
  }

  /** Whether a text neither starts nor continues a statement. */
  isOutput(text: string): boolean {
    return (
      !this.isContinuation(text) &&
      !STATEMENT_START.test(text) &&
      !ASSIGNMENT.test(text) &&
      !BRANCH.test(text)
    );
  }

  isContinuation(text: string): boolean {
    return this.#open !== null && continuesStatement(this.#open.sql, text);
  }

  addComment(text: string, line: number): void {
    const meaning = parseComment(text);
    if (meaning.kind === 'remark') return;
    const last = this.#open ?? this.statements.at(-1);
    const isAfterQuery = /^\s*select\b/i.test(last?.sql ?? '');
    // Behind a write, “if …” may guard that write as well as the next one.
    const isAmbiguous =
      meaning.kind === 'condition'
        ? this.#open?.line === line || (last?.endLine === line && !isAfterQuery && !meaning.aborts)
        : !isAfterQuery;
    if (meaning.kind === 'unclear' || isAmbiguous) {
      this.unclearLines.push(line);
      return;
    }
    this.setCondition(meaning.phrase, line);
    if (meaning.kind === 'requirement' || !meaning.aborts) return;
    this.begin('rollback', line);
    this.close();
  }
}

export interface SplitText {
  readonly statements: readonly StatementSource[];
  /** Numbers of the lines with words that may matter and are not simulated. */
  readonly unclearLines: readonly number[];
}

/** Splits a pasted text into statements, in source order. */
export function splitStatements(pasted: string): SplitText {
  const collector = new StatementCollector();
  const lines = stripDecorations(pasted);
  let isConsole = false;
  /** Whether a statement without a prompt is open, in a text that has prompts. */
  let isUnprompted = false;
  for (const { number, text, prefix, isPrompt, values } of lines) {
    isConsole ||= isPrompt;
    // Server logs and statements without a prompt may be mixed into a console transcript.
    if (isConsole && !isPrompt && prefix === null && values === null) {
      isUnprompted =
        STATEMENT.test(text) || CTE.test(text) || (isUnprompted && collector.isContinuation(text));
      if (!isUnprompted) {
        if (REMARK.test(text) && !CONSOLE_OUTPUT.test(text)) collector.unclearLines.push(number);
        collector.addOutput(text);
        continue;
      }
    } else isUnprompted = false;
    if (prefix !== null) {
      collector.close();
      // jOOQ writes a statement once more, with its values.
      if (/with bind values/i.test(prefix)) collector.dropLast();
    }
    let sql = '';
    const flush = () => {
      if (sql.trim()) collector.addText(sql, number);
      sql = '';
    };
    for (const [part] of text.matchAll(TOKEN)) {
      if (COMMENT.test(part)) {
        flush();
        collector.addComment(part, number);
      } else if (part === ';') {
        // Unknown text that ends in a semicolon counts as a statement, so that the error can name
        // it.
        const isUnknown = /^\s*[a-z]\w*\s+\w/i.test(sql) && collector.isOutput(sql);
        if (isUnknown) collector.begin(sql, number);
        else flush();
        sql = '';
        collector.close();
      } else sql += part;
    }
    flush();
    if (values) collector.bindValues(values);
  }
  collector.close();
  collector.dropCondition();
  const { statements, unclearLines } = collector;
  return { statements, unclearLines };
}
