import type { AlgorithmLine, StepReading } from './source.ts';

export const isStruckOut = (
  { rule, alsoStruckBy = [] }: AlgorithmLine,
  isOff: (rule: string) => boolean,
): boolean => (rule !== undefined && isOff(rule)) || alsoStruckBy.some(isOff);

/**
 * Builder of a `StepReading`, for a source's `read`. A line that ran is yellow, a passed check is
 * pale yellow with “goes on”, and a struck line that would have acted is red.
 */
export class StepNotes<Id extends string> implements StepReading {
  readonly ran: Id[] = [];
  readonly passed: Id[] = [];
  readonly values: Record<string, string> = {};
  readonly #lines: readonly AlgorithmLine[];
  readonly #isOff: (rule: string) => boolean;

  constructor(lines: readonly (AlgorithmLine & { id: Id })[], isOff: (rule: string) => boolean) {
    this.#lines = lines;
    this.#isOff = isOff;
  }

  isStruck(id: Id): boolean {
    return isStruckOut(this.#lines.find((line) => line.id === id)!, this.#isOff);
  }

  /** Writes beside a heading, a struck line, or a line that did not run in this step. */
  note(id: Id, value: string | null): void {
    if (value) this.values[id] = value;
  }

  run(id: Id, value: string | null = null): void {
    if (!this.ran.includes(id)) this.ran.push(id);
    this.note(id, value);
  }

  /** Marks a check as passed, unless it is struck out. */
  pass(id: Id, value: string | null = null): void {
    if (this.isStruck(id)) return;
    this.run(id, value);
    this.passed.push(id);
  }

  /** Marks a line as run. If it is struck out, notes instead what it would have done, if anything. */
  runOrMiss(id: Id, value: string | null, missed: string | null): void {
    if (this.isStruck(id)) this.note(id, missed);
    else this.run(id, value);
  }
}

/** Formats a variable's change: “1 → 2”, or “stays 1”. */
export const formatChange = (before: string | number, after: string | number): string =>
  before === after ? `stays ${after}` : `${before} → ${after}`;
