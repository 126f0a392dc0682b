import { getAuthorInitial } from '../engine/session/captions.ts';
import { findElement, getReplica } from '../engine/session/references.ts';
import { describeStep } from '../engine/session/step-captions.ts';
import type { SessionState } from '../engine/session/types.ts';

export interface StepLine {
  readonly heading: string;
  readonly description: string;
  readonly status: 'done' | 'now' | 'to come';
}

const HEADINGS = {
  'left-origin': 'Find the left origin',
  'right-origin': 'Find the right origin',
  'choose-side': 'Choose a side',
  attach: 'Attach',
  compare: 'Compare',
  settle: 'Settle',
  traverse: 'Traverse',
} as const;

/** Lists the steps of the current merge in the first algorithm; empty if there is none. */
export function listStepLines(state: SessionState): readonly StepLine[] {
  const { merging } = state;
  if (!merging) return [];
  const part = merging.algorithmMerges[0]!;
  const { algorithm } = state.networks[0]!;
  const { doc } = getReplica(state, 0, merging.to);
  const insert = findElement(doc, merging.id)!;
  const formatId = (id: Parameters<typeof getAuthorInitial>[1]) => getAuthorInitial(state, id);
  let compared = 0;
  return part.beats.map((index, beat): StepLine => {
    const step = part.steps[index]!;
    if (step.kind === 'compare') compared += 1;
    const heading =
      step.kind === 'compare' ? `Compare with sibling ${compared}` : HEADINGS[step.kind];
    const description = describeStep({ algorithm, insert, doc, step, formatId });
    const status = beat < merging.beat ? 'done' : beat === merging.beat ? 'now' : 'to come';
    return { heading, description, status };
  });
}
