import { formatInteger } from '../../../lab/format.ts';
import type { Analysis } from '../engine/analysis.ts';
import { commitPlaces, type Place, type Spread } from './commit-places.ts';
import { type GraphEdge, type GraphNode, type GraphView, graphView } from './graph-view.ts';
import { type LadderShape, ladderView } from './ladder-view.ts';
import type { FlpFrame } from './scheduler-view.ts';

/**
 * Configurations as marks, time running to the right. Steps that commute make parallelograms.
 * `x` is a share of the picture's width, `y` CSS pixels from its top.
 */
export interface Marks {
  readonly nodes: readonly (GraphNode & Place)[];
  readonly edges: readonly GraphEdge[];
  readonly title: string;
  /** The configuration that is shown, and the events that lead on from it, each beside its end. */
  readonly events: readonly (Place & { readonly name: string })[];
}

export const HEIGHT = 330;
/** Share of the width that is kept free at each end. */
const MARGIN = 0.05;
/** CSS pixels above the highest mark, and below the lowest. */
const EDGE = 16;
/** Vectors down, of which as much room is made as there is, and in steps to the right. */
const SPREAD: Spread = { unit: 11, layer: 1, aborted: -176, committed: 44 };
/** Above the ladder stand the processes. */
const LADDER = { top: 122, pitch: 38, gap: 50, layer: 1, left: 2, right: 3, before: 4, after: 3 };

/** The whole of a small graph, else what is next to the run. */
export function marksOf(
  frame: FlpFrame,
  frames: readonly FlpFrame[],
  analysis: Analysis | null,
  found: number,
): Marks {
  const inputs = frame.state.inputs.join(' ');
  if (!analysis) {
    const sofar = found > 0 ? `${formatInteger(found)} so far` : 'step meanwhile';
    return { nodes: [], edges: [], events: [], title: `All that can come of ${inputs}: ${sofar}` };
  }
  const count = formatInteger(analysis.graph.keys.length);
  const { name, processes } = frame.state.config.protocol;
  if (name.startsWith('two-phase-commit') && processes <= 3) {
    const places = commitPlaces(analysis.graph, SPREAD);
    const view = graphView(frame, frames, analysis, places);
    const across = places.map(({ x }) => x);
    const [least, most] = [Math.min(...across), Math.max(...across)];
    const fit = (HEIGHT - 2 * EDGE) / (most - least);
    const last = Math.max(...places.map(({ y }) => y));
    return {
      ...turned(view, last, EDGE - least * fit, fit),
      title: `All ${count} configurations from ${inputs}`,
    };
  }
  const shape: LadderShape = LADDER;
  const view = ladderView(frame, frames, analysis, shape);
  const top = LADDER.top + LADDER.left * LADDER.pitch;
  return {
    ...turned(view, LADDER.before + LADDER.after + 1, top),
    title: `Next to the run, of ${count} configurations from ${inputs}`,
  };
}

/** Views have time running down; here it runs to the right, and their left is up. */
function turned({ nodes, edges, exits }: GraphView, last: number, top: number, fit = 1) {
  const place = ({ x, y }: Place): Place => ({
    x: MARGIN + (y / Math.max(1, last)) * (1 - 2 * MARGIN),
    y: x * fit + top,
  });
  const here = nodes.find(({ current }) => current);
  return {
    nodes: nodes.map((node) => ({ ...node, ...place(node) })),
    edges: edges.map((edge) => ({ ...edge, from: place(edge.from), to: place(edge.to) })),
    events: here ? exits.map((exit) => ({ name: exit.name, ...place(exit) })) : [],
  };
}
