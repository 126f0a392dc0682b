/** What a real database did with one of `CASES`. */
export interface RecordedCase {
  /** Tokens as in the engine's traces. `1!error` is an error that concurrency has not caused. */
  readonly trace: readonly string[];
  /** Message of each such error. */
  readonly errors: readonly string[];
  /** Final rows by table, sorted: `x,50|y,50`. */
  readonly rows: Readonly<Record<string, string>>;
}

/** Results by system ID. */
export type Recording = Readonly<
  Record<
    string,
    { readonly version: string; readonly cases: Readonly<Record<string, RecordedCase>> }
  >
>;

export const RECORDING = new URL('recordings/cases.json.gz', import.meta.url);
