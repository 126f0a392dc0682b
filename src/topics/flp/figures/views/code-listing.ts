import type { FlpState, RunEvent } from '../../engine/run/types.ts';

/** One step of a process, with the protocol's data before and after it. */
export interface ListedStep<Data> extends Extract<RunEvent, { kind: 'step' }> {
  readonly old: Data;
  readonly now: Data;
  /** Value that the step has decided; `null` if none. */
  readonly decision: number | null;
  /** State of the run after the step. */
  readonly state: FlpState;
  /** Tests whether the step has sent a message that starts with a text. */
  hasSent(prefix: string): boolean;
}

/** Returns `false` if a line has not run in a step, and otherwise `true` or the value to show. */
type LineReader<Data> = (step: ListedStep<Data>) => string | boolean;

/** A heading of pseudocode with its lines. A line that starts with a space is indented. */
export interface Block<Data> {
  readonly title: string;
  runs(step: ListedStep<Data>): boolean;
  readonly lines: Readonly<Record<string, LineReader<Data>>>;
}

export type CodeListing<Data> = readonly Block<Data>[];

export const always = (): boolean => true;

/** Creates the block that declares a protocol's variables. Its lines never run. */
export const declareState = (...variables: readonly string[]): Block<unknown> => ({
  title: 'State of each process',
  runs: () => false,
  lines: Object.fromEntries(
    [
      'input, 0 or 1; decision, set only once',
      ...variables,
      'nothing on disk: a crash is permanent',
    ].map((text) => [text, () => false]),
  ),
});

/** Reads a line that decides a value. */
export const decides = ({ decision }: ListedStep<unknown>): string | false =>
  decision !== null && `decides ${decision}`;
