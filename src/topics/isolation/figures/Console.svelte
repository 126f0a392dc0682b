<script lang="ts">
import Letter from '../../../drawing/Letter.svelte';
import SharedElement from '../../../drawing/SharedElement.svelte';
import type { LineView } from './consoles-view.ts';
import { markOf, type Place, type Width } from './places.ts';

/** Somebody's lines, which they send one by one, and how they stand. */
interface Props {
  width: Width;
  place: Place;
  txn: number;
  name: string;
  status: string;
  lines: readonly LineView[];
  /** Whether a press of Enter would send the next line. */
  free?: boolean;
  /** How far it leans over to the rows, in shares of the picture. */
  leans?: number;
}
const { width, place, txn, name, status, lines, free = false, leans = 0 }: Props = $props();
const small = $derived(width === 'narrow');
const { head, line } = $derived(place);
const upcoming = $derived(free ? lines.findIndex(({ as }) => as === 'next') : -1);
const size = $derived(small ? 22 : Math.min(34, head - 22));

/** A long condition is on a line of its own, and on a phone left out. */
function inLines(text: string): readonly string[] {
  if (text.length < 20) return [text];
  if (!small) return text.replace(': ', ':\n').split('\n');
  const short = text.replace(/^if .*?:( set)?/, 'if so:');
  return [short.length < 20 ? short : short.replace('if so: ', '')];
}
</script>

<SharedElement name="{width} console {txn}" x="{place.x + leans}%" y={place.y}>
  <svg width="{place.width}%" height={place.height} overflow="hidden" class="console by-{txn}">
    <rect class="card" x="0.5" y="0.5" width="calc(100% - 1px)" height={place.height - 1} rx="4" />
    <g transform="translate({name.length > 1 ? 12 + size : 8 + size * 0.7} {head / 2})"><Letter text={name} author={txn} height={size} /></g>
    <text class="small" x="96%" y={head / 2 + 5} text-anchor="end">{status}</text>
    {#each lines as { text, answer, as }, i (i)}
      {@const y = head + i * line}
      {@const [typed, more = ''] = inLines(text)}
      {@const low = !small && `${more}${answer}` !== ''}
      {#if as === 'now' || as === 'waits' || as === 'refused'}<rect class="lit {as}" x="1" width="calc(100% - 2px)" {y} height={line} />
      {:else if !small}<line class="rule" x1="4%" x2="96%" y1={y} y2={y} />{/if}
      <path class="mark {as}" d={markOf(txn, small ? 3.6 : 4.5)} transform="translate({small ? 13 : 22} {y + line / 2 - (low ? 9 : 0)})" />
      <text class="typed {as}" class:tight={small} x={small ? 23 : 38} y={y + line / 2 + (low ? -4 : 4.5)}>{typed}</text>
      {#if low}<text class="{more ? 'typed' : 'answer'} {as}" x="38" y={y + line / 2 + 15}>{more}{more && answer ? ': ' : ''}{answer}</text>
      {:else if text.length + answer.length < (small ? 16 : 20)}<text class="answer tight {as}" x="96%" y={y + line / 2 + 4.5} text-anchor="end">{answer}</text>{/if}
      {#if i === upcoming}
        <svg x="96%" y={y + line / 2} overflow="visible" class="detail key">
          <rect x="-21" y="-8" width="21" height="16" rx="3" />
          <path d="M-6 -4V1H-15M-12 -2L-15 1L-12 4" />
        </svg>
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
  .key {
    fill: var(--board);
    stroke: var(--edge);
    stroke-width: 1.4;
  }
  .key path {
    fill: none;
    stroke: var(--ink);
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
