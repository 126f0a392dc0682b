<script lang="ts">
import CompareBars from '#drawing/CompareBars.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import { interpolate } from '#player/motion/interpolation.svelte.ts';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import { drawStampede } from './draw.ts';
import { getProtection, getTime, type stampedeEngine } from './engine.ts';
import { countQueries, listRequests } from './model.ts';

/** The same requests to a cache without and with protection, over time. */
const stage = getStage<typeof stampedeEngine>();
const { state } = $derived(stage.frame);
const NAMES = ['No protection', 'With protection'];
const clocks = NAMES.map((_, cache) => interpolate(() => getTime(state, cache)));
const times = $derived(clocks.map((clock) => clock()));
const caches = $derived(
  NAMES.map((name, cache) => {
    const run = [state.config, getProtection(state, cache), getTime(state, cache)] as const;
    return { name, requests: listRequests(...run), queries: countQueries(...run) };
  }),
);

describePicture(() => ({
  Caches: [
    ['Cache', 'Requests', 'Fresh hits', 'Queries'],
    ...caches.map(({ name, requests, queries }) => [
      name,
      `${requests.length}`,
      `${requests.filter(({ outcome }) => outcome === 'hit').length}`,
      `${queries}`,
    ]),
  ],
}));
</script>

<SketchStage
  draw={(canvas) => drawStampede(canvas, state, times)}
  height={390}
  keys={[
    { paint: 'done', meaning: 'cache hit' },
    { paint: 'failed', meaning: 'needless query' },
    { paint: 'active', meaning: 'waits for the query' },
    { paint: 'data', meaning: 'gets the old value' },
  ]}
>
  {#snippet panel()}
    <ConfigMenus
      menus={{
        intervalMs: ['Traffic', [40, 20, 10].map((ms) => [ms, `${1000 / ms} requests/s`] as const)],
        queryMs: ['Query takes', [120, 200, 400].map((ms) => [ms, `${ms} ms`] as const)],
        protection: [
          'Protection',
          [
            ['shared', 'shared query'],
            ['stale', 'stale value'],
            ['early', 'early refresh'],
          ],
        ],
      }}
    />
    <CompareBars
      title="Queries so far"
      format={String}
      isPending={state.steps.every((count) => count === 0)}
      bars={caches.map(({ name, queries, requests }) => ({
        name,
        value: requests.length > 0 ? queries : 0,
        text: requests.length > 0 ? undefined : '?',
        isCurrent: true,
      }))}
    />
  {/snippet}
</SketchStage>
