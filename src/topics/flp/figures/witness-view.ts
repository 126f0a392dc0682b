import type { Analysis } from '../engine/analysis.ts';
import { locateInGraph } from '../engine/exact-configuration.ts';
import {
  findDecisionPath,
  getStoppedProcess,
  getValencyWithout,
  listPathEvents,
} from '../engine/run/analysis-queries.ts';
import { formatEvent } from '../engine/run/captions.ts';
import type { FlpAction, FlpState } from '../engine/run/types.ts';
import type { Valency } from '../engine/valency.ts';

/** A shortest schedule that decides `value`. */
export interface WitnessPath {
  readonly value: 0 | 1;
  /** Formatted events; `null` if the decision is unreachable. */
  readonly names: readonly string[] | null;
  /** The events as actions; empty unless the path starts at the current frame. */
  readonly actions: readonly FlpAction[];
}

export interface WitnessView {
  readonly title: string;
  readonly paths: readonly WitnessPath[];
}

const QUESTIONS: Readonly<Record<Valency, string>> = {
  zero: 'Why only 0?',
  one: 'Why only 1?',
  bivalent: 'Why both?',
  conflicted: 'Both are decided',
  blocked: 'Why nothing?',
  open: 'Why nothing?',
};

/**
 * Explains the valency of the selected node, or else the current one; `null` if it is unexplored.
 */
export function createWitnessView(
  state: FlpState,
  analysis: Analysis,
  selectedNode: number | undefined,
): WitnessView | null {
  const { node: currentNode, rounds } = locateInGraph(analysis.graph, state);
  const node =
    selectedNode !== undefined && selectedNode < analysis.graph.keys.length
      ? selectedNode
      : currentNode;
  const stoppedProcess = getStoppedProcess(state);
  const valency = getValencyWithout(analysis, node, stoppedProcess);
  if (valency === null) return null;
  const question = QUESTIONS[valency];
  const suffix = node === currentNode ? '' : ` (configuration ${node})`;
  const paths = ([0, 1] as const).map((value): WitnessPath => {
    const edges = findDecisionPath(analysis, node, value === 0 ? 1 : 2, stoppedProcess);
    const events = edges ? listPathEvents(analysis, edges, rounds) : [];
    return {
      value,
      names: edges && events.map(({ p, message }) => formatEvent(state, p, message)),
      actions:
        node === currentNode
          ? events.map(
              ({ p, message, coins }): FlpAction => ({
                type: 'step',
                p,
                message,
                ...(coins && { coins }),
              }),
            )
          : [],
    };
  });
  return { title: `${question}${suffix}`, paths };
}

/** Joins as many names as fit into `maxLength` characters, and appends the number omitted. */
export function joinTruncated(names: readonly string[], maxLength: number): string {
  let text = '';
  for (const [i, name] of names.entries()) {
    const rest = names.length - i;
    if (i > 0 && text.length + name.length + (rest > 1 ? 8 : 0) > maxLength) {
      return `${text} and ${rest} more`;
    }
    text += i === 0 ? name : ` ${name}`;
  }
  return text;
}
