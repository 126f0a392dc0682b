<script lang="ts">
import Machine from '../../../drawing/Machine.svelte';
import Packet from '../../../drawing/Packet.svelte';
import SharedElement from '../../../drawing/SharedElement.svelte';
import Stage from '../../../drawing/Stage.svelte';
import type { StageProps } from '../../../player/stage.ts';
import { momentOf, type SteppedState } from '../engine/etcd/stepping.ts';
import type { Message } from '../engine/etcd/types.ts';
import { messageLines } from '../engine/etcd/words.ts';
import { firstShown, orderOf, rowsOf, widthOf } from './runs-view.ts';

/** Logs that lie on their side, one below the other, and the message that one of them has just taken. */
const { frame, scenario }: StageProps = $props();
const now = $derived(frame.state as SteppedState);
const { run } = $derived(now);
const moment = $derived(momentOf(now));
const order = $derived(orderOf(run));
const width = $derived(widthOf(run));
const first = $derived(firstShown(moment, width));
const rows = $derived(rowsOf(moment, order, width));

/** CSS pixels down; across, shares of the room for the logs. */
const TOP = 24;
const pitch = $derived(Math.min(42, Math.floor(312 / order.length)));
const size = $derived(Math.round(pitch * 0.6));
const cell = $derived(pitch - 12);
const across = (place: number) => `${Math.round((1e4 * (place - first)) / width) / 100}%`;
const middle = (id: number) => TOP + (order.indexOf(id) + 0.5) * pitch;
/** As its scripts print it, and no longer than two lines. */
const inEtcdsWords = (taken: Message) => {
  const text = messageLines(taken)
    .map((line) => line.trim())
    .join(' ');
  return text.length > 150 ? `${text.slice(0, 149)}…` : text;
};
const TONES = ['calm', 'green', 'blue', 'red'];
</script>

<Stage label={scenario.engine.caption(now, frame.events)} height={TOP + order.length * pitch + 4} hasLaneNames>
  {#snippet picture()}
    {#each { length: width }, i (i)}
      <svg x={across(first + i + 0.5)} overflow="visible"><text class="small" y="14" text-anchor="middle">{first + i}</text></svg>
    {/each}
    {#each rows as { id, hat, look } (id)}
      <g class="lane-label">
        <g data-shared-id="head {id}" transform="translate(0 {middle(id) + 4})"><Machine width={size} isHeadOnly isLeader={hat} gaze={[0.6, look]} /></g>
        <text class="label name" x={size / 2 + 4} y={middle(id) + 8}>S{id}</text>
      </g>
    {/each}
    {#each rows as { id, cells, last } (id)}
      {#if cells.length === 0}
        <svg x="0" y={middle(id)} overflow="visible"><text class="small" x="4" y="5">{last > 0 ? `its log ends at ${last}` : 'its log is empty'}</text></svg>
      {/if}
      {#each cells as { name, from, place, term, saved, compared } (name)}
        <svg x={across(place)} y={middle(id) - cell / 2} width="{100 / width}%" height={cell} overflow="visible">
          <g class="entry {TONES[term % 4]} {compared}" data-shared-id={name} data-from={from}>
            {#if saved}<rect class="side" x="1.5" y="3" width="92%" height="100%" rx="3" />{/if}
            <rect class="top" class:open={!saved} x="1.5" width="92%" height="100%" rx="3" />
            <text x="48%" y={cell / 2 + 5} text-anchor="middle">{term}</text>
          </g>
        </svg>
      {/each}
    {/each}
    {#each rows as { id, packet } (id)}
      {#if packet}
        <SharedElement name="message {now.at}" from="head {packet.from}" x={0} y={middle(id)}>
          <g class="packet"><Packet text={packet.text} width={44} height={24} state={packet.refused ? 'lost' : 'moving'} /></g>
        </SharedElement>
      {/if}
    {/each}
  {/snippet}
  {#snippet panel()}
    <p class="line">
      {#if moment.taken}<code>{inEtcdsWords(moment.taken)}</code>{:else}<span>Nothing was sent.</span>{/if}
      {#if moment.line > 0}<span>line {moment.line} of {run.name}</span>{/if}
    </p>
    <p>The number in an entry is the term in which it was written. Thick ones are known to be committed by the machine that holds them.</p>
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
    gap: 4px 20px;
    color: var(--soft);
  }
  code {
    color: var(--ink);
    font-size: 14px;
  }
  @container (max-width: 559px) {
    .lane-label {
      translate: calc(8px - var(--names));
    }
    .packet {
      translate: -17px;
      scale: 0.8;
    }
    .packet :global(text) {
      font-size: 15px;
    }
  }
</style>
