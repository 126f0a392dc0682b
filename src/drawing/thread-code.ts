/** Thread in a `ThreadCode`. Horizontal values are fractions of the picture. */
export interface Thread {
  readonly name: string;
  /** Task or status below the name, of at most 16 characters in half of a picture. */
  readonly role: string;
  readonly left: number;
  readonly width: number;
  /** Top of the header, which is 38 px high. */
  readonly y: number;
  readonly code: readonly string[];
  /** Index of the line that runs next; `null` if there is no single such line. */
  readonly next: number | null;
  readonly isBlocked?: boolean;
}

/** Step of a schedule that ran a line of a thread. */
export interface ExecutedLine {
  readonly thread: number;
  readonly line: number;
  readonly result: string;
  readonly isWrong?: boolean;
  /** Whether an earlier step began this line, as in a call that takes several steps. */
  readonly isContinued?: boolean;
  /** Threads whose earlier results this step makes outdated, so that they are no longer shown. */
  readonly clearedThreads?: readonly number[];
}

/** Latest run of a line, with the numbers of its first and last step. */
interface LineRun extends ExecutedLine {
  readonly first: number;
  readonly last: number;
}

/** Returns the latest run of each line. A jump back, as in a loop, clears the lines below it. */
export function traceThread(
  steps: readonly (ExecutedLine | null)[],
  thread: number,
): readonly (LineRun | undefined)[] {
  const lines: LineRun[] = [];
  for (const [index, step] of steps.entries()) {
    if (step?.clearedThreads?.includes(thread)) lines.length = 0;
    if (step?.thread !== thread) continue;
    const first = (step.isContinued && lines[step.line]?.first) || index + 1;
    lines.length = step.line;
    lines.push({ ...step, first, last: index + 1 });
  }
  return lines;
}

/** Smallest line height at which a phone has room for a step number and result below the code. */
export const TWO_ROWS_PX = 32;
