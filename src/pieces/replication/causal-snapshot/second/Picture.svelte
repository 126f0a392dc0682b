<script lang="ts">
import Switch from '#drawing/controls/Switch.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import OrderGrid from '#drawing/OrderGrid.svelte';
import type { OrderTile } from '#drawing/order-grid.ts';
import Stage from '#drawing/Stage.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import { EVENTS, type ReadConfig, type readEngine } from './engine.ts';
import { findEarlyFetch, listOutcomes } from './orders.ts';
import Reader from './Reader.svelte';
import Shard from './Shard.svelte';

/** Both shards, the reader's results, and the outcome of every order of the writes and reads. */
const stage = getStage<typeof readEngine>();
const { frame, controller } = $derived(stage);
const { config, progress, results } = $derived(frame.state);

const TONES = { old: 'neutral', new: 'good', fractured: 'bad' } as const;
const OPTIONS = [
  ['latest', 'latest values'],
  ['snapshot', 'a snapshot'],
] as const;
const ACTIONS = [
  [EVENTS[0], 'Deliver to X'],
  [EVENTS[1], 'Deliver to Y'],
  [{ type: 'fetch' }, 'Fetch vector'],
  [EVENTS[2], 'Read X'],
  [EVENTS[3], 'Read Y'],
  [{ type: 'restart' }, 'Start second read'],
] as const;

const tiles: readonly OrderTile[] = $derived(
  listOutcomes(frame.state).map(({ text, outcome, isPossible }) => ({
    text,
    tone: TONES[outcome],
    isCurrent: isPossible,
  })),
);
const fractured = $derived(tiles.filter(({ tone }) => tone === 'bad').length);

const key = $derived.by(() => {
  if (config.reads === 'latest') return 'dX: deliver the write to X; rX: read X';
  const isEarly = findEarlyFetch(frame.state) !== undefined;
  return `d: deliver; r: read; fetch ${isEarly ? 'as early as in your run' : 'just before the first r'}`;
});

const configure = (reads: ReadConfig['reads']) => controller?.configure?.({ reads });

describePicture(() => ({
  'Orders with a fractured first read': `${fractured} of 24`,
}));
</script>

<Stage height={342}>
  {#snippet picture()}
    {#each progress as newest, shard (shard)}
      <Shard {shard} {newest} result={results[shard] ?? null} />
    {/each}
    <Reader reader={frame.state} />
    <text class="label" y="200">First read: fractured in {fractured} of 24 orders</text>
    <OrderGrid title={key} {tiles} y={203} />
  {/snippet}
  {#snippet panel()}
    <Moves actions={ACTIONS} columns={3} />
    <div class="by-hand">
      <Switch
        label="The reader asks for"
        options={OPTIONS}
        value={config.reads}
        onchange={configure}
      />
    </div>
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['danger', 'fractured'],
        ['fresh', 'both new'],
        ['card', 'both old'],
      ]}
      outlines={[['bold', 'orders still possible in this run']]}
    />
  {/snippet}
</Stage>

<style>
div {
  margin-top: 6px;
}
</style>
