<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import type { Search } from './readers.ts';
import { findPath, getHeight, type Tree } from './tree.ts';

/** Tree with one column for each key, so that a rotation moves nodes only vertically. */
interface Props {
  tree: Tree;
  keys: readonly number[];
  getX: (key: number) => number;
  hasColours: boolean;
  changed: readonly number[];
  reader: Search['inTree'] | undefined;
}
const { tree, keys, getX, hasColours, changed, reader }: Props = $props();

const [TOP, HEIGHT] = [38, 128];
const rowHeight = $derived(HEIGHT / (getHeight(tree) - 1));
const toY = (depth: number) => TOP + Math.min(HEIGHT, depth * rowHeight);
const getY = (key: number) => toY(findPath(tree, key).length - 1);
/** Places at which the reader saw its nodes. A rotation may have moved them since. */
const visited = $derived(
  reader?.path.map(({ key, depth }) => ({ key, x: toPercent(getX(key)), y: toY(depth) })) ?? [],
);
const nodes = $derived(keys.map((key) => findPath(tree, key).reverse()));
const getEnds = (from: number, to: number) => ({
  x1: toPercent(getX(from)),
  y1: getY(from),
  x2: toPercent(getX(to)),
  y2: getY(to),
});

describePicture(() => ({
  'Reader’s path in the tree': visited.map(({ key }) => key).join(', '),
  Tree: [
    ['Key', 'Parent'],
    ...nodes.map(([node, parent]) => [
      `${node!.key}${hasColours ? (node!.isRed ? ', red' : ', black') : ''}`,
      parent?.key ?? 'none: the root',
    ]),
  ],
}));
</script>

{#each nodes as [node, parent] (node!.key)}
  {#if parent}<line {...getEnds(parent.key, node!.key)} />{/if}
{/each}
{#each visited.slice(1) as { x, y }, i (i)}
  <line class="path" x1={visited[i]!.x} y1={visited[i]!.y} x2={x} y2={y} />
{/each}
{#each visited as { key, x, y }, i (i)}
  {#if y !== getY(key)}
    <line class="path moved" x1={x} y1={y} x2={x} y2={getY(key)} />
    <circle class="former" cx={x} cy={y} r="12" />
    <text class="small" {x} y={y + 4.5} text-anchor="middle">{key}</text>
  {/if}
{/each}
{#each nodes as [node] (node!.key)}
  {const { key, isRed } = $derived(node!)}
  {const [x, y] = $derived([toPercent(getX(key)), getY(key)])}
  <g
    data-shared-id="node {key}"
    class={{ red: isRed, black: hasColours && !isRed, changed: changed.includes(key) }}
  >
    {#if key === visited.at(-1)?.key}<circle class="reader" cx={x} cy={y} r="18" />{/if}
    <circle class="node" cx={x} cy={y} r="14" />
    <text {x} y={y + 4.5}>{key}</text>
  </g>
{/each}

<style>
line {
  stroke: var(--edge);
  stroke-width: 1.5;
}
.path,
.reader {
  fill: none;
  stroke: var(--accent);
  stroke-width: 3;
}
.moved {
  stroke-dasharray: 3 3;
}
.former {
  fill: var(--card);
  stroke: var(--edge);
  stroke-width: 1.5;
  stroke-dasharray: 3 2;
}
.node {
  fill: var(--node-fill, var(--calm));
  stroke: var(--edge);
}
g text {
  fill: var(--node-ink, var(--on-calm));
  font-size: var(--stage-small);
  font-weight: 700;
  text-anchor: middle;
}
.changed {
  --node-fill: var(--active);
  --node-ink: var(--on-active);
}
.red {
  --node-fill: var(--red);
  --node-ink: var(--on-value);
}
.black {
  --node-fill: var(--on-value);
  --node-ink: white;
}
.changed:is(.red, .black) .node {
  stroke: var(--active);
  stroke-width: 4;
}
@container (max-width: 559px) {
  .node,
  .former {
    r: 10px;
  }
  .reader {
    r: 14px;
  }
}
</style>
