import { pairs } from 'd3-array';
import { capitalize } from '#core/format.ts';
import { type Analysis, getValency } from '../../engine/analysis.ts';
import { getStoppedProcess, getValencyWithout } from '../../engine/run/analysis-queries.ts';
import { formatEvent, getProtocolText } from '../../engine/run/captions.ts';
import { findNode } from '../../engine/run/graph-position.ts';
import type { FlpFrame } from '../../engine/run/types.ts';
import { listEventOptions } from '../events/event-options.ts';
import { formatValency } from '../valency-style.ts';
import {
  explainValency,
  type GraphEdge,
  type GraphNode,
  type GraphNote,
  type GraphView,
  type Region,
} from './graph-view.ts';
import { LabelPlacer } from './label-placer.ts';
import { layOutRegions, type RegionLayout } from './region-layout.ts';

/** Area in square pixels that the label of an enabled event may cover. */
const MAX_OVERLAP = { wide: 150, narrow: 60 } as const;

/** Draws every configuration. `run` has the frames since the inputs were set, up to the current. */
export function createWholeGraph(run: readonly FlpFrame[], analysis: Analysis): GraphView {
  const { state } = run.at(-1)!;
  const layout = layOutRegions(analysis);
  const crashed = getStoppedProcess(state);
  const nodes = layout.positions.map(
    (position, node): GraphNode => ({
      id: String(node),
      ...position,
      valency: getValencyWithout(analysis, node, crashed),
    }),
  );
  const path = run.map((frame) => ({ frame, node: nodes[findNode(analysis, frame.state)]! }));
  const taken = pairs(path).filter(([a, b]) => a.node !== b.node);
  const current = path.at(-1)!.node;
  const { outcomes, formatMessage } = getProtocolText(state.config.protocol);
  const regions = layout.regions.map((region) => createRegion(region, nodes, outcomes));
  const wide = new LabelPlacer('wide', nodes, current, regions);
  const narrow = new LabelPlacer('narrow', nodes, current, regions);

  const next = listEventOptions(state, analysis).flatMap((option) => {
    const { id, name, tag, next, valency, action } = option;
    const to = next && nodes[findNode(analysis, next)];
    if (!to || to === current) return [];
    const shortName = action.message === null ? tag : formatMessage(action.message);
    const positions = {
      wide: wide.place(name, current, to, MAX_OVERLAP.wide),
      narrow:
        valency === current.valency
          ? null
          : narrow.place(shortName, current, to, MAX_OVERLAP.narrow),
    };
    return [{ id, name, shortName, to, valency, action, ...positions }];
  });
  const createNote = (id: string, text: string, from: GraphNode, to: GraphNode): GraphNote[] => {
    const position = wide.place(text, from, to, 0, 14);
    return position ? [{ id, text, ...position }] : [];
  };
  const notes = [
    ...createNote('initial', 'initial', nodes[0]!, nodes[0]!),
    ...taken.flatMap(([a, { frame, node }]) =>
      frame.action?.type === 'step'
        ? createNote(`step ${frame.index}`, formatEvent(state, frame.action), a.node, node)
        : [],
    ),
  ];
  const edges = layout.edges.map(({ from, to, p }): GraphEdge => {
    const isChoice = getValency(analysis, from) !== getValency(analysis, to);
    const kind = p === crashed ? 'gone' : isChoice ? 'choice' : 'plain';
    return { from: nodes[from]!, to: nodes[to]!, kind };
  });
  const runEdges = taken.map(([a, b]): GraphEdge => ({ from: a.node, to: b.node, kind: 'run' }));
  const title = `All ${nodes.length} configurations`;
  return { title, regions, nodes, edges: [...edges, ...runEdges], current, next, notes };
}

/** Names a region after the valency that its nodes have now, which a crash may have changed. */
function createRegion(
  { valency: original, nodes: members, outer }: RegionLayout['regions'][number],
  nodes: readonly GraphNode[],
  outcomes: readonly string[] | undefined,
): Region {
  const [x, y, right, bottom] = outer;
  const [valency, ...others] = new Set(members.map((node) => nodes[node]!.valency));
  const isUniform = others.length === 0;
  return {
    id: original,
    x,
    y,
    width: right - x,
    height: bottom - y,
    valency: isUniform ? valency! : null,
    title: capitalize(isUniform ? formatValency(valency!) : `was ${formatValency(original)}`),
    note: isUniform ? explainValency(valency!, outcomes) : 'before the crash',
  };
}
