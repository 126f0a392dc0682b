<script lang="ts">
import { mean } from 'd3-array';
import { describePicture } from '#drawing/description.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import { type GossipConfig, sampleRuns } from './piece.ts';

/** Informed machines after one round, as a bar for each run of push and of pull, and their means. */
const { config, round }: { config: GossipConfig; round: number } = $props();

/** Fraction of the picture's width that the runs of one mode take. */
const WIDTH = 0.48;
const [BASE, HEIGHT] = [256, 212];
const SIDES = [
  { mode: 'push', name: 'Push', left: 0 },
  { mode: 'pull', name: 'Pull', left: 1 - WIDTH },
] as const;
const getHeight = (informed: number) => (HEIGHT * informed) / config.machines;

describePicture(() => ({
  [`Runs after round ${round}`]: [
    ['Method', 'Nodes with the update, on average', 'Complete runs'],
    ...SIDES.map(({ mode, name }) => {
      const runs = sampleRuns(config, mode, round);
      const complete = runs.filter((informed) => informed === config.machines);
      return [name, Math.round(mean(runs)!), `${complete.length} of ${runs.length}`];
    }),
  ],
}));
</script>

{#each SIDES as { mode, name, left } (mode)}
  {const runs = $derived(sampleRuns(config, mode, round))}
  {const average = $derived(mean(runs)!)}
  {const doneCount = $derived(runs.filter((informed) => informed === config.machines).length)}
  {const pitch = $derived(WIDTH / runs.length)}
  <text class="strong" x={toPercent(left)} y="15">{name}, round {round}</text>
  <text class="label" x={toPercent(left)} y="35">Average: {Math.round(average)} nodes</text>
  <rect
    class="well"
    x={toPercent(left)}
    y={BASE - HEIGHT}
    width={toPercent(WIDTH)}
    height={HEIGHT}
  />
  {#each runs as informed, run (run)}
    <rect
      class={['run', { done: informed === config.machines }]}
      data-shared-id="{mode} run {run}"
      x={toPercent(left + (run + 0.12) * pitch)}
      y={BASE - getHeight(informed)}
      width={toPercent(0.76 * pitch)}
      height={getHeight(informed)}
    />
    {#if informed === config.machines}<circle
        class="done"
        cx={toPercent(left + (run + 0.5) * pitch)}
        cy={BASE + 6}
        r="3"
      />{/if}
  {/each}
  <rect
    class="mean"
    data-shared-id="{mode} mean"
    x={toPercent(left)}
    y={BASE - getHeight(average) - 1.5}
    width={toPercent(WIDTH)}
    height="3"
  />
  {#if doneCount === 0}<text class="label" x={toPercent(left)} y="283">
      {runs.length} runs, none complete
    </text>
  {:else}<text class="label done" x={toPercent(left)} y="283">
      ● {doneCount} of {runs.length} complete
    </text>{/if}
{/each}

<style>
.run {
  fill: var(--accent);
}
.done {
  fill: var(--fresh);
}
text.done {
  fill: var(--fresh-ink);
  font-weight: 700;
}
.mean {
  fill: var(--active);
  stroke: var(--active-line);
}
</style>
