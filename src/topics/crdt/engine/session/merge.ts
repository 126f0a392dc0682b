import type { Algorithm, Doc, Insert, InsertStep, ListElement } from '../algorithm.ts';
import { createElement, getElementIndex, isSameId, toKey } from '../algorithm.ts';
import type { AlgorithmMerge, Detail } from './types.ts';

/** Records how one algorithm integrates an insertion. Only local ones have `placementSteps`. */
export function createAlgorithmMerge(
  algorithm: Algorithm,
  before: Doc,
  insert: Insert,
  detail: Detail,
  placementSteps: readonly InsertStep[] = [],
): AlgorithmMerge {
  const originSteps: readonly InsertStep[] =
    placementSteps.length > 0
      ? placementSteps
      : [
          { kind: 'left-origin', id: insert.leftOrigin },
          { kind: 'right-origin', id: insert.rightOrigin },
        ];
  const steps = [...originSteps, ...algorithm.integrate(before, insert).steps];
  return { before, steps, beats: selectBeats(steps, detail) };
}

/** Returns the indexes of the steps that get a frame. By the last one the element is placed. */
function selectBeats(steps: readonly InsertStep[], detail: Detail): readonly number[] {
  if (detail === 'steps') return [...steps.keys()];
  const settle = steps.findIndex(({ kind }) => kind === 'settle');
  if (detail === 'letters') return [settle];
  const compared = [...steps.keys()].filter((i) => steps[i]!.kind === 'compare');
  const last = steps[compared.at(-1) ?? -1];
  // An outcome of `before` already places the element, so `settle` gets no frame.
  return last?.kind === 'compare' && last.outcome === 'before' ? compared : [...compared, settle];
}

/** Returns the step displayed at a beat; the last one while other algorithms are still merging. */
export function getStepAtBeat({ steps, beats }: AlgorithmMerge, beat: number): InsertStep {
  return steps[beats[Math.min(beat, beats.length - 1)]!]!;
}

/** Whether the new element has its final position at this beat. */
export const isSettled = ({ beats, steps }: AlgorithmMerge, beat: number): boolean =>
  beat >= beats.length - 1 ||
  ['settle', 'traverse'].includes(steps[beats[Math.min(beat, beats.length - 1)]!]!.kind);

/**
 * Returns the document with the new element before the one that it is compared with at this beat;
 * `null` if the step is not a comparison.
 */
export function getProvisionalDoc(merge: AlgorithmMerge, insert: Insert, beat: number): Doc | null {
  const step = getStepAtBeat(merge, beat);
  if (step.kind !== 'compare') return null;
  const { before } = merge;
  const at = findSubtreeStart(before, before[getElementIndex(before, step.with)]!);
  return before.toSpliced(at, 0, createElement(insert));
}

/** Returns the list index of the leftmost element of a subtree. */
function findSubtreeStart(doc: Doc, element: ListElement): number {
  let first = element;
  for (;;) {
    const left = doc.find(({ parent, side }) => side === 'left' && isSameId(parent, first.id));
    if (!left) return doc.findIndex(({ id }) => toKey(id) === toKey(first.id));
    first = left;
  }
}
