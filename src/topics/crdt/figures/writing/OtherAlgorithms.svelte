<script lang="ts">
import { countDifferingLines } from '../../engine/session/captions.ts';
import type { SessionState } from '../../engine/session/types.ts';
import { listLines } from './lines.ts';

/** Thumbnail of each algorithm's text; a click selects it for the editors. */
interface Props {
  state: SessionState;
  /** Index of the selected algorithm. */
  algorithm: number;
  onchoose: (algorithm: number) => void;
}
const { state: current, algorithm: chosen, onchoose }: Props = $props();

/** Lines per thumbnail, and letters of a full-width bar. */
const MAX_LINES = 7;
const FULL_BAR_LENGTH = 24;
const texts = $derived(
  current.networks.map(({ algorithm }, i) => {
    const differingLines = countDifferingLines(current, i, chosen);
    const moved =
      differingLines === 0
        ? 'same text'
        : `${differingLines} ${differingLines === 1 ? 'line differs' : 'lines differ'}`;
    const lines = listLines(current, i, current.focusedAuthor, MAX_LINES);
    return {
      title: algorithm.title,
      status: i === chosen ? 'in the editors' : moved,
      differingLines,
      lines,
    };
  }),
);
</script>

<div class="others" role="group" aria-label="The same keys in other algorithms">
  {#each texts as { title, status, differingLines, lines }, i (title)}
    <button
      type="button"
      aria-pressed={i === chosen}
      data-name="algorithm-{i}"
      onclick={() => onchoose(i)}
    >
      <span class="bars">
        {#each lines as { key, text, spans } (key)}
          <i
            class="by-{spans[0]?.author.index ?? 0}"
            style:width="{Math.min(1, text.length / FULL_BAR_LENGTH) * 100}%"
          ></i>
        {/each}
      </span>
      <span class="title">{title}</span>
      <span class="description" class:moved={differingLines > 0}>{status}</span>
    </button>
  {/each}
</div>

<style>
.others {
  display: grid;
  grid-auto-rows: minmax(0, 1fr);
  gap: 6px;
  height: 100%;
}
button {
  display: grid;
  grid-template: 1fr 1fr / 64px 1fr;
  column-gap: 12px;
  min-height: 0;
  padding: 4px 10px 4px 4px;
  border: 1px solid var(--rule);
  border-radius: 4px;
  background: none;
  color: var(--ink);
  font: 15px/1.2 var(--sans);
  text-align: left;
  cursor: pointer;
}
button[aria-pressed='true'] {
  outline: 2px solid var(--accent);
}
.bars {
  grid-row: 1 / 3;
  display: flex;
  flex-direction: column;
  justify-content: center;
  gap: 2px;
  padding: 4px;
  background: var(--paper);
}
.bars i {
  height: 4px;
  border-radius: var(--corner);
  background: var(--own);
}
.by-0 {
  --own: var(--a);
  --corner: 3px;
}
.by-1 {
  --own: var(--b);
  --corner: 0px;
}
.title {
  align-self: end;
  font-weight: 700;
}
.description {
  font-size: 13px;
  color: var(--soft);
}
.moved {
  font-weight: 650;
  color: var(--ink);
}
@container (max-width: 700px) {
  .others {
    grid: minmax(0, 1fr) / auto-flow minmax(0, 1fr);
    gap: 4px;
  }
  button {
    display: flex;
    flex-direction: column;
    padding: 2px;
    text-align: center;
  }
  .bars {
    flex: 1;
    min-height: 0;
    padding: 3px;
  }
  .bars i {
    height: 3px;
  }
  .title {
    align-self: stretch;
    font-size: 12px;
  }
  .description {
    position: absolute;
    clip-path: inset(50%);
  }
}
</style>
