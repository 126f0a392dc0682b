import {
  createElement,
  type Doc,
  type ElementList,
  getOrigins,
  type Id,
  type Insert,
  type InsertStep,
  type IntegrationResult,
  type Placement,
  toElementList,
} from '../algorithm.ts';

/** Chooses a position for a list algorithm, which needs the origins only. */
export function placeBetweenOrigins(doc: Doc, after: Id | null): Placement {
  const { leftOrigin, rightOrigin } = getOrigins(doc, after);
  return {
    position: { leftOrigin, rightOrigin, parent: leftOrigin, side: 'right' },
    steps: [
      { kind: 'left-origin', id: leftOrigin },
      { kind: 'right-origin', id: rightOrigin },
    ],
  };
}

/** Index at which an insertion belongs, with the comparisons that found it. */
export interface ScanResult {
  readonly index: number;
  readonly steps: readonly InsertStep[];
}

export type Scan = (list: ElementList, insert: Insert) => ScanResult;

/** Inserts an element at the index that `scan` finds. */
export function integrateByScan(doc: Doc, insert: Insert, scan: Scan): IntegrationResult {
  const { index, steps: compared } = scan(toElementList(doc), insert);
  return {
    doc: doc.toSpliced(index, 0, createElement(insert)),
    steps: [...compared, { kind: 'settle', index }],
  };
}
