<script lang="ts">
import CompareBars from '#drawing/CompareBars.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import Stage from '#drawing/Stage.svelte';
import Sketch from '#drawing/sketch/Sketch.svelte';
import SketchKey from '#drawing/sketch/SketchKey.svelte';
import TwoLayouts from '#drawing/TwoLayouts.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import { layOutWithPreview } from '../../kit/sketch-preview.ts';
import { countAlive, type platformEngine } from './engine.ts';
import { layOutPlatform } from './layout.ts';
import { comparesSandboxes } from './layout-stacks.ts';
import { assignRequests, countCold, SANDBOX_IDS, SANDBOXES } from './model.ts';
import { PREVIEW } from './preview.ts';

/** The instances of one function over time, and the layers that a new instance needs. */
const stage = getStage<typeof platformEngine>();
const { frame } = $derived(stage);
const { config, arrivals } = $derived(frame.state);

const POLICIES = [
  [1000, 'for 1 s'],
  [5000, 'for 5 s'],
  ['always', 'three, always'],
] as const;
const bars = $derived(
  POLICIES.map(([keepWarm, name]) => ({
    name: `Keep ${name}`,
    value: countCold(assignRequests({ ...config, keepWarm }, arrivals).calls),
    isCurrent: keepWarm === config.keepWarm,
  })),
);

describePicture(() => ({
  'Running instances': `${countAlive(frame.state)}`,
  Requests: assignRequests(config, arrivals)
    .calls.map(
      ({ arrival, instance, waitMs }) =>
        `at ${arrival} ms: instance ${instance + 1}, ${waitMs ? 'cold' : 'warm'}`,
    )
    .join('; '),
  'Layers of a new instance': SANDBOXES[config.sandbox].started.map(
    ([name, ms]) => `${name}: ${ms} ms`,
  ),
}));

const describeSettings = ({ sandbox }: typeof config): string[] => [
  `Sandbox: ${SANDBOXES[sandbox].name}`,
];
</script>

<Stage height={384}>
  {#snippet picture()}
    <g>
      <TwoLayouts>
        {#snippet children(layout)}
          <Sketch
            shapes={layOutWithPreview(stage, PREVIEW, layout, ({ state }) =>
              layOutPlatform(state, layout),
            )}
            {layout}
          />
        {/snippet}
      </TwoLayouts>
    </g>
  {/snippet}
  {#snippet overlay()}
    <div class="by-hand">
      {#each stage.controller && comparesSandboxes(frame.state) ? SANDBOX_IDS : [] as sandbox, column (sandbox)}
        <button
          type="button"
          aria-label="Use a {SANDBOXES[sandbox].name}"
          style:left="{column * 33.6}%"
          onclick={() =>
            stage.controller?.configure?.({ ...config, sandbox }, { describeSettings })}
        ></button>
      {/each}
    </div>
  {/snippet}
  {#snippet panel()}
    <Moves
      actions={[
        [{ type: 'send', count: 1 }, 'Send 1'],
        [{ type: 'send', count: 3 }, 'Send 3'],
        [{ type: 'pause' }, 'Wait'],
      ]}
    />
    <ConfigMenus
      menus={{
        sandbox: ['Sandbox', SANDBOX_IDS.map((id) => [id, SANDBOXES[id].name] as const)],
        keepWarm: ['Keep warm', POLICIES],
      }}
    />
    <p>The times are examples.</p>
    <CompareBars
      title="Cold starts in this run"
      {bars}
      max={arrivals.length}
      format={(count) => `${count} of ${arrivals.length}`}
      isPending={arrivals.length === 0}
    />
  {/snippet}
  {#snippet legend()}
    <Legend>
      <SketchKey paint="e" meaning="must be started" />
      <SketchKey paint="done" meaning="runs a request" />
      <SketchKey paint="data" meaning="already running" />
    </Legend>
  {/snippet}
</Stage>

<style>
button {
  top: 222px;
  width: 32.8%;
  height: 160px;
}
@container (max-width: 559px) {
  button {
    display: none;
  }
}
p {
  margin: 4px 0;
  color: var(--soft);
}
</style>
