<script lang="ts">
import { createXScale } from '#drawing/scale.ts';
import type { Execution } from '../engine/execution.ts';

/** Calls from left to right, in one lane for each file. A write drops into its lane once durable. */
const { execution, callCount }: { execution: Execution; callCount: number } = $props();

const LANE = { top: 20, pitch: 56, height: 26 };
const { calls } = $derived(execution.program);
const sideFile = $derived(calls.find(([kind]) => kind === 'open')?.[1]);
const getX = $derived(createXScale(0, calls.length));
const getY = (file: unknown) => LANE.top + LANE.height + (file === 'database' ? LANE.pitch : 0);
const BOTTOM = getY('database') + LANE.height;
</script>

{#each [sideFile ?? 'no journal', 'database'] as file, i (i)}
  <rect class="well" y={getY(file)} width="100%" height={LANE.height} rx="3" />
  <text class="lane" x="-8" y={getY(file) - 6} text-anchor="end">
    {file === 'log' ? 'WAL' : file}
  </text>
  <text class="small" x="-8" y={getY(file) + 17} text-anchor="end">on disk</text>
{/each}
<text class="small" x="-8" y="15" text-anchor="end">time →</text>
{#each calls as [kind, file], i (`${i} ${kind} ${file}`)}
  {const id = $derived(`call ${i} ${kind} ${file}`)}
  {const op = $derived(execution.ops.find(({ call }) => call === i))}
  {#if op}
    {const y = $derived(getY(file) + (op.durableAfter < callCount ? 2 : -LANE.height + 2))}
    <rect
      class={[
        'change',
        kind,
        { durable: kind === 'write' && op.durableAfter < callCount, ahead: i >= callCount },
      ]}
      data-shared-id={id}
      x={getX(i + 0.08)}
      {y}
      width={getX(0.84)}
      height={LANE.height - 4}
      rx="2"
    />
  {:else if kind === 'ack'}
    <svg x={getX(i + 0.5)} overflow="visible">
      <g class={{ ahead: i >= callCount }} data-shared-id={id}>
        <line class="ack" y1="4" y2={BOTTOM} />
        <text class="ack" x="-4" y="15" text-anchor="end">commit</text>
      </g>
    </svg>
  {:else if kind !== 'trunc'}
    <svg x={getX(i + 0.5)} y={getY(file)} overflow="visible">
      <path
        class={['sync', { ahead: i >= callCount }]}
        data-shared-id={id}
        d="M0 -22V18M-3 13L0 20L3 13"
      />
    </svg>
  {/if}
{/each}

<style>
.change {
  fill: var(--active);
  stroke: var(--active-line);
}
.durable {
  fill: var(--calm);
  stroke: var(--calm-line);
}
.open,
.unlink {
  fill: var(--card);
  stroke: var(--ink);
}
.unlink {
  stroke: var(--danger);
  stroke-width: 1.5;
  stroke-dasharray: 3 2;
}
.sync {
  fill: none;
  stroke: var(--ink);
  stroke-width: 2;
}
line.ack {
  stroke: var(--fresh);
  stroke-width: 2.5;
}
text.ack {
  fill: var(--fresh-ink);
  font-size: 13px;
  font-weight: 700;
}
.change.ahead,
.sync.ahead,
.ahead line {
  fill: none;
  stroke: var(--edge);
  stroke-width: 1;
}
.ahead text {
  fill: var(--soft);
  font-weight: 400;
}
@container (width < 560px) {
  text.ack {
    font-size: 12px;
  }
}
</style>
