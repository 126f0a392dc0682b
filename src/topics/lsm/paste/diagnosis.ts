import type { Answer } from '#paste/reading.ts';

/** Conclusion drawn from the lines of one store. */
export interface Diagnosis
  extends Pick<Answer, 'summary' | 'isSevere' | 'advice' | 'facts' | 'missing'> {
  /** At most seven words. */
  readonly heading: string;
  /** Numbers of the lines that hold the fault; none where nothing is wrong. */
  readonly causeLines: readonly number[];
  /** Whether the lines report no fault. */
  readonly isClear: boolean;
  /** Whether it only says that the text is of another system. */
  readonly isRefusal?: true;
  /** Whether the lines only describe the tree, so that they could not have shown a stall. */
  readonly isDescriptive?: boolean | undefined;
  /** Whether the lines end with the opening of the store, before any flush or compaction. */
  readonly isOpeningOnly?: boolean | undefined;
}

export const NO_CAUSE_LINES: readonly number[] = [];

export const omitNullish = (
  facts: Readonly<Record<string, unknown>>,
): Readonly<Record<string, unknown>> =>
  Object.fromEntries(
    Object.entries(facts).filter(([, value]) => value !== undefined && value !== null),
  );

export const roundTo = (value: number, digits: number): number =>
  Math.round(value * 10 ** digits) / 10 ** digits;
