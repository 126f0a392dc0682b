import type { Canvas } from '#drawing/sketch/canvas.ts';
import type { Drawing } from '#drawing/sketch/shapes.ts';
import type { DelayFacts, delayEngine } from '../../engine/lemmas/delay.ts';
import {
  type delayProofEngine,
  PROOF_STEPS,
  type ProofStep,
} from '../../engine/lemmas/delay-proof.ts';
import { formatValency } from '../valency-style.ts';
import { drawAssumedRegion } from './assumed-region.ts';
import { describeProcess, drawComputedRegion, type RegionProgress } from './computed-region.ts';
import { drawFirstCase, drawSecondCase } from './two-cases.ts';

export type DelayEngine = typeof delayEngine | typeof delayProofEngine;

/** One frame of Lemma 3: its picture, and what the picture states for screen readers. */
interface DelayView {
  draw(canvas: Canvas): Drawing;
  readonly source: string;
  readonly statements: readonly string[];
}

function showComputed(facts: DelayFacts, progress: RegionProgress): DelayView {
  const { region, eventName, protocolTitle, p, afterCrash } = facts;
  const getPath = (node: number): readonly string[] => {
    const edge = region.edges.find(({ to }) => to === node);
    return edge ? [...getPath(edge.from), edge.name] : ['C'];
  };
  const results = region.nodes.slice(0, progress.nodes).map(({ result }, i) => {
    const outcome = i < progress.results ? `gives a ${formatValency(result)} result` : 'is enabled';
    return `At ${getPath(i).join(', then ')}, e ${outcome}`;
  });
  const isBlocked = progress.isConcluded && afterCrash === 'blocked';
  return {
    draw: (canvas) => drawComputedRegion(canvas, facts, progress),
    source: `computed: ${protocolTitle}`,
    statements: [
      `e is ${eventName}`,
      ...facts.processes.map((process, i) => `p${i} in C: ${describeProcess(process)}`),
      ...results,
      ...(isBlocked ? [`Without p${p}, no schedule from C decides`] : []),
    ],
  };
}

const showSchematic = (draw: DelayView['draw'], ...statements: readonly string[]): DelayView => ({
  draw,
  source: 'schematic',
  statements,
});

const FLIP = [
  'e′ leads from C₀ to C₁',
  'e leads from C₀ to the 0-valent D₀',
  'e leads from C₁ to the 1-valent D₁',
];
const SECOND_CASE = [
  'σ has no step of p, and leads from C₀ to A, which has a decision',
  'σ leads from D₀ to the 0-valent E₀, and from D₁ to the 1-valent E₁',
  'From A, e leads to E₀, and e′ followed by e leads to E₁',
];

function showProofStep(step: ProofStep, example: DelayFacts, exception: DelayFacts): DelayView {
  const all = Number.POSITIVE_INFINITY;
  switch (step) {
    case 'start':
    case 'at-once':
      return showComputed(example, {
        nodes: 1,
        results: step === 'start' ? 0 : 1,
        isConcluded: false,
      });
    case 'held-back':
      return showComputed(example, { nodes: all, results: 1, isConcluded: false });
    case 'claim':
    case 'exception':
      return showComputed(step === 'claim' ? example : exception, {
        nodes: all,
        results: all,
        isConcluded: true,
      });
    case 'assumption':
      return showSchematic(
        (canvas) => drawAssumedRegion(canvas, step),
        'Every result of e is univalent',
      );
    case 'both-values':
      return showSchematic(
        (canvas) => drawAssumedRegion(canvas, step),
        'On a run that decides 0, the result of e is 0-valent',
        'On a run that decides 1, the result of e is 1-valent',
      );
    case 'flip':
      return showSchematic((canvas) => drawAssumedRegion(canvas, step), ...FLIP);
    case 'case-1':
      return showSchematic((canvas) => drawFirstCase(canvas, false), ...FLIP);
    case 'case-1-refuted':
      return showSchematic(
        (canvas) => drawFirstCase(canvas, true),
        ...FLIP,
        'e′ leads from D₀ to D₁',
      );
    default: {
      const stage = PROOF_STEPS.indexOf(step) - PROOF_STEPS.indexOf('case-2');
      return showSchematic(
        (canvas) => drawSecondCase(canvas, stage),
        ...FLIP,
        ...SECOND_CASE.slice(0, stage + 1),
      );
    }
  }
}

export function getDelayView({
  facts,
  step,
  captions,
}: ReturnType<DelayEngine['init']>): DelayView {
  if ('example' in facts) return showProofStep(PROOF_STEPS[step]!, facts.example, facts.exception);
  const all = facts.region.nodes.length;
  return showComputed(
    facts,
    step === captions.length - 1
      ? { nodes: all, results: all, isConcluded: true }
      : { nodes: Math.floor(step / 2) + 1, results: Math.ceil(step / 2), isConcluded: false },
  );
}
