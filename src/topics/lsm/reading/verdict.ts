import type { Answer } from '../../../reading/reading.ts';

/** What the lines of one store come to. */
export interface Verdict extends Pick<Answer, 'summary' | 'advice' | 'facts' | 'missing'> {
  /** At most seven words. */
  readonly heading: string;
  /** Numbers of the lines that hold the fault; none where nothing is wrong. */
  readonly causeLines: readonly number[];
  /** Whether it says that nothing is wrong, which a line that was not understood could refute. */
  readonly isCalm: boolean;
}

/** A healthy store, or one that is not judged, has no line at fault. */
export const NO_LINES: readonly number[] = [];

/** Entries whose value is known. */
export const definedOnly = (
  facts: Readonly<Record<string, unknown>>,
): Readonly<Record<string, unknown>> =>
  Object.fromEntries(
    Object.entries(facts).filter(([, value]) => value !== undefined && value !== null),
  );

export const rounded = (value: number, digits: number): number =>
  Math.round(value * 10 ** digits) / 10 ** digits;
