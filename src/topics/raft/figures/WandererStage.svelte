<script lang="ts">
import Machine from '../../../drawing/Machine.svelte';
import Packet from '../../../drawing/Packet.svelte';
import SharedElement from '../../../drawing/SharedElement.svelte';
import Stage from '../../../drawing/Stage.svelte';
import { withCustomConfig } from '../../../lab/engine.ts';
import type { StageProps } from '../../../player/stage.ts';
import { leads, type WandererState } from '../engine/etcd/wanderer.ts';
import { tagOf } from './runs-view.ts';

/** Three machines on one wire. A cable can be pulled, and a machine loses patience when it is pressed. */
const { frame, scenario, controller }: StageProps = $props();
const now = $derived(frame.state as WandererState);
const { config, nodes, out, last } = $derived(now);

/** CSS pixels down; across, shares of the width. */
const MACHINE = { width: 100, middle: 132 } as const;
const BOTTOM = 230;
const WIRE = 276;
const across = (id: number) => `${Math.round((1e4 * (id - 0.5)) / 3) / 100}%`;
/** Where the last message has come to: whom it was for, or the cable that is out. */
const rest = $derived(last && (last.lost ? last.message.from : last.message.to));
const look = (id: number): [number, number] => {
  const other = last && (last.message.to === id ? last.message.from : last.message.to);
  return [other ? Math.sign(other - id) : 0, 0];
};

async function ask(preVote: boolean) {
  await controller?.open(withCustomConfig(scenario, { preVote }));
  controller?.playToEnd('through');
}
</script>

<Stage label={scenario.engine.caption(now, frame.events)} height={300} overlay={controller && presses}>
  {#snippet picture()}
    <line class="cable" x1={across(1)} x2={across(3)} y1={WIRE} y2={WIRE} />
    {#each nodes as node (node.id)}
      {@const isOut = out.includes(node.id)}
      <svg x={across(node.id)} overflow="visible">
        <line class="cable" y1={BOTTOM} y2={isOut ? BOTTOM + 10 : WIRE} />
        {#if isOut}<path class="plug" d="M-9 {BOTTOM + 10}h18v9h-18zM-5 {BOTTOM + 19}v6M5 {BOTTOM + 19}v6" />{/if}
        <g data-shared-id="machine {node.id}" transform="translate(0 {MACHINE.middle})">
          <g class="size">
            <Machine width={MACHINE.width} isLeader={leads(node)} gaze={look(node.id)}>
              <text class="term" y="-10" text-anchor="middle">term</text>
              <text class="number" y="24" text-anchor="middle">{node.term}</text>
            </Machine>
          </g>
        </g>
        <text class="strong" x={MACHINE.width / 2 + 8} y="60">S{node.id}</text>
      </svg>
    {/each}
    {#if last && rest}
      <SharedElement name="message {frame.index}" from="machine {last.message.from}" x={across(rest)} y={WIRE - 4} horizontalFirst>
        <Packet text={tagOf(last.message)} width={56} height={30} direction={last.message.to > last.message.from ? 'right' : 'left'} state={last.lost ? 'lost' : 'moving'} />
      </SharedElement>
    {/if}
  {/snippet}
  {#snippet panel()}
    {#if controller}
      <div class="variants" role="group" aria-label="Before an election">
        <button type="button" aria-pressed={!config.preVote} onclick={() => ask(false)}>Stand at once</button>
        <button type="button" aria-pressed={config.preVote} onclick={() => ask(true)}>Ask first (PreVote)</button>
      </div>
    {/if}
    <p>Press a cable to pull it or to plug it in, and a machine to let its timer run out.</p>
  {/snippet}
</Stage>

{#snippet presses()}
  <div>
    {#each nodes as { id } (id)}
      {#each [{ type: 'timeout', server: id, top: 40, height: 188 }, { type: 'cable', server: id, top: 230, height: 64 }] as { top, height, ...move } (move.type)}
        <button type="button" data-name="{move.type}-{id}" aria-label={scenario.engine.describe(now, move)} style="left: calc({across(id)} - 50px); top: {top}px; width: 100px; height: {height}px" onclick={() => controller?.act(move)}></button>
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
    gap: 8px;
    margin-bottom: 8px;
  }
  [aria-pressed='true'] {
    border-color: var(--accent);
    box-shadow: inset 0 0 0 1px var(--accent);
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
