<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import Hat from '#drawing/Hat.svelte';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Machine from '#drawing/Machine.svelte';
import Packet from '#drawing/Packet.svelte';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import { getStage } from '#player/stage-context.ts';
import { type disruptiveServerEngine, isLeader } from '../engine/etcd/disruptive-server.ts';
import { getMessageTag } from './runs-view.ts';

/**
 * Three machines on one wire. Pressing a cable toggles it; pressing a machine fires its election
 * timer.
 */
const stage = getStage<typeof disruptiveServerEngine>();
const { frame, scenario, controller } = $derived(stage);
const now = $derived(frame.state);
const { config, nodes, disconnected, lastDelivery } = $derived(now);

/** Sizes and vertical positions in CSS pixels. */
const MACHINE = { width: 100, middle: 132 } as const;
const BOTTOM = 230;
const WIRE_Y = 276;
const getX = (id: number) => `${Math.round((1e4 * (id - 0.5)) / 3) / 100}%`;
/** Server at which the last message is drawn: its receiver, or its sender if it was dropped. */
const packetServer = $derived(
  lastDelivery && (lastDelivery.lost ? lastDelivery.message.from : lastDelivery.message.to),
);
const getGaze = (id: number): [number, number] => {
  const other =
    lastDelivery &&
    (lastDelivery.message.to === id ? lastDelivery.message.from : lastDelivery.message.to);
  return [other ? Math.sign(other - id) : 0, 0];
};

function setPreVote(preVote: boolean): void {
  controller?.configure?.({ preVote }, { pace: 'through' });
}

/** Vertical extent of the button for each action on a server, in CSS pixels. */
const PRESS_AREAS = [
  { type: 'timeout', top: 40, height: 188 },
  { type: 'cable', top: 230, height: 64 },
] as const;

describePicture(() => ({
  'Last message':
    lastDelivery &&
    `${getMessageTag(lastDelivery.message)} from S${lastDelivery.message.from} to S${lastDelivery.message.to}${lastDelivery.lost ? ', dropped' : ''}`,
  Servers: nodes.map(
    (node) =>
      `S${node.id}: term ${node.term}${isLeader(node) ? ', leader' : ''}${disconnected.includes(node.id) ? ', partitioned' : ''}`,
  ),
}));
</script>

<Stage
  height={296}
  overlay={controller && presses}
  panelPlace="below"
  panel={controller && variants}
>
  {#snippet legend()}
    <Legend>
      <LegendItem meaning="leader"><g transform="translate(0 4)"><Hat width={18} /></g></LegendItem>
      <LegendItem meaning="message just delivered" width={24}>
        <Packet text="" width={24} height={14} />
      </LegendItem>
      <li>A server with an unplugged link is partitioned.</li>
    </Legend>
  {/snippet}
  {#snippet picture()}
    <line class="cable" x1={getX(1)} x2={getX(3)} y1={WIRE_Y} y2={WIRE_Y} />
    {#each nodes as node (node.id)}
      {@const isOut = disconnected.includes(node.id)}
      <svg x={getX(node.id)} overflow="visible">
        <line class="cable" y1={BOTTOM} y2={isOut ? BOTTOM + 10 : WIRE_Y} />
        {#if isOut}<path
            class="plug"
            d="M-9 {BOTTOM + 10}h18v9h-18zM-5 {BOTTOM + 19}v6M5 {BOTTOM + 19}v6"
          />{/if}
        <g data-shared-id="machine {node.id}" transform="translate(0 {MACHINE.middle})">
          <g class="size">
            <Machine width={MACHINE.width} isLeader={isLeader(node)} gaze={getGaze(node.id)}>
              <text class="term" y="-10" text-anchor="middle">term</text>
              <text class="number" y="24" text-anchor="middle">{node.term}</text>
            </Machine>
          </g>
        </g>
        <text class="strong" x={MACHINE.width / 2 + 8} y="60">S{node.id}</text>
      </svg>
    {/each}
    {#if lastDelivery && packetServer}
      <SharedElement
        name="message {frame.index}"
        from="machine {lastDelivery.message.from}"
        x={getX(packetServer)}
        y={WIRE_Y - 4}
        horizontalFirst
      >
        <Packet
          text={getMessageTag(lastDelivery.message)}
          width={56}
          height={30}
          direction={lastDelivery.message.to > lastDelivery.message.from ? 'right' : 'left'}
          state={lastDelivery.lost ? 'lost' : 'moving'}
        />
      </SharedElement>
    {/if}
  {/snippet}
</Stage>

{#snippet variants()}
  <div class="variants" role="group" aria-label="Before an election">
    <button
      type="button"
      class="toggle"
      aria-pressed={!config.preVote}
      onclick={() => setPreVote(false)}
    >
      Without PreVote
    </button>
    <button
      type="button"
      class="toggle"
      aria-pressed={config.preVote}
      onclick={() => setPreVote(true)}
    >
      With PreVote
    </button>
    <p>Click a server to time it out, or its network link to partition or reconnect it.</p>
  </div>
{/snippet}

{#snippet presses()}
  <div>
    {#each nodes as { id } (id)}
      {#each PRESS_AREAS as { type, top, height } (type)}
        {@const move = { type, server: id }}
        <button
          type="button"
          data-name="{move.type}-{id}"
          aria-label={scenario.engine.describe(now, move)}
          style="left: calc({getX(id)} - 50px); top: {top}px; width: 100px; height: {height}px"
          onclick={() => controller?.act(move)}
        ></button>
      {/each}
    {/each}
  </div>
{/snippet}

<style>
.cable {
  stroke: var(--edge);
  stroke-width: 2.5;
}
.plug {
  fill: var(--danger);
  stroke: var(--danger);
  stroke-width: 2.5;
}
.term {
  font-size: 15px;
}
.number {
  font-size: 30px;
  font-weight: 750;
}
.variants {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 4px 8px;
}
@container (max-width: 559px) {
  .strong {
    translate: -104px 188px;
  }
}
@container (max-width: 339px) {
  .size {
    scale: 0.84;
    transform-origin: 0 98px;
  }
}
</style>
