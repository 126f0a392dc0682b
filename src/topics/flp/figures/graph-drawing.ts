import { formatInteger } from '#core/format.ts';
import type { Analysis } from '../engine/analysis.ts';
import { type LayoutSpacing, layOutCommitGraph, type Point } from './commit-layout.ts';
import { createGraphView, type GraphEdge, type GraphNode, type GraphView } from './graph-view.ts';
import { createLadderView, type LadderShape } from './ladder-view.ts';
import type { FlpFrame } from './scheduler-view.ts';

/**
 * Configuration graph laid out with time running to the right. Commuting steps form parallelograms.
 * `x` is a fraction of the width, `y` is in CSS pixels from the top.
 */
export interface GraphDrawing {
  readonly nodes: readonly (GraphNode & Point)[];
  readonly edges: readonly GraphEdge[];
  readonly title: string;
  /** Labels of outgoing events, each at its target node. */
  readonly eventLabels: readonly (Point & { readonly name: string })[];
}

/** Height of the drawing, in CSS pixels. */
export const HEIGHT = 330;
/** Share of the width that is kept free at each end. */
const MARGIN_X = 0.05;
/** CSS pixels above the highest mark, and below the lowest. */
const PADDING_Y = 16;
/** Spacing before transposition: offsets are scaled to the height, and layers run to the right. */
const COMMIT_SPACING: LayoutSpacing = { unit: 11, layer: 1, abortOffset: -176, commitOffset: 44 };
/** `top` leaves room for the processes above the ladder. */
const LADDER = { top: 114, pitch: 38, gap: 50, layer: 1, left: 2, right: 3, before: 4, after: 3 };

/** Lays out the whole graph of a small two-phase commit, otherwise the neighbourhood of the run. */
export function createGraphDrawing(
  frame: FlpFrame,
  frames: readonly FlpFrame[],
  analysis: Analysis | null,
  exploredCount: number,
): GraphDrawing {
  const inputs = frame.state.inputs.join(' ');
  if (!analysis) {
    const progress =
      exploredCount > 0 ? `${formatInteger(exploredCount)} so far` : 'step meanwhile';
    return {
      nodes: [],
      edges: [],
      eventLabels: [],
      title: `All that can come of ${inputs}: ${progress}`,
    };
  }
  const count = formatInteger(analysis.graph.keys.length);
  const { name, processes } = frame.state.config.protocol;
  if (name.startsWith('two-phase-commit') && processes <= 3) {
    const positions = layOutCommitGraph(analysis.graph, COMMIT_SPACING);
    const view = createGraphView(frame, frames, analysis, positions);
    const xs = positions.map(({ x }) => x);
    const [minX, maxX] = [Math.min(...xs), Math.max(...xs)];
    const scale = (HEIGHT - 2 * PADDING_Y) / (maxX - minX);
    const lastLayer = Math.max(...positions.map(({ y }) => y));
    return {
      ...transpose(view, lastLayer, PADDING_Y - minX * scale, scale),
      title: `All ${count} configurations from ${inputs}`,
    };
  }
  const shape: LadderShape = LADDER;
  const view = createLadderView(frame, frames, analysis, shape);
  const top = LADDER.top + LADDER.left * LADDER.pitch;
  return {
    ...transpose(view, LADDER.before + LADDER.after + 1, top),
    title: `Next to the run, of ${count} configurations from ${inputs}`,
  };
}

/** Converts a view, whose time runs down, so that time runs to the right and left becomes up. */
function transpose(
  { nodes, edges, eventLabels }: GraphView,
  lastLayer: number,
  top: number,
  scale = 1,
) {
  const project = ({ x, y }: Point): Point => ({
    x: MARGIN_X + (y / Math.max(1, lastLayer)) * (1 - 2 * MARGIN_X),
    y: x * scale + top,
  });
  const currentNode = nodes.find(({ isCurrent }) => isCurrent);
  return {
    nodes: nodes.map((node) => ({ ...node, ...project(node) })),
    edges: edges.map((edge) => ({ ...edge, from: project(edge.from), to: project(edge.to) })),
    eventLabels: currentNode
      ? eventLabels.map((label) => ({ name: label.name, ...project(label) }))
      : [],
  };
}
