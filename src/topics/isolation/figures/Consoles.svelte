<script lang="ts">
import SharedElement from '../../../drawing/SharedElement.svelte';
import Console from './Console.svelte';
import type { ConsolesView } from './consoles-view.ts';
import { consolePlaces, markOf, ROWS, type Width } from './places.ts';

/** Consoles, the rows with all their versions, and who holds on to which. */
interface Props {
  view: ConsolesView;
  width: Width;
  /** CSS pixels: where it begins, and how high it is. */
  top?: number;
  height: number;
  /** Whether each console can send a line, where a reader may have it do so. */
  free?: readonly boolean[] | undefined;
}
const { view, width, top = 0, height, free }: Props = $props();
const wide = $derived(width === 'wide');
const places = $derived(
  consolePlaces(
    view.consoles.map(({ lines }) => lines.length),
    width,
    top,
    height,
  ),
);
const sizes = $derived(ROWS[width]);
const edge = (txn: number) => (txn % 2 === 0 ? sizes.x : sizes.x + sizes.width);

/** As much of a row as there is room for beside its writer, in characters. */
function fitting(value: string, by: string): string {
  const most = wide ? 38 - 0.9 * by.length : 29 - 0.95 * by.length;
  return value.length > most ? `${value.slice(0, Math.max(6, most - 1)).trimEnd()}…` : value;
}

/** Where each version lies: under its row’s name, the newest on top. */
const versions = $derived.by(() => {
  const found = new Map<number, number>();
  let y = wide ? top : Math.max(...places.map((place) => place.y + place.height)) + 6;
  for (const row of view.rows) {
    y += sizes.name;
    for (const { id } of row.versions) {
      found.set(id, y);
      y += sizes.high + 4;
    }
    y += 6;
  }
  return found;
});
/** The first of the arrows between those who read and those who changed it. */
const arrows = $derived(
  wide
    ? top + height - 30 * view.dependencies.length
    : Math.max(...versions.values()) + sizes.high + 15,
);
/** The newest version of the row that a console waits for. */
const barredBy = (txn: number) =>
  versions.get(
    view.rows.find(({ key }) => key === view.consoles[txn]!.behind)?.versions[0]?.id ?? -1,
  );
/** Over to the rows, as far as there is room. */
const leanOf = (txn: number) =>
  wide && barredBy(txn) !== undefined
    ? edge(txn) - (txn % 2 === 0 ? places[txn]!.width : 0) - places[txn]!.x
    : 0;
/**
 * From a console to a row, in shares across. On a phone it leaves below, or beside the consoles
 * where another one is below.
 */
function threadOf(txn: number, to: number): string {
  const { x, width: across, y, height: high } = places[txn]!;
  const [isLeft, middle, end] = [txn % 2 === 0, y + high / 2, edge(txn)];
  if (wide) {
    const side = isLeft ? x + across : x;
    const half = (side + end) / 2;
    return `M${side} ${middle}C${half} ${middle} ${half} ${to} ${end} ${to}`;
  }
  const isAbove = view.consoles.length > 2 && txn < 2;
  const away = isAbove ? -2 : 5;
  const out = isLeft ? away : 100 - away;
  return `M${isAbove ? out + (isLeft ? 2 : -2) : out} ${isAbove ? middle : y + high}H${out}V${to}H${end}`;
}
/** Threads to versions that are drawn, and on a phone from who waits to what is in the way. */
const threads = $derived([
  ...view.threads.flatMap(({ txn, key, version }) => {
    const y = versions.get(version);
    return y === undefined ? [] : [{ txn, key, y: y + sizes.high / 2, waits: false }];
  }),
  ...view.consoles.flatMap((_, txn) => {
    const y = wide ? undefined : barredBy(txn);
    return y === undefined ? [] : [{ txn, key: 'lock', y: y + sizes.high / 2, waits: true }];
  }),
]);
</script>

<svg width="100%" height={top + height} viewBox="0 0 100 {top + height}" preserveAspectRatio="none" overflow="visible">
  {#each threads as { txn, key, y, waits } (`${txn} ${key}`)}
    <path class="thread by-{txn}" class:waits data-shared-id="{width} thread {txn} {key}" d={threadOf(txn, y)} />
  {/each}
</svg>
{#each view.consoles as { name, status, sees, lines }, txn (txn)}
  <Console {width} place={places[txn]!} {txn} {name} status={status || (wide ? sees : '')} {lines} free={free?.[txn] ?? false} leans={leanOf(txn)} />
{/each}
{#each view.rows as { key, title, versions: own } (key)}
  <SharedElement name="{width} row {key}" x="{sizes.x}%" y={versions.get(own[0]!.id)! - 5}><text class="label">{title}</text></SharedElement>
  {#each own as { id, value, by, now } (id)}
    <SharedElement name="{width} version {id}" x="{sizes.x}%" y={versions.get(id)!}>
      <svg width="{sizes.width}%" height={sizes.high} overflow="visible">
        <rect class="side" class:now y="3" width="100%" height={sizes.high} rx="3" />
        <rect class="version" class:now width="100%" height={sizes.high} rx="3" />
        <text class="value" class:now x="12" y={sizes.high / 2 + 5}>{fitting(value, by)}</text>
        <text class="small" class:now x="96%" y={sizes.high / 2 + 4} text-anchor="end">{by}</text>
      </svg>
    </SharedElement>
  {/each}
{/each}
{#each threads.filter(({ waits }) => !waits) as { txn, key, y } (`${txn} ${key}`)}
  <SharedElement name="{width} end {txn} {key}" x="{edge(txn)}%" y={y + (txn > 1 ? 8 : 0)}><path class="end by-{txn}" d={markOf(txn, 5)} /></SharedElement>
{/each}
{#each view.consoles as _, txn (txn)}
  {@const y = barredBy(txn)}
  {#if y !== undefined}<svg x="{edge(txn)}%" {y} overflow="visible"><rect class="wall" x="-4" y="-3" width="8" height={sizes.high + 6} rx="2" /></svg>{/if}
{/each}
{#each view.dependencies as { reader, writer, says, inRow }, i (`${reader} ${writer}`)}
  {@const right = reader % 2 === 0}
  <SharedElement name="{width} arrow {reader} {writer}" x={wide ? '26%' : '2%'} y={arrows + i * (wide ? 30 : 19)} from="{width} console {reader}">
    <svg width={wide ? '48%' : '96%'} overflow="visible" class="arrow" class:row={inRow}>
      <line x1="0%" x2="100%" />
      <svg x={right ? '100%' : '0%'} overflow="visible"><path class="head" d={right ? 'M0 0l-12 -7v14z' : 'M0 0l12 -7v14z'} /></svg>
      <svg x={right ? '0%' : '100%'} overflow="visible"><path class="end by-{reader}" d={markOf(reader, 5)} /></svg>
      <text x="50%" y="4.5" text-anchor="middle">{says}</text>
    </svg>
  </SharedElement>
{/each}

<style>
  .arrow line {
    stroke: var(--edge);
    stroke-width: 2.5;
  }
  .arrow .head {
    fill: var(--edge);
  }
  .arrow.row line {
    stroke: var(--danger);
  }
  .arrow.row .head {
    fill: var(--danger);
  }
  .arrow text {
    font-size: 14px;
    font-weight: 650;
    paint-order: stroke;
    stroke: var(--board);
    stroke-width: 9px;
  }
  .version {
    fill: var(--card);
    stroke: var(--edge);
  }
  .side {
    fill: color-mix(in oklab, var(--edge), black 20%);
  }
  .version.now {
    fill: var(--active);
    stroke: var(--active-line);
  }
  .side.now {
    fill: var(--active-line);
  }
  .value.now,
  text.small.now {
    fill: var(--on-active);
  }
  .value {
    font: 700 15px var(--sans);
  }
  .thread {
    fill: none;
    stroke: var(--own);
    stroke-width: 2.5;
    vector-effect: non-scaling-stroke;
  }
  .waits {
    stroke-dasharray: 5 4;
  }
  .end {
    fill: var(--own);
  }
  .by-0 {
    --own: var(--a);
  }
  .by-1 {
    --own: var(--b);
  }
  .by-2 {
    --own: var(--c);
  }
  .by-3 {
    --own: var(--d);
  }
</style>
