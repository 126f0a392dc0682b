<script lang="ts">
import type { MarkKind } from '#core/engine.ts';
import type { Player } from './player.svelte.ts';

const { player, hydrated }: { player: Player; hydrated: boolean } = $props();

/** Number of frames above which a continuous track replaces the dots. */
const MAX_DOTS = 80;
/** Number of marks above which they would overlap, so that the most frequent kinds are omitted. */
const MAX_MARKS = 60;
const getPercent = (index: number) =>
  player.last === player.first ? 0 : ((index - player.first) / (player.last - player.first)) * 100;

/** Indices of the frames with a coloured kind of mark. */
const markedFrames = $derived.by(() => {
  const framesByKind = new Map<string, number[]>();
  const { engine } = player.scenario;
  for (const { events, index } of player.frames.slice(player.first, player.last + 1)) {
    const kind = engine.markKinds.find(({ id }: MarkKind) => id === engine.markKind(events));
    if (!kind || kind.tone === 'soft' || kind.tone === 'ink') continue;
    framesByKind.set(kind.id, [...(framesByKind.get(kind.id) ?? []), index]);
  }
  const visible = new Set<number>();
  for (const indices of [...framesByKind.values()].toSorted((a, b) => a.length - b.length)) {
    if (visible.size + indices.length <= MAX_MARKS) for (const index of indices) visible.add(index);
  }
  return visible;
});
const marks = $derived.by(() => {
  const count = player.last - player.first + 1;
  const all = Array.from({ length: count <= MAX_DOTS ? count : 0 }, (_, i) => player.first + i);
  return count <= MAX_DOTS ? all : [...markedFrames].toSorted((a, b) => a - b);
});
</script>

<div class="scrubber">
  {#if player.branch.parent !== null}
    <div
      class="fork"
      style:left="{getPercent(player.branch.forkAt)}%"
      title="Forked at frame {player.branch.forkAt}"
    ></div>
  {/if}
  {#if hydrated}
    <svg class="holes" aria-hidden="true">
      {#if player.last - player.first >= MAX_DOTS}
        <rect class="groove" width="100%" y="-3" height="6" rx="3" />
        <rect class="groove done" width="{getPercent(player.index)}%" y="-3" height="6" rx="3" />
      {/if}
      {#each marks as index (index)}
        <svg x="{getPercent(index)}%" overflow="visible" class:done={index <= player.index}>
          {#if markedFrames.has(index)}<path d="M0-6.500 6.500 0 0 6.500-6.500 0z" />{:else}<circle
              r="3.500"
            />{/if}
        </svg>
      {/each}
    </svg>
  {/if}
  <input
    type="range"
    min={player.first}
    max={player.last}
    value={player.index}
    aria-label="Frame"
    aria-valuetext="{player.index} of {player.last}. {player.caption}"
    oninput={(e) => player.send({ type: 'SCRUB', frame: Number(e.currentTarget.value) })}
    onchange={() => player.send({ type: 'SCRUB_END' })}
  />
</div>

<style>
.scrubber {
  position: relative;
  height: 44px;
  margin: 0 10px;
}
.fork {
  position: absolute;
  top: 4px;
  height: 18px;
  border-left: 2px dashed var(--accent);
  margin-left: -1px;
}
.holes {
  position: absolute;
  left: 0;
  top: 22px;
  width: 100%;
  height: 1px;
  overflow: visible;
  pointer-events: none;
  fill: var(--well);
  stroke: var(--edge);
  stroke-width: 1.4;
}
.done {
  fill: var(--ink);
  stroke: var(--ink);
}
.groove:not(.done) {
  fill: var(--rule);
  stroke: none;
}
/* The native slider lies over the holes: its thumb is the peg. */
input {
  --peg-side: color-mix(in oklab, var(--accent), black 45%);
  position: absolute;
  inset: 0 -7px auto;
  width: calc(100% + 14px);
  height: 44px;
  margin: 0;
  appearance: none;
  background: none;
  cursor: pointer;
  touch-action: pan-y;
}
input::-webkit-slider-runnable-track {
  height: 44px;
  background: none;
}
input::-webkit-slider-thumb {
  appearance: none;
  width: 14px;
  height: 30px;
  margin-top: 5px;
  border-radius: 4px;
  background: var(--accent);
  box-shadow: 0 3px 0 var(--peg-side);
}
input::-moz-range-track {
  background: none;
}
input::-moz-range-thumb {
  width: 14px;
  height: 30px;
  border: 0;
  border-radius: 4px;
  background: var(--accent);
  box-shadow: 0 3px 0 var(--peg-side);
}
</style>
