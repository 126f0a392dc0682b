<script lang="ts">
import SharedElement from '#drawing/SharedElement.svelte';
import Arrows from './Arrows.svelte';
import { layOutArrows } from './arrows-layout.ts';
import type { ArrowView } from './arrows-view.ts';
import { getTxnColour, type Layout, LINE_HEIGHT, layOutSessions } from './layout.ts';
import type { SessionView } from './sessions-view.ts';
import TxnChip from './TxnChip.svelte';

/** The sessions' statements, with their order of execution and their results. */
interface Props {
  sessions: readonly SessionView[];
  /** `null` leaves no room for arrows. */
  arrows: readonly ArrowView[] | null;
  layout: Layout;
  /** Prefix of the shared IDs, if the picture has the layout twice. */
  name?: string;
}
const { sessions, arrows, layout, name = layout }: Props = $props();
const boxes = $derived(layOutSessions(sessions, layout, arrows !== null));
const isWide = $derived(layout === 'wide');
const getBaseline = (line: number) => (isWide ? 16.5 : 13.5) + line * LINE_HEIGHT[layout];
</script>

{#each boxes.cards as { x, y, width, height }, i (i)}
  <rect class="card" x="{x}%" {y} width="{width}%" {height} rx="4" />
{/each}
{#each sessions as { title, status, statements }, txn (txn)}
  {const header = $derived(boxes.headers[txn]!)}
  <g data-name="session-{txn}" style:--own={getTxnColour(txn)}>
    <SharedElement name="{name} session {txn}" x="{header.x}%" y={header.y}>
      <rect class="header" width="{header.width}%" height={header.height} rx="4" />
      {#if isWide}
        <text class="title" x="10" y="22">
          {title}<tspan class="status" dx="10">{status}</tspan>
        </text>
      {:else}
        <text class="title" x="6" y="18">{title}</text>
        <text class="title status" x="6" y="35">{status}</text>
      {/if}
    </SharedElement>
    {#each statements as { lines, position, result, phase, isCurrent }, index (index)}
      {const { x, y, width, height } = $derived(boxes.statements[txn]![index]!)}
      <SharedElement name="{name} statement {txn} {index}" x="{x}%" {y}>
        <g class={phase}>
          <rect class={['band', { current: isCurrent }]} width="{width}%" {height} />
          {#if !isWide}
            <g transform="translate(3 1)"><TxnChip {txn} isHollow={position === null} /></g>
          {:else if position !== null}
            <circle cx="15" cy="12" r="9.5" />
            <text class="position" x="15" y="16.5">{position}</text>
          {:else if phase === 'next'}
            <path d="M11 6.5l9 5.5l-9 5.5z" />
          {/if}
          {#each lines as line, i (i)}
            <text class={['sql', { comment: line.startsWith('--') }]} x="32" y={getBaseline(i)}>
              {line}
            </text>
          {/each}
          <text class="result" x="{width}%" dx="-7" y={getBaseline(lines.length - 1)}>
            {result}
          </text>
        </g>
      </SharedElement>
    {/each}
  </g>
{/each}
{#if arrows}<Arrows {...layOutArrows(arrows, boxes.statements, layout)} {layout} {name} />{/if}

<style>
.card {
  fill: var(--card);
}
.header,
path {
  fill: var(--own);
}
.title {
  fill: var(--card);
  font-size: 15px;
  font-weight: 700;
}
.status {
  font-size: 13px;
  font-weight: 400;
}
.band {
  fill: transparent;
}
.current {
  fill: var(--active-wash);
}
circle {
  fill: var(--card);
  stroke: var(--own);
  stroke-width: 1.5;
}
.position {
  font-size: 13px;
  font-weight: 700;
  text-anchor: middle;
}
.sql {
  font: 13.5px var(--mono);
  letter-spacing: -0.5px;
}
.comment,
.later .sql {
  fill: var(--soft);
}
.result {
  font-size: 13.5px;
  font-weight: 700;
  text-anchor: end;
}
.failed .result {
  fill: var(--danger-ink);
}
@container (min-width: 900px) {
  .sql,
  .result {
    font-size: 15px;
  }
}
:global([data-min-font]) .sql {
  letter-spacing: -0.07em;
}
@container (max-width: 729px) {
  .sql {
    font-size: 12px;
    letter-spacing: -0.7px;
  }
  .title {
    font-size: 13px;
  }
  .status,
  .result {
    font-size: 12px;
  }
}
/* At these widths a line of `LINE_CHARS` fits only in a proportional font. */
@container (width < 348px) or (560px <= width < 630px) {
  .sql {
    font-family: var(--sans);
    letter-spacing: 0;
  }
}
@container (max-width: 319px) {
  .sql {
    letter-spacing: -0.4px;
  }
}
</style>
