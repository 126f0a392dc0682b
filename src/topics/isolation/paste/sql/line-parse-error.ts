import { ParseError } from '../../engine/language/parse.ts';

/** Parse error at a 1-based source line. `location` has the line number and an excerpt. */
export class LineParseError extends ParseError {
  readonly line: number;
  readonly location: string;
  readonly reason: string;

  constructor(line: number, sql: string, reason: string) {
    const excerpt = sql.replace(/\s+/g, ' ').trim().slice(0, 60);
    const location = `line ${line}, “${excerpt}”`;
    super(`L${location.slice(1)}: ${reason}`);
    this.line = line;
    this.location = location;
    this.reason = reason;
  }
}

/** Runs `parse`, and adds the line to any `ParseError` that has none. */
export function withLineContext<Result>(line: number, sql: string, parse: () => Result): Result {
  try {
    return parse();
  } catch (error) {
    if (!(error instanceof ParseError) || error instanceof LineParseError) throw error;
    throw new LineParseError(line, sql, error.message);
  }
}
