<script lang="ts">
import Letter from '#drawing/Letter.svelte';
import SharedElement from '#drawing/SharedElement.svelte';
import type { LineView } from './consoles-view.ts';
import EnterKey from './EnterKey.svelte';
import { type ConsoleBox, getMarkerPath, type Layout } from './layout.ts';

/** Card with one transaction's name, status and lines. */
interface Props {
  layout: Layout;
  box: ConsoleBox;
  txn: number;
  name: string;
  status: string;
  lines: readonly LineView[];
  /** Whether the Enter key is drawn beside the next line. */
  canSend?: boolean;
  /** Shift towards the rows while blocked, in percent of the stage width. */
  offsetX?: number;
}
const { layout, box, txn, name, status, lines, canSend = false, offsetX = 0 }: Props = $props();
const isNarrow = $derived(layout === 'narrow');
const { headerHeight, lineHeight } = $derived(box);
const nextLineIndex = $derived(canSend ? lines.findIndex(({ phase }) => phase === 'next') : -1);
const size = $derived(isNarrow ? 22 : Math.min(34, headerHeight - 22));

/** Wraps a long line after its guard; the narrow layout shortens the guard instead. */
function wrapLine(text: string): readonly string[] {
  if (text.length < 20) return [text];
  if (!isNarrow) return text.replace(': ', ':\n').split('\n');
  const short = text.replace(/^if .*?:( set)?/, 'if so:');
  return [short.length < 20 ? short : short.replace('if so: ', '')];
}
</script>

<SharedElement name="{layout} console {txn}" x="{box.x + offsetX}%" y={box.y}>
  <svg width="{box.width}%" height={box.height} overflow="hidden" class="console by-{txn}">
    <rect class="card" x="0.5" y="0.5" width="calc(100% - 1px)" height={box.height - 1} rx="4" />
    <g transform="translate({name.length > 1 ? 12 + size : 8 + size * 0.7} {headerHeight / 2})">
      <Letter text={name} author={txn} height={size} />
    </g>
    <text class="small" x="96%" y={headerHeight / 2 + 5} text-anchor="end">{status}</text>
    {#each lines as { text, result, phase }, i (i)}
      {@const y = headerHeight + i * lineHeight}
      {@const [firstRow, secondRow = ''] = wrapLine(text)}
      {@const hasSecondRow = !isNarrow && `${secondRow}${result}` !== ''}
      {#if phase === 'now' || phase === 'waits' || phase === 'refused'}<rect
          class="lit {phase}"
          x="1"
          width="calc(100% - 2px)"
          {y}
          height={lineHeight}
        />
      {:else if !isNarrow}<line class="rule" x1="4%" x2="96%" y1={y} y2={y} />{/if}
      <path
        class="mark {phase}"
        d={getMarkerPath(txn, isNarrow ? 3.6 : 4.5)}
        transform="translate({isNarrow ? 13 : 22} {y + lineHeight / 2 - (hasSecondRow ? 9 : 0)})"
      />
      <text
        class="typed {phase}"
        class:tight={isNarrow}
        x={isNarrow ? 23 : 38}
        y={y + lineHeight / 2 + (hasSecondRow ? -4 : 4.5)}
      >
        {firstRow}
      </text>
      {#if hasSecondRow}<text
          class="{secondRow ? 'typed' : 'answer'} {phase}"
          x="38"
          y={y + lineHeight / 2 + 15}
        >
          {secondRow}{secondRow && result ? ': ' : ''}{result}
        </text>
      {:else if text.length + result.length < (isNarrow ? 16 : 20)}<text
          class="answer tight {phase}"
          x="96%"
          y={y + lineHeight / 2 + 4.5}
          text-anchor="end"
        >
          {result}
        </text>{/if}
      {#if i === nextLineIndex}
        <svg x="96%" y={y + lineHeight / 2} overflow="visible" class="key"><EnterKey /></svg>
      {/if}
    {/each}
  </svg>
</SharedElement>

<style>
.card {
  fill: var(--card);
  stroke: var(--edge);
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
.mark {
  fill: var(--own);
}
.mark.next {
  fill: none;
  stroke: var(--own);
  stroke-width: 1.5;
}
.lit {
  fill: var(--active);
}
.lit.refused {
  fill: none;
  stroke: var(--danger);
  stroke-width: 2;
}
.typed {
  font: 600 14px var(--mono);
}
.answer {
  font: 700 14px var(--sans);
}
.tight {
  font-size: 12px;
  letter-spacing: -0.4px;
}
.typed.next {
  fill: var(--soft);
}
:is(.typed, .answer):is(.now, .waits) {
  fill: var(--on-active);
}
.mark:is(.now, .waits) {
  fill: var(--on-active);
}
@container (max-width: 329px) {
  .key {
    display: none;
  }
}
.answer.refused {
  fill: var(--danger-ink);
}
</style>
