<script lang="ts">
import CompareBars from '#drawing/CompareBars.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import { drawWithPreview } from '../../kit/preview.ts';
import { drawPlatform } from './draw.ts';
import { countAlive, type platformEngine } from './engine.ts';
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

function chooseSandbox({ sandbox }: Pick<typeof config, 'sandbox'>): void {
  stage.controller?.configure?.({ ...config, sandbox }, { describeSettings });
}
</script>

<SketchStage
  draw={(canvas) =>
    drawWithPreview(canvas, stage, PREVIEW, ({ state }) => drawPlatform(canvas, state))}
  height={384}
  keys={[
    { paint: 'e', meaning: 'must be started' },
    { paint: 'done', meaning: 'runs a request' },
    { paint: 'data', meaning: 'already running' },
  ]}
  onaction={chooseSandbox}
>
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
</SketchStage>

<style>
p {
  margin: 4px 0;
  color: var(--soft);
}
</style>
