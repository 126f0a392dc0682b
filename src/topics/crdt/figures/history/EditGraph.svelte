<script lang="ts">
import Letter from '../../../../drawing/Letter.svelte';
import SharedElement from '../../../../drawing/SharedElement.svelte';
import type { GraphView } from './merging-view.ts';
import Piece from './Piece.svelte';

/** The graph of edits: what both had, what each wrote apart, and where that meets. */
interface Props {
  /** Tells its things from those of another picture of it. */
  name: string;
  graph: GraphView;
  /** Laid on its side, in one line, where there is little room. */
  line?: boolean;
  height: number;
}
const { name, graph, line = false, height }: Props = $props();

/** A share of the width, and CSS pixels. */
type Point = readonly [x: number, y: number];
const most = $derived(Math.max(1, ...graph.lanes.map(({ edits }) => edits.length)));
const middle = $derived(height / 2);
const start = $derived<Point>(line ? [2, middle] : [50, 56]);
const fork = $derived<Point>(line ? [28, middle] : [50, 86]);
const met = $derived<Point>(line ? [96, middle] : [50, height - 14]);
/** The room between two edits, and the first one’s place. */
const step = $derived(line ? (most === 1 ? 28 : 40) / most : Math.min(56, (height - 180) / most));
const placeOf = (lane: number, edit: number): Point =>
  line
    ? [46 + (edit + 0.5) * step, middle + (lane ? 15 : -15)]
    : [lane ? 76 : 24, 130 + (edit + 0.3) * step];
const tile = $derived(line ? (most === 1 ? 24 : 16) : Math.min(28, step * 0.82));
const bend = ([x, y]: Point, [toX, toY]: Point) =>
  line
    ? `C${(x + toX) / 2} ${y} ${(x + toX) / 2} ${toY} ${toX} ${toY}`
    : `C${x} ${(y + toY) / 2} ${toX} ${(y + toY) / 2} ${toX} ${toY}`;
const wires = $derived(
  graph.lanes.flatMap(({ edits }, lane) => {
    if (edits.length === 0) return [];
    const [first, last] = [placeOf(lane, 0), placeOf(lane, edits.length - 1)];
    const end = graph.stands === 'met' ? bend(last, met) : '';
    return [{ lane, d: `M${fork.join(' ')}${bend(fork, first)}L${last.join(' ')}${end}` }];
  }),
);
const marker = $derived.by((): Point => {
  if (graph.stands !== 'here') return graph.stands === 'fork' ? fork : met;
  const own = graph.lanes[0]!.edits.length;
  if (own === 0) return fork;
  const [x, y] = placeOf(0, own - 1);
  return line ? [x + (most === 1 ? 16 : step / 2 + 3), y] : [x, y + tile / 2 + 36];
});
</script>

<svg width="100%" {height} viewBox="0 0 100 {height}" preserveAspectRatio="none">
  {#each wires as { lane, d } (lane)}<path class="way" {d} />{/each}
  <path class="way" d="M{start.join(' ')}L{fork.join(' ')}" />
</svg>
<svg x="{line ? 0 : 50}%" y={start[1]} overflow="visible">
  <Piece name="{name} base" text={graph.base} left={line} />
</svg>
{#each graph.lanes as { name: who, edits }, lane (lane)}
  <SharedElement name="{name} {lane}" x="{line ? 39 : lane ? 91 : 9}%" y={line ? placeOf(lane, 0)[1] + (lane ? 14 : -4) : 106}><text class="who by-{lane}">{who}</text></SharedElement>
  {#each edits as { key, text, at }, i (key)}
    {@const [x, y] = placeOf(lane, i)}
    <SharedElement name="{name} edit {key}" x="{x}%" {y}>
      <Letter text={line && most > 1 ? '' : text} author={lane} height={tile} />
      {#if !line && most < 3}<text class="small mono" x="15" y={tile / 2 + 18}>at {at}</text>{/if}
    </SharedElement>
  {/each}
{/each}
<SharedElement name="{name} marker" x="{marker[0]}%" y={marker[1]}>
  <circle class="marker" r="9" />
  {#if !line}<text class="small" x="14" y="5">eg-walker</text>{/if}
</SharedElement>

<style>
  .way {
    fill: none;
    stroke: var(--edge);
    stroke-width: 2;
    vector-effect: non-scaling-stroke;
  }
  .who {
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
