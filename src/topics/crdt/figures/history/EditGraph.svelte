<script lang="ts">
import Letter from '#drawing/Letter.svelte';
import SharedElement from '#drawing/SharedElement.svelte';
import type { GraphView } from './merging-view.ts';
import TextBlock from './TextBlock.svelte';

/** Event graph: the base text, a lane of concurrent edits per author, and their merge. */
interface Props {
  /** Prefix of the shared-element IDs. */
  name: string;
  graph: GraphView;
  /** Whether the graph runs left to right, for narrow screens. */
  isHorizontal?: boolean;
  height: number;
}
const { name, graph, isHorizontal = false, height }: Props = $props();

/** Point with x in percent of the width, and y in CSS pixels. */
type Point = readonly [x: number, y: number];
const maxEdits = $derived(Math.max(1, ...graph.lanes.map(({ edits }) => edits.length)));
const middle = $derived(height / 2);
const start = $derived<Point>(isHorizontal ? [2, middle] : [50, 60]);
const fork = $derived<Point>(isHorizontal ? [28, middle] : [50, 92]);
const mergePoint = $derived<Point>(isHorizontal ? [96, middle] : [50, height - 18]);
/** Distance between two edits of a lane. */
const step = $derived(
  isHorizontal ? (maxEdits === 1 ? 28 : 40) / maxEdits : Math.min(56, (height - 180) / maxEdits),
);
const getEditPoint = (lane: number, edit: number): Point =>
  isHorizontal
    ? [46 + (edit + 0.5) * step, middle + (lane ? 15 : -15)]
    : [lane ? 76 : 24, 130 + (edit + 0.3) * step];
const tileHeight = $derived(isHorizontal ? (maxEdits === 1 ? 24 : 16) : Math.min(28, step * 0.82));
const getCurve = ([x, y]: Point, [toX, toY]: Point) =>
  isHorizontal
    ? `C${(x + toX) / 2} ${y} ${(x + toX) / 2} ${toY} ${toX} ${toY}`
    : `C${x} ${(y + toY) / 2} ${toX} ${(y + toY) / 2} ${toX} ${toY}`;
const edges = $derived(
  graph.lanes.flatMap(({ edits }, lane) => {
    if (edits.length === 0) return [];
    const [first, last] = [getEditPoint(lane, 0), getEditPoint(lane, edits.length - 1)];
    const end = graph.walkerPosition === 'merge' ? getCurve(last, mergePoint) : '';
    return [{ lane, d: `M${fork.join(' ')}${getCurve(fork, first)}L${last.join(' ')}${end}` }];
  }),
);
const marker = $derived.by((): Point => {
  if (graph.walkerPosition !== 'local') return graph.walkerPosition === 'fork' ? fork : mergePoint;
  const localCount = graph.lanes[0]!.edits.length;
  if (localCount === 0) return fork;
  const [x, y] = getEditPoint(0, localCount - 1);
  return isHorizontal
    ? [x + (maxEdits === 1 ? 16 : step / 2 + 3), y]
    : [x, y + tileHeight / 2 + (maxEdits < 3 ? 36 : 16)];
});
</script>

<svg width="100%" {height} viewBox="0 0 100 {height}" preserveAspectRatio="none">
  {#each edges as { lane, d } (lane)}<path class="connector" {d} />{/each}
  <path class="connector" d="M{start.join(' ')}L{fork.join(' ')}" />
</svg>
<svg x="{isHorizontal ? 0 : 50}%" y={start[1]} overflow="visible">
  <TextBlock name="{name} base" text={graph.baseText} isLeftAligned={isHorizontal} />
</svg>
{#if !isHorizontal}<text class="small" x="50%" dx="14" y={fork[1] + 1}>fork</text>{/if}
{#each graph.lanes as { name: authorName, edits }, lane (lane)}
  <SharedElement
    name="{name} {lane}"
    x="{isHorizontal ? 39 : lane ? 91 : 9}%"
    y={isHorizontal ? getEditPoint(lane, 0)[1] + (lane ? 14 : -4) : 106}
  >
    <text class="lane-label by-{lane}">{authorName}</text>
  </SharedElement>
  {#each edits as { key, text, at }, i (key)}
    {const [x, y] = $derived(getEditPoint(lane, i))}
    <SharedElement name="{name} edit {key}" x="{x}%" {y}>
      <Letter text={isHorizontal && maxEdits > 1 ? '' : text} author={lane} height={tileHeight} />
      {#if !isHorizontal && maxEdits < 3}<text class="small mono" x="12" y={tileHeight / 2 + 18}>
          at {at}
        </text>{/if}
    </SharedElement>
  {/each}
{/each}
<SharedElement name="{name} marker" x="{marker[0]}%" y={marker[1]}>
  <circle class="marker" r="9" />
  {#if !isHorizontal && marker !== fork}<text class="small" x="14" y="5">Eg-walker</text>{/if}
</SharedElement>

<style>
.connector {
  fill: none;
  stroke: var(--edge);
  stroke-width: 2;
  vector-effect: non-scaling-stroke;
}
.lane-label {
  text-anchor: middle;
  font-weight: 700;
  fill: var(--a-ink);
}
.by-1 {
  fill: var(--b-ink);
}
.marker {
  fill: var(--active);
  stroke: var(--active-line);
  stroke-width: 2;
}
</style>
