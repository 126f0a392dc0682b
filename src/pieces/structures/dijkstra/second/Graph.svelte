<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import NodeLink from '#drawing/NodeLink.svelte';
import { toPercent } from '#drawing/percent.ts';
import { EDGES, formatNumber, getEnds, NODES } from './graph.ts';
import type { Visit } from './search.ts';

/** Nodes with their values, and edges with their weights. */
const { visit, weights }: { visit: Visit; weights: readonly number[] } = $props();

const [WIDTH, HEIGHT] = [0.16, 40];
const PLACES = {
  S: [0, 102],
  A: [0.42, 24],
  B: [0.42, 102],
  C: [0.42, 180],
  T: [0.84, 102],
} as const;
/** Position of each weight, beside its edge. */
const LABELS = {
  SA: [0.27, 72],
  SB: [0.29, 116],
  SC: [0.27, 181],
  AT: [0.73, 72],
  BA: [0.5, 94],
  BT: [0.71, 116],
  CB: [0.5, 168],
  CT: [0.73, 181],
} as const;

const nodes = $derived(
  NODES.map((name) => {
    const [[left, y], best] = [PLACES[name], visit.best[name]];
    const tone =
      name === visit.node
        ? 'active'
        : visit.settled.includes(name)
          ? 'done'
          : best
            ? 'data'
            : 'plain';
    return {
      name,
      left,
      y,
      width: WIDTH,
      height: HEIGHT,
      tone,
      heading: name,
      text: best ? formatNumber(best.value) : '?',
    } as const;
  }),
);
const links = $derived(
  EDGES.map((edge, i) => {
    const [from, to] = getEnds(edge);
    const isLate = visit.offers.some((offer) => offer.edge === i && offer.result === 'late');
    return {
      from,
      to,
      tone: isLate ? 'broken' : visit.best[to]?.path.endsWith(edge) ? 'followed' : 'plain',
    } as const;
  }),
);

describePicture((mark) => ({
  Nodes: [
    ['Node', 'Best value so far', 'Edges and their weights'],
    ...nodes.map(({ name, text, tone }) => [
      name,
      mark(text === '?' ? '' : text, tone),
      links
        .flatMap(({ from, to }, i) => (from === name ? [`to ${to}: ${weights[i]}`] : []))
        .join(', ') || 'none',
    ]),
  ],
}));
</script>

<NodeLink title={null} {nodes} {links} />
{#each EDGES as edge, i (edge)}
  {const [x, y] = $derived(LABELS[edge])}
  {const isBeside = $derived(x === 0.5)}
  <text x={toPercent(x)} dx={isBeside ? 8 : 0} {y} text-anchor={isBeside ? 'start' : 'middle'}>
    {weights[i]}
  </text>
{/each}
