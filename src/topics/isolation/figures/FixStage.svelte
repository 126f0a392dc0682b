<script lang="ts">
import CodeEditor from '#drawing/CodeEditor.svelte';
import Stage from '#drawing/Stage.svelte';
import type { StageProps } from '#player/stage.ts';
import { exploreAll } from '../engine/exploration/engine.ts';
import { applyLatestFix, type fixEngine } from '../engine/fix-game/engine.ts';
import { computeScore, listBestFixIds, listFixOptions } from '../engine/fix-game/options.ts';
import Tile from './Tile.svelte';
import { COMPACT_GRID_HEIGHT_PX, layOutCompactGrid } from './tile-layout.ts';

/**
 * Stage of the fix game: two transactions, the tiles of their interleavings, and the fixes to
 * choose from.
 */
const { frame, controller }: StageProps<typeof fixEngine> = $props();
const current = $derived(frame.state);
const displayed = $derived(applyLatestFix(current));
const tiles = $derived(exploreAll(displayed).tiles);
const grid = $derived(layOutCompactGrid(tiles));
const options = $derived(
  listFixOptions(current.exploration).map(({ id, title, exploration }) => ({
    id,
    title,
    score: current.triedFixIds.includes(id) ? computeScore(exploration) : null,
  })),
);
const TOKEN_PATTERN =
  /(--.*)|('[^']*')|\b(read|find|set|add|insert|delete|if|commit|for|update|share|where)\b/g;
</script>

<div class="mend">
  <div class="texts">
    {#each displayed.own!.texts as text, txn (txn)}
      <CodeEditor
        label="Console {txn + 1}"
        tokenPattern={TOKEN_PATTERN}
        {text}
        previousText={current.exploration.own!.texts[txn]}
        activeLines={[]}
        errorLine={null}
        editable={false}
        oninput={() => {}}
      />
    {/each}
  </div>
  <div>
    <Stage height={COMPACT_GRID_HEIGHT_PX}>
      {#snippet picture()}
        <g class:dense={grid.isDense}>
          {#each tiles as tile, i (i)}
            {@const { x, y, ...size } = grid.getBox(i)}
            <svg x="{x}%" {y} overflow="visible"><Tile {tile} label="" {...size} /></svg>
          {/each}
        </g>
      {/snippet}
    </Stage>
    <div class="changes" role="group" aria-label="Change one thing">
      {#each options as { id, title, score } (id)}
        <button
          type="button"
          class="button"
          data-name="change-{id}"
          disabled={!controller || score !== null}
          aria-pressed={id === current.triedFixIds.at(-1)}
          onclick={() => controller?.act({ type: 'change', to: id })}
        >
          {title}
          {#if score}<span
              class:best={listBestFixIds(current.exploration).includes(id)}
              class:bad={score.successes < score.orders}
            >
              {score.successes} of {score.orders}
            </span>{/if}
        </button>
      {/each}
    </div>
  </div>
</div>

<style>
.mend {
  display: grid;
  grid-template-columns: minmax(0, 1fr) minmax(0, 1.9fr);
  gap: 0 28px;
  --code: 14px / 20px;
}
.texts {
  display: grid;
  grid-template-rows: repeat(2, minmax(0, 1fr));
  gap: 8px;
}
.dense :global(.press) {
  transform: scale(0.5);
}
.changes {
  display: grid;
  grid-template-columns: repeat(2, minmax(0, 1fr));
  gap: 8px;
  margin-top: 10px;
}
button {
  display: flex;
  justify-content: space-between;
  align-items: center;
  gap: 8px;
  min-height: 42px;
  padding: 2px 12px;
  font-size: 15px;
  line-height: 1.2;
  white-space: normal;
  text-align: left;
}
button[aria-pressed='true'] {
  border: 2.5px solid var(--accent);
}
span {
  flex: none;
  padding: 2px 7px;
  border-radius: 3px;
  background: var(--well);
  font: 650 14px var(--mono);
}
.bad {
  background: var(--danger);
  color: var(--on-danger);
}
.best {
  background: var(--fresh);
  color: var(--on-fresh);
}
@container (max-width: 699px) {
  .mend {
    grid-template-columns: minmax(0, 1fr);
    gap: 8px;
  }
  .texts {
    grid-template: auto / repeat(2, minmax(0, 1fr));
    --code: 12px / 17px;
  }
  .mend :global(.press) {
    transform: scale(0.6);
  }
  .texts :global(.editor li) {
    padding: 0 2px 0 6px;
    letter-spacing: -0.6px;
  }
  .texts :global(.editor li::before) {
    display: none;
  }
  .changes {
    gap: 6px;
    margin-top: 6px;
  }
  button {
    min-height: 44px;
    padding: 2px 6px 2px 8px;
    font-size: 14px;
  }
  span {
    padding: 2px 5px;
    font-size: 12.5px;
  }
}
</style>
