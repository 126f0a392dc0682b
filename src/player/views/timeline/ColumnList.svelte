<script lang="ts">
import { tick } from 'svelte';
import type { Column } from './columns.ts';
import type { Viewport } from './viewport.ts';

/** The visible columns as a list, for screen readers and keyboards. The picture shows its focus. */
interface Props {
  view: Pick<Viewport, 'axis' | 'columns'>;
  index: number;
  describe: (column: Column) => readonly string[];
  /** Receives the first frame of the column that has the focus, and scrolls to it. */
  onfocus: (frame: number | null) => void;
  onpress: (column: Column) => void;
}
const { view, index, describe, onfocus, onpress }: Props = $props();

const MOVES: Readonly<Record<string, number>> = {
  ArrowLeft: -1,
  ArrowUp: -1,
  ArrowRight: 1,
  ArrowDown: 1,
};

let list: HTMLElement;
const tabStop = $derived(view.columns.find(({ first }) => first === index) ?? view.columns[0]);

async function onkeydown(event: KeyboardEvent, { first, last }: Column): Promise<void> {
  const move = MOVES[event.key];
  if (!move) return;
  event.preventDefault();
  const next = view.axis.byFrame[move < 0 ? first - 1 : last + 1];
  if (!next) return;
  onfocus(next.first);
  await tick();
  list.querySelector<HTMLElement>(`[value="${next.first}"]`)?.focus({ preventScroll: true });
}
</script>

<ol class="visually-hidden" aria-label="Messages by frame" data-arrows bind:this={list}>
  {#each view.columns as column (column.first)}
    <li>
      <button
        type="button"
        value={column.first}
        tabindex={column === tabStop ? 0 : -1}
        aria-current={column.first === index ? 'step' : undefined}
        onfocus={() => onfocus(column.first)}
        onblur={() => queueMicrotask(() => list?.contains(document.activeElement) || onfocus(null))}
        onclick={() => onpress(column)}
        onkeydown={(event) => onkeydown(event, column)}
      >
        {describe(column).join(' ')}
      </button>
    </li>
  {/each}
</ol>
