<script lang="ts">
import SharedElement from '#drawing/SharedElement.svelte';
import Console from './Console.svelte';
import type { ConsolesView } from './consoles-view.ts';
import {
  getMarkerPath,
  type Layout,
  layOutConsoles,
  layOutVersions,
  NARROW_ARROWS,
  ROW_METRICS,
} from './layout.ts';

/** Diagram of the consoles, the row versions, and which version is visible to each transaction. */
interface Props {
  view: ConsolesView;
  layout: Layout;
  /** Top edge in CSS pixels, the unit of `height` too. */
  top?: number;
  height: number;
  /** Whether each transaction can send a line; `undefined` if the figure is not interactive. */
  canSend?: readonly boolean[] | undefined;
}
const { view, layout, top = 0, height, canSend }: Props = $props();
const wide = $derived(layout === 'wide');
const boxes = $derived(
  layOutConsoles(
    view.consoles.map(({ lines }) => lines.length),
    layout,
    top,
    height,
  ),
);
const sizes = $derived(ROW_METRICS[layout]);
const getRowEdgeX = (txn: number) => (txn % 2 === 0 ? sizes.x : sizes.x + sizes.width);

/** Truncates a row's text to the space beside its writer label. */
function truncateValue(value: string, writerLabel: string): string {
  const maxChars = wide ? 38 - 0.9 * writerLabel.length : 29 - 0.95 * writerLabel.length;
  return value.length > maxChars
    ? `${value.slice(0, Math.max(6, maxChars - 1)).trimEnd()}…`
    : value;
}

const versions = $derived(layOutVersions(view, boxes, layout));
/** Y coordinate of the first rw-conflict arrow. */
const arrowsTop = $derived(
  wide
    ? top + height - 30 * view.rwConflicts.length
    : Math.max(...versions.values()) + sizes.versionHeight + NARROW_ARROWS.gap,
);
/** Returns the y of the newest version of the row that the transaction waits for, if any. */
const getBlockingVersionY = (txn: number) =>
  versions.get(
    view.rows.find(({ key }) => key === view.consoles[txn]!.blockedOn)?.versions[0]?.id ?? -1,
  );
/** Returns the shift that moves a blocked console up to the rows. */
const getOffsetX = (txn: number) =>
  wide && getBlockingVersionY(txn) !== undefined
    ? getRowEdgeX(txn) - (txn % 2 === 0 ? boxes[txn]!.width : 0) - boxes[txn]!.x
    : 0;
/**
 * Returns the SVG path from a console to a row, with x in percent. In the narrow layout it leaves
 * at the bottom, or at the side if another console is below.
 */
function getLinkPath(txn: number, to: number): string {
  const { x, width: boxWidth, y, height: boxHeight } = boxes[txn]!;
  const [isLeft, middle, end] = [txn % 2 === 0, y + boxHeight / 2, getRowEdgeX(txn)];
  if (wide) {
    const side = isLeft ? x + boxWidth : x;
    const half = (side + end) / 2;
    return `M${side} ${middle}C${half} ${middle} ${half} ${to} ${end} ${to}`;
  }
  const isAbove = view.consoles.length > 2 && txn < 2;
  const margin = isAbove ? -2 : 5;
  const railX = isLeft ? margin : 100 - margin;
  return `M${isAbove ? railX + (isLeft ? 2 : -2) : railX} ${isAbove ? middle : y + boxHeight}H${railX}V${to}H${end}`;
}
/** Links to the drawn versions and, in the narrow layout, from blocked consoles to their rows. */
const links = $derived([
  ...view.links.flatMap(({ txn, key, version }) => {
    const y = versions.get(version);
    return y === undefined ? [] : [{ txn, key, y: y + sizes.versionHeight / 2, waits: false }];
  }),
  ...view.consoles.flatMap((_, txn) => {
    const y = wide ? undefined : getBlockingVersionY(txn);
    return y === undefined
      ? []
      : [{ txn, key: 'lock', y: y + sizes.versionHeight / 2, waits: true }];
  }),
]);
</script>

<svg
  width="100%"
  height={top + height}
  viewBox="0 0 100 {top + height}"
  preserveAspectRatio="none"
  overflow="visible"
>
  {#each links as { txn, key, y, waits } (`${txn} ${key}`)}
    <path
      class="thread by-{txn}"
      class:waits
      data-shared-id="{layout} thread {txn} {key}"
      d={getLinkPath(txn, y)}
    />
  {/each}
</svg>
{#each view.consoles as { name, status, snapshotSummary, lines }, txn (txn)}
  <Console
    {layout}
    box={boxes[txn]!}
    {txn}
    {name}
    status={status || (wide ? snapshotSummary : '')}
    {lines}
    canSend={canSend?.[txn] ?? false}
    offsetX={getOffsetX(txn)}
  />
{/each}
{#each view.rows as { key, title, versions: rowVersions } (key)}
  <SharedElement name="{layout} row {key}" x="{sizes.x}%" y={versions.get(rowVersions[0]!.id)! - 5}>
    <text class="label">{title}</text>
  </SharedElement>
  {#each rowVersions as { id, value, writerLabel, isNew } (id)}
    <SharedElement name="{layout} version {id}" x="{sizes.x}%" y={versions.get(id)!}>
      <svg width="{sizes.width}%" height={sizes.versionHeight} overflow="visible">
        <rect
          class="side"
          class:now={isNew}
          y="3"
          width="100%"
          height={sizes.versionHeight}
          rx="3"
        />
        <rect class="version" class:now={isNew} width="100%" height={sizes.versionHeight} rx="3" />
        <text class="value" class:now={isNew} x="12" y={sizes.versionHeight / 2 + 5}>
          {truncateValue(value, writerLabel)}
        </text>
        <text
          class="small"
          class:now={isNew}
          x="96%"
          y={sizes.versionHeight / 2 + 4}
          text-anchor="end"
        >
          {writerLabel}
        </text>
      </svg>
    </SharedElement>
  {/each}
{/each}
{#each links.filter(({ waits }) => !waits) as { txn, key, y } (`${txn} ${key}`)}
  <SharedElement name="{layout} end {txn} {key}" x="{getRowEdgeX(txn)}%" y={y + (txn > 1 ? 8 : 0)}>
    <path class="end by-{txn}" d={getMarkerPath(txn, 5)} />
  </SharedElement>
{/each}
{#each view.consoles as _, txn (txn)}
  {@const y = getBlockingVersionY(txn)}
  {#if y !== undefined}<svg x="{getRowEdgeX(txn)}%" {y} overflow="visible">
      <rect class="wall" x="-4" y="-3" width="8" height={sizes.versionHeight + 6} rx="2" />
    </svg>{/if}
{/each}
{#each view.rwConflicts as { reader, writer, caption, isChained }, i (`${reader} ${writer}`)}
  {@const right = reader % 2 === 0}
  <SharedElement
    name="{layout} arrow {reader} {writer}"
    x={wide ? '26%' : '2%'}
    y={arrowsTop + i * (wide ? 30 : NARROW_ARROWS.pitch)}
    from="{layout} console {reader}"
  >
    <svg width={wide ? '48%' : '96%'} overflow="visible" class="arrow" class:row={isChained}>
      <line x1="0%" x2="100%" />
      <svg x={right ? '100%' : '0%'} overflow="visible">
        <path class="head" d={right ? 'M0 0l-12 -7v14z' : 'M0 0l12 -7v14z'} />
      </svg>
      <svg x={right ? '0%' : '100%'} overflow="visible">
        <path class="end by-{reader}" d={getMarkerPath(reader, 5)} />
      </svg>
      <text x="50%" y="4.5" text-anchor="middle">{caption}</text>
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
