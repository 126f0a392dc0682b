<script lang="ts">
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Stage from '#drawing/Stage.svelte';
import TwoLayouts from '#drawing/TwoLayouts.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import { interpolate } from '#player/motion/interpolation.svelte.ts';
import { getStage } from '#player/stage-context.ts';
import Intervention from '../../kit/Intervention.svelte';
import type { BackoffState, backoffEngine } from './backoff/engine.ts';
import StateLanes from './backoff/StateLanes.svelte';
import type { QueueState, queueEngine } from './engine.ts';
import LeaseLanes from './LeaseLanes.svelte';

/** Two workers over time, and between them the queue's lease or the job's state. */
const stage = getStage<typeof queueEngine | typeof backoffEngine>();
const { frame } = $derived(stage);
const getNow = interpolate(() => frame.state.now);

const hasBackoff = (state: QueueState | BackoffState): state is BackoffState =>
  'periods' in state.run;

const MENUS = {
  fault: [
    'Worker A',
    [
      ['blocked', 'is too busy'],
      ['partition', 'is disconnected'],
      ['crash', 'crashes'],
      ['none', 'stays healthy'],
    ],
  ],
  lease: ['Lease', ([20, 30, 60] as const).map((lease) => [lease, `${lease} s`] as const)],
} as const;
</script>

<Stage height={hasBackoff(frame.state) ? 298 : 292} panelWidth={350}>
  {#snippet picture()}
    {#if hasBackoff(frame.state)}
      {const { run } = $derived(frame.state)}
      <TwoLayouts>
        {#snippet children(layout)}<StateLanes {run} now={getNow()} {layout} />{/snippet}
      </TwoLayouts>
    {:else}
      <LeaseLanes config={frame.state.config} run={frame.state.run} now={getNow()} />
    {/if}
  {/snippet}
  {#snippet panel()}
    <Intervention />
    {#if !hasBackoff(frame.state)}<ConfigMenus menus={MENUS} />{/if}
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={hasBackoff(frame.state)
        ? [
            ['blue', 'A'],
            ['pink', 'B'],
            ['danger', 'backoff'],
          ]
        : [
            ['blue', 'A'],
            ['pink', 'B'],
            ['active', 'A still runs'],
          ]}
      outlines={hasBackoff(frame.state) ? [['dashed', 'time until the deadline']] : []}
    >
      <LegendItem meaning="heartbeat" width={10}>
        <path d="M0-8V8m-3.5-6L0 8l3.5-6" />
      </LegendItem>
      {#if hasBackoff(frame.state)}
        <LegendItem meaning="result" width={10} drawnAs=".result">
          <path class="thick" d="M0-8V7m-3.5-6L0 7l3.5-6" />
        </LegendItem>
      {:else}
        <LegendItem meaning="failed heartbeat" width={10}>
          <path class="failed" d="M0-9V4m-4-4 8 8m0-8-8 8" />
        </LegendItem>
      {/if}
    </Legend>
  {/snippet}
</Stage>

<style>
path {
  fill: none;
  stroke: var(--ink);
  stroke-width: 1.5;
}
.failed {
  stroke: var(--danger-ink);
}
.thick {
  stroke-width: 3.5;
}
</style>
