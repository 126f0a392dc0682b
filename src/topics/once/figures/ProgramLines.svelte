<script lang="ts">
import SharedElement from '#drawing/SharedElement.svelte';
import { getLabel, getMainEffect, type Subject } from '../engine/board-state.ts';
import { getBaseLine, isIdempotent, LINE_KINDS } from '../engine/program.ts';
import { type Layout, splitInTwo } from './layout.ts';

/** Lines of a program in their transaction's frame. An idempotent line carries a key. */
interface Props {
  subject: Subject;
  layout: Layout;
  /** Number of lines from the first that are highlighted as done. */
  doneCount?: number;
  selected?: number | null;
  /** Whether an edit waits for a press on a line. */
  isAwaited?: boolean;
}
const { subject, layout, doneCount = 0, selected = null, isAwaited = false }: Props = $props();
const { program } = $derived(subject);
const hasTransaction = $derived(program.includes('begin'));
/** Number of lines up to which a horizontal layout has room for unbroken texts. */
const MAX_UNBROKEN_LINES = 3;
</script>

{#if hasTransaction}
  {@const { x, y, width, height } = layout.getFrame(
    program.indexOf('begin'),
    program.indexOf('commit'),
  )}
  <rect class="frame" data-shared-id="{layout.id} transaction" {x} {y} {width} {height} rx="8" />
{/if}
{#each program as line, i (getBaseLine(line))}
  {@const { x, y, width, height, centreX, centreY } = layout.getLine(i)}
  {@const id = `${layout.id} ${getBaseLine(line)}`}
  {@const label = getLabel(subject, line)}
  {@const [first, second] =
    layout.id === 'across' && program.length > MAX_UNBROKEN_LINES ? splitInTwo(label) : [label, '']}
  <rect
    class="line"
    class:bracket={line === 'begin' || line === 'commit'}
    class:outside={hasTransaction &&
      !LINE_KINDS[line].usesDatabase &&
      LINE_KINDS[line].effect === getMainEffect(program)}
    class:done={i < doneCount}
    class:awaited={isAwaited && i !== selected}
    class:selected={i === selected}
    data-shared-id={id}
    {x}
    {y}
    {width}
    {height}
    rx="5"
  />
  <SharedElement name="{id} text" x={centreX} y={centreY}>
    <text class={layout.id} class:long={label.length > 16} dy={second ? '-0.2em' : '0.35em'}>
      {first}{#if second}<tspan x="0" dy="1.1em">{` ${second}`}</tspan>{/if}
    </text>
  </SharedElement>
  {#if isIdempotent(line)}
    <SharedElement name="{id} key" {x} {y}>
      <g transform="translate(3 1)">
        <circle class="badge" r="10" /><path
          class="key"
          d="M-1 0a3 3 0 1 0-6 0a3 3 0 1 0 6 0H7V4M3.5 0V3"
        />
      </g>
    </SharedElement>
  {/if}
{/each}

<style>
.frame {
  fill: none;
  stroke: var(--ink);
  stroke-width: 2;
}
.line {
  fill: var(--card);
  stroke: var(--edge);
  stroke-width: 1.2;
}
.bracket {
  fill: var(--well);
}
.outside,
.done {
  fill: var(--active-wash);
  stroke: var(--active-line);
}
.awaited {
  stroke: var(--accent);
  stroke-width: 3;
  stroke-dasharray: 7 4;
}
.selected {
  fill: var(--accent-wash);
  stroke: var(--accent);
  stroke-width: 3;
}
text {
  font-weight: 700;
  text-anchor: middle;
}
.badge {
  fill: var(--tile);
}
.key {
  fill: none;
  stroke: var(--eye);
  stroke-width: 1.8;
}
.down {
  font-size: 14px;
}
.down.long {
  font-size: 12px;
}
</style>
