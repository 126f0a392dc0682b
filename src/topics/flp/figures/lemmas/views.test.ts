import { least } from 'd3-array';
import { expect, test } from 'vitest';
import { computeFrames, createMainRun } from '#core/timeline.ts';
import type { Point } from '#drawing/sketch/boxes.ts';
import { createSketch } from '#drawing/sketch/canvas.ts';
import type { Shape } from '#drawing/sketch/shapes.ts';
import type { TextBlock } from '#drawing/sketch/text.ts';
import { PROOF_STEPS, type ProofStep } from '../../engine/lemmas/delay-proof.ts';
import { lemmaScenarios } from '../../scenarios/lemmas.ts';
import type { Layout } from '../point.ts';
import { getDelayView } from './delay-view.ts';
import { getLemmaTable } from './tables.ts';

function listStates(id: string) {
  const scenario = lemmaScenarios.find((each) => each.id === id)!;
  return computeFrames(scenario, createMainRun(scenario)).map(({ state }) => state);
}

function getShapes(step: ProofStep, layout: Layout = 'wide') {
  const state = listStates('lemma-3-proof')[PROOF_STEPS.indexOf(step)];
  return createSketch(getDelayView(state).draw, layout, 330).shapes;
}

/** Lists the arrows between named configurations, such as “C₀ e D₀”. */
function listArrows(shapes: readonly Shape[]) {
  const nodes = shapes
    .filter((shape) => shape.kind === 'symbol')
    .filter(({ id }) => id !== 'after D₀');
  const findName = ([x, y]: Point) =>
    least(nodes, ({ at }) => Math.hypot(at[0] - x, at[1] - y))!.id;
  return shapes
    .flatMap((shape, i) =>
      shape.kind === 'arrow'
        ? `${findName(shape.start)} ${(shapes[i + 1] as TextBlock).text} ${findName(shape.end)}`
        : [],
    )
    .toSorted();
}

const FLIP = ['C₀ e D₀', 'C₀ e′ C₁', 'C₁ e D₁'];

test.each(['wide', 'narrow'] as const)(
  'the %s cases have the arrows of the paper’s Figures 2 and 3',
  (layout) => {
    expect(listArrows(getShapes('case-1-refuted', layout))).toEqual(
      [...FLIP, 'D₀ e′ D₁'].toSorted(),
    );
    const sigma = ['C₀ σ A', 'D₀ σ E₀', 'D₁ σ E₁'];
    const fromA = ['A e E₀', 'A e′ after A', 'after A e E₁'];
    expect(listArrows(getShapes('case-2-refuted', layout))).toEqual(
      [...FLIP, ...sigma, ...fromA].toSorted(),
    );
  },
);

test('only the example and the exception of Lemma 3 are marked as computed', () => {
  const hasTag = (step: ProofStep, tag: string) =>
    getShapes(step).some((shape) => shape.kind === 'label' && String(shape.text).startsWith(tag));
  const computed = ['start', 'at-once', 'held-back', 'claim', 'exception'];
  expect(PROOF_STEPS.filter((step) => hasTag(step, 'Computed'))).toEqual(computed);
  expect(PROOF_STEPS.filter((step) => !hasTag(step, 'Schematic'))).toEqual(computed);
});

test.each([
  ['commuting-steps', true],
  ['steps-of-one-process', false],
])('the rows of both orders in %s are equal: %s', (id, isEqual) => {
  const { rows } = getLemmaTable(listStates(id).at(-1));
  const [first, second] = [rows[3]!, rows[5]!].map((cells) => cells.slice(1).join());
  expect(first === second).toBe(isEqual);
});

test.each(['indistinguishable-runs', 'input-chain'])(
  'in %s, 001 gets one decision from each crash before it is called bivalent',
  (id) => {
    const rows = listStates(id)
      .filter(({ isGeneral }) => !isGeneral)
      .map((state) => getLemmaTable(state).rows[2]!.join(' | '));
    expect(rows[0]).toBe('001 | – | – | – | –');
    expect(rows).toContain('001 | – | decide 0 | – | –');
    expect(rows.at(-1)).toBe('001 | bivalent | decide 0 | decide 1 | –');
  },
);
