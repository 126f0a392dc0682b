<script lang="ts">
import type { ComponentProps } from 'svelte';
import DataCell from './DataCell.svelte';
import { describePicture } from './description.svelte.ts';
import { toPercent } from './percent.ts';

/** Directed graph whose nodes are `DataCell`s at given positions. */
interface Props {
  /** Title for screen readers; `null` if the stage describes this part itself. */
  title: string | null;
  nodes: readonly Node[];
  links: readonly {
    /** Names of two nodes. In the same row, `from` must be left of `to`. */
    readonly from: string;
    readonly to: string;
    /** `followed` is thick and blue, and `broken` is dashed and red. Default: `plain`. */
    readonly tone?: (typeof TONES)[number];
    /** Text above a link within a row. */
    readonly label?: string;
  }[];
}
type Node = ComponentProps<typeof DataCell> & { readonly height: number };
const { title, nodes, links }: Props = $props();
const id = $props.id();

const TONES = ['plain', 'followed', 'broken'] as const;
/** Shift of a link's ends towards each other, as a share of a node's width, so that tips do not meet. */
const SPREAD = 0.2;

function getEnds(from: Node, to: Node) {
  if (from.y === to.y) {
    const y = from.y + from.height / 2;
    return { x1: from.left + from.width, y1: y, x2: to.left, y2: y };
  }
  const [start, end] = [from.left + from.width / 2, to.left + to.width / 2];
  const shift = Math.abs(end - start) < 0.01 ? 0 : Math.sign(end - start) * SPREAD;
  return {
    x1: start + shift * from.width,
    y1: from.y + (from.y < to.y ? from.height : 0),
    x2: end - shift * to.width,
    y2: from.y < to.y ? to.y - 2 : to.y + to.height + 2,
  };
}
const getNode = (name: string): Node => nodes.find((node) => node.name === name)!;

const getLabel = ({ heading, text = '' }: Node): string =>
  heading ? `${heading}, ${text}` : `${text}`;
describePicture((mark) => {
  if (title === null) return {};
  const rows = nodes.map((node) => {
    const arrows = links
      .filter(({ from }) => from === node.name)
      .map(({ to, label, tone = 'plain' }) => {
        const target = `${label ? `${label}: ` : ''}${getLabel(getNode(to))}`;
        return tone === 'plain' ? target : mark(target, tone === 'broken' ? 'danger' : 'accent');
      });
    return [mark(getLabel(node), node.tone), arrows.join('; ') || 'none'];
  });
  return { [title]: [['Node', 'Arrows to'], ...rows] };
});
</script>

{#each TONES as tone (tone)}
  <marker
    id="{id}-{tone}"
    class="link-{tone}"
    markerUnits="userSpaceOnUse"
    markerWidth="12"
    markerHeight="12"
    refX="10"
    refY="6"
    orient="auto"
  >
    <path d="M1 1 12 6 1 11z" />
  </marker>
{/each}
{#each links as { from, to, tone = 'plain', label } (`${from} ${to}`)}
  {const { x1, y1, x2, y2 } = $derived(getEnds(getNode(from), getNode(to)))}
  <line
    class="link-{tone}"
    x1={toPercent(x1)}
    x2={toPercent(x2)}
    {y1}
    {y2}
    marker-end="url(#{id}-{tone})"
  />
  {#if label}
    <text class="small" x={toPercent((x1 + x2) / 2)} y={y1 - 10} text-anchor="middle">{label}</text>
  {/if}
{/each}
{#each nodes as node (node.name)}<DataCell {...node} />{/each}

<style>
line {
  stroke: var(--link-colour);
  stroke-width: 1.5;
}
path {
  fill: var(--link-colour);
}
.link-plain {
  --link-colour: var(--edge);
}
.link-followed {
  --link-colour: var(--accent);
  stroke-width: 3;
}
.link-broken {
  --link-colour: var(--danger);
  stroke-width: 2;
  stroke-dasharray: 4 4;
}
</style>
