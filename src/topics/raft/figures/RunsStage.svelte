<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import Hat from '#drawing/Hat.svelte';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Machine from '#drawing/Machine.svelte';
import Packet from '#drawing/Packet.svelte';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import { createXScale } from '#drawing/scale.ts';
import { getStage } from '#player/stage-context.ts';
import { formatMessage } from '../engine/etcd/format.ts';
import { getCurrentStep, type recordingEngine } from '../engine/etcd/recording-engine.ts';
import type { Message } from '../engine/etcd/types.ts';
import { countColumns, createRows, getFirstVisibleIndex, getRowOrder } from './runs-view.ts';

/** One row per log, with the message just delivered. */
const stage = getStage<typeof recordingEngine>();
const { frame } = $derived(stage);
const now = $derived(frame.state);
const { run } = $derived(now);
const runStep = $derived(getCurrentStep(now));
const order = $derived(getRowOrder(run));
const width = $derived(countColumns(run));
const first = $derived(getFirstVisibleIndex(runStep, width));
const rows = $derived(createRows(runStep, order, width));

/** Vertical sizes are CSS pixels; horizontal ones are shares of the log area. */
const TOP = 24;
const pitch = $derived(Math.min(42, Math.floor(312 / order.length)));
const size = $derived(Math.round(pitch * 0.6));
const cell = $derived(pitch - 12);
const getX = $derived(createXScale(first, first + width));
const middle = (id: number) => TOP + (order.indexOf(id) + 0.5) * pitch;
/** Formats a message as etcd’s scripts do, on one line. */
const formatMessageLine = (message: Message): string =>
  formatMessage(message)
    .map((line) => line.trim())
    .join(' ');
const TONES = ['calm', 'green', 'blue', 'red'];

describePicture(() => ({
  Logs: [
    ['Server', 'Entries shown'],
    ...rows.map(({ id, isLeader, cells, lastIndex }) => [
      `S${id}${isLeader ? ', leader' : ''}`,
      cells
        .map(
          ({ index, term, isCommitted }) =>
            `index ${index}, term ${term}${isCommitted ? ', committed' : ''}`,
        )
        .join('; ') || (lastIndex > 0 ? `its log ends at ${lastIndex}` : 'its log is empty'),
    ]),
  ],
}));
</script>

<Stage
  height={TOP + order.length * pitch + 4}
  hasLaneNames
  panelPlace="below"
  panelHeight={{ wide: 52, narrow: 122 }}
>
  {#snippet picture()}
    <text class="small lane-label" x="-8" y="14">Log index</text>
    {#each { length: width }, i (i)}
      <svg x={getX(first + i + 0.5)} overflow="visible">
        <text class="small" y="14" text-anchor="middle">{first + i}</text>
      </svg>
    {/each}
    {#each rows as { id, isLeader, gaze } (id)}
      <g class="lane-label">
        <g data-shared-id="head {id}" transform="translate(0 {middle(id) + 4})">
          <Machine width={size} isHeadOnly {isLeader} gaze={[0.6, gaze]} />
        </g>
        <text class="label name" x={size / 2 + 4} y={middle(id) + 8}>S{id}</text>
      </g>
    {/each}
    {#each rows as { id, cells, lastIndex } (id)}
      {#if cells.length === 0}
        <svg x="0" y={middle(id)} overflow="visible">
          <text class="small" x="4" y="5">
            {lastIndex > 0 ? `its log ends at ${lastIndex}` : 'its log is empty'}
          </text>
        </svg>
      {/if}
      {#each cells as { name, from, index, term, isCommitted, comparison } (name)}
        <svg
          x={getX(index)}
          y={middle(id) - cell / 2}
          width="{100 / width}%"
          height={cell}
          overflow="visible"
        >
          <g class="entry {TONES[term % 4]} {comparison}" data-shared-id={name} data-from={from}>
            {#if isCommitted}<rect
                class="side"
                x="1.5"
                y="3"
                width="92%"
                height="100%"
                rx="3"
              />{/if}
            <rect
              class={['top', { open: !isCommitted }]}
              x="1.5"
              width="92%"
              height="100%"
              rx="3"
            />
            <text x="48%" y={cell / 2 + 5} text-anchor="middle">{term}</text>
          </g>
        </svg>
      {/each}
    {/each}
    {#each rows as { id, packet } (id)}
      {#if packet}
        <SharedElement
          name="message {now.stepIndex}"
          from="head {packet.from}"
          x={0}
          y={middle(id)}
        >
          <g class="packet">
            <Packet
              text={packet.text}
              width={44}
              height={24}
              state={packet.refused ? 'lost' : 'moving'}
            />
          </g>
        </SharedElement>
      {/if}
    {/each}
  {/snippet}
  {#snippet panel()}
    <p class="line">
      {#if runStep.received}<code>{formatMessageLine(runStep.received)}</code>{:else}<span>
          Nothing was sent.
        </span>{/if}
      {#if runStep.line > 0}<span>line {runStep.line} of {run.name}</span>{/if}
    </p>
  {/snippet}
  {#snippet legend()}
    <Legend>
      <LegendItem meaning="leader"><g transform="translate(0 4)"><Hat width={18} /></g></LegendItem>
      <LegendItem meaning="log entry and its term">
        <g class="entry green">
          <rect class="top" x="-8" y="-8" width="16" height="16" rx="2" />
          <text class="sample" y="4.5" text-anchor="middle">1</text>
        </g>
      </LegendItem>
      <LegendItem meaning="thick edge: known to be committed">
        <g class="entry green">
          <rect class="side" x="-8" y="-4" width="16" height="13" rx="2" />
          <rect class="top" x="-8" y="-8" width="16" height="13" rx="2" />
        </g>
      </LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
.lane-label {
  translate: calc(16px - var(--names));
}
.name {
  font-weight: 700;
}
.packet {
  translate: -28px;
}
.packet :global(text) {
  font-size: 13px;
}
.entry text {
  font-size: 15px;
  font-weight: 700;
  fill: var(--on-value);
}
.entry .sample {
  font-size: 12px;
}
.entry.calm text {
  fill: var(--on-calm);
}
.calm {
  --face: var(--calm);
  --thick: var(--calm-line);
}
.green {
  --face: var(--green);
  --thick: var(--green-side);
}
.blue {
  --face: var(--blue);
  --thick: var(--blue-side);
}
.red {
  --face: var(--red);
  --thick: var(--red-side);
}
.side {
  fill: var(--thick);
}
.top {
  fill: var(--face);
  stroke: var(--thick);
}
.fits .top {
  stroke: var(--ink);
  stroke-width: 3;
}
.differs .top {
  stroke: var(--danger);
  stroke-width: 3;
  stroke-dasharray: 5 3;
}
.line {
  display: flex;
  flex-wrap: wrap;
  gap: 0 20px;
  margin: 0;
  color: var(--soft);
}
code {
  padding: 0;
  background: none;
  color: var(--ink);
  font-size: 13px;
}
@container (max-width: 559px) {
  .lane-label {
    translate: calc(8px - var(--names));
  }
  .packet {
    translate: -17px;
    scale: 0.7;
  }
  .packet :global(text) {
    font-size: 17.5px;
  }
  .name {
    font-size: 13px;
  }
}
</style>
