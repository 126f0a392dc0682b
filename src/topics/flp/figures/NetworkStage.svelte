<script lang="ts">
import Hat from '#drawing/Hat.svelte';
import Machine from '#drawing/Machine.svelte';
import Packet from '#drawing/Packet.svelte';
import type { StageParts } from '#drawing/panel-outlet.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import type { StageProps } from '#player/stage.ts';
import type { flpEngine } from '../engine/run/engine.ts';
import { createNetworkView } from './network-view.ts';
import { createSchedulerView } from './scheduler-view.ts';

/** Processes and messages in flight. A press on a message delivers it. */
interface Props extends StageProps<typeof flpEngine> {
  parts?: StageParts;
  /** Outcome of the game, shown below the machines. */
  outcome?: string | undefined;
}
const { frame, controller, parts, outcome }: Props = $props();
const view = $derived(createSchedulerView(frame, null));
const network = $derived(createNetworkView(frame, view));
const activeProcess = $derived(view.rows.findIndex(({ isActive }) => isActive));
const getColumn = (p: number) => network.machines.findIndex((machine) => machine.p === p);
const getGaze = (p: number) =>
  [activeProcess < 0 ? 0 : Math.sign(getColumn(activeProcess) - getColumn(p)) * 0.9, 0.2] as const;

/** CSS pixels. */
const CENTER_Y = 92;
const ROW_HEIGHT = 31;
/** Rows of messages above and below the middle. */
const MAX_ROW_OFFSET = 3;
const getPacketWidth = (text: string) => Math.min(58, Math.max(38, 20 + text.length * 7));
/** Additional width of a packet that has its sender on the same line. */
const SENDER_WIDTH = 30;
const visible = $derived(network.messages.filter(({ row }) => Math.abs(row) <= MAX_ROW_OFFSET));
const tileWidth = $derived(
  Math.min(25, 74 / Math.max(...network.machines.map((m) => m.memory.length))),
);
</script>

<Stage height={236} overlay={controller && presses} {...parts}>
  {#snippet picture()}
    {#each network.machines as { p, name, x, stopped, isLeader, memory, decision } (p)}
      <svg x={toPercent(x)} y={CENTER_Y} overflow="visible">
        <g class="machine">
          <Machine width={88} isSilent={stopped} gaze={getGaze(p)}>
            {#if decision}
              <g data-shared-id="decision {p}" data-motion-phase="2">
                <rect class="decided" x="-36" y="-14" width="72" height="28" rx="14" />
                <text class="word" y="5.500" text-anchor="middle">{decision}</text>
              </g>
            {:else}
              {#each memory as value, i (i)}
                <g transform="translate({(i - (memory.length - 1) / 2) * (tileWidth + 1)} 0)">
                  <rect
                    class="tile"
                    class:empty={value === null}
                    x={-tileWidth / 2}
                    y="-12"
                    width={tileWidth}
                    height="24"
                    rx="3"
                  />
                  {#if value !== null}<text class="kept" y="4.500" text-anchor="middle">
                      {value}
                    </text>{/if}
                </g>
              {/each}
            {/if}
          </Machine>
          {#if isLeader}<g data-shared-id="hat {p}" transform="translate(0 -70)">
              <Hat width={48} />
            </g>{/if}
        </g>
        <text class="lane" data-shared-id="machine {p}" y="106" text-anchor="middle">{name}</text>
        <text class="small status" y="124" text-anchor="middle">{view.rows[p]!.status}</text>
      </svg>
    {/each}
    {#each visible as { id, x, row, text, direction, copies, from, isStale } (id)}
      <SharedElement
        name={id}
        from="machine {from}"
        x={toPercent(x)}
        y={CENTER_Y + row * ROW_HEIGHT}
      >
        {@const state = isStale ? 'late' : 'moving'}
        {@const sender = `p${from}${copies > 1 ? ` ×${copies}` : ''}:`}
        <g class="one-line">
          <Packet
            text="{sender} {text}"
            width={getPacketWidth(text) + SENDER_WIDTH * Math.min(2, copies)}
            height={26}
            {direction}
            {state}
          />
        </g>
        <g class="two-lines {state}">
          <Packet text="" width={getPacketWidth(text)} height={27} {direction} {state} />
          <g transform="translate({direction === 'right' ? -3 : 3})" text-anchor="middle">
            <text y="-2.500">{sender}</text>
            <text class="content" y="10">{text}</text>
          </g>
        </g>
      </SharedElement>
    {/each}
    {#if outcome}<text
        class="outcome"
        data-shared-id="outcome"
        data-motion-phase="2"
        x="50%"
        y="234"
        text-anchor="middle"
      >
        {outcome}
      </text>{/if}
  {/snippet}
</Stage>

{#snippet presses()}
  <div>
    {#each visible as { id, x, row, text, to, from, action } (id)}
      <button
        type="button"
        data-name={id.replace(' ', '-')}
        aria-label="{text}, from p{from} to p{to}. Let it through."
        style="left: {toPercent(x)}; top: {CENTER_Y + row * ROW_HEIGHT - 15}px"
        onclick={() => controller?.act(action)}
      ></button>
    {/each}
  </div>
{/snippet}

<style>
.outcome {
  font-weight: 700;
  fill: var(--fresh-ink);
}
.tile {
  fill: var(--paper);
}
.tile.empty {
  fill: none;
  stroke: var(--eye);
  stroke-opacity: 0.6;
  stroke-dasharray: 3 3;
}
.machine .kept {
  font-size: 13px;
  font-weight: 700;
  fill: var(--ink);
}
.decided {
  fill: var(--active);
}
.machine .word {
  font-size: 16px;
  font-weight: 700;
  fill: var(--on-active);
}
.two-lines {
  display: none;
  font-size: 12px;
}
.two-lines text {
  fill: var(--on-active);
}
.two-lines.late text {
  fill: var(--soft);
}
.content {
  font-weight: 700;
}
button {
  width: 94px;
  height: 30px;
  translate: -50%;
}
@container (max-width: 559px) {
  .one-line {
    display: none;
  }
  .two-lines {
    display: inline;
  }
  button {
    width: 62px;
  }
  svg text.small.status {
    letter-spacing: -0.04em;
  }
  .machine {
    transform: scale(0.78);
  }
  .machine .kept {
    font-size: 15.5px;
    letter-spacing: -0.05em;
  }
}
</style>
