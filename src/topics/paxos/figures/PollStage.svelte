<script lang="ts">
import { range } from 'd3-array';
import Machine from '../../../drawing/Machine.svelte';
import SharedElement from '../../../drawing/SharedElement.svelte';
import Stage from '../../../drawing/Stage.svelte';
import Value from '../../../drawing/Value.svelte';
import type { StageProps } from '../../../player/stage.ts';
import { memberName, valueName } from '../engine/game/names.ts';
import { openValues, type PollState, tallyOf, winnerOf } from '../engine/poll/poll.ts';
import { majorityOf } from '../engine/spec/board.ts';
import { NONE } from '../engine/spec/types.ts';
import { colourOf } from './colours.ts';

/** Each machine puts one vote into its cell; below, each value has the places that it must fill. */
const { frame, scenario, controller }: StageProps = $props();
const now = $derived(frame.state as PollState);
const needed = $derived(majorityOf(now.members));
const open = $derived(openValues(now));
const won = $derived(winnerOf(now));

/** CSS pixels: a row for each machine, then the count. */
const ROW = 48;
const PIECE = 30;
const middle = (member: number) => member * ROW + ROW / 2 - 2;
const count = $derived(now.members * ROW + 10);
/** Shares of the width, in percent: the cell, and then what may be put into it. */
const CELL = 26;
const choice = (value: number) => 34 + value * 20;
const place = (value: number, i: number) => `${(100 / now.values) * (value + 0.2 + 0.26 * i)}%`;
</script>

<Stage label={scenario.engine.caption(frame.state, frame.events)} height={count + 58} hasLaneNames overlay={controller && presses}>
  {#snippet picture()}
    {#each range(now.members) as member (member)}
      {@const vote = now.votes[member]!}
      <text class="lane" x="-54" y={middle(member) + 5} text-anchor="end">{memberName(member)}</text>
      <svg x="-28" y={middle(member)} overflow="visible"><Machine isHeadOnly width={34} gaze={[0.8, 0]} /></svg>
      <rect class="cell" width="{CELL}%" y={member * ROW} height={ROW - 4} rx="3" />
      {#each range(now.values) as value (value)}
        {#if vote !== value}
          <svg class:gone={vote !== NONE} x="{choice(value) + 8}%" y={middle(member)} overflow="visible"><Value colour={colourOf(value)} size={PIECE * 0.8} state="open" /></svg>
        {/if}
      {/each}
      {#if vote !== NONE}
        <SharedElement name="vote {member}" from="choice {member} {vote}" x="{CELL / 2}%" y={middle(member)}><Value colour={colourOf(vote)} size={PIECE} /></SharedElement>
      {/if}
    {/each}
    <line class="rule" x1="-80" x2="100%" y1={count - 6} y2={count - 6} />
    <text class="small" x="-12" y={count + 24} text-anchor="end">it takes {needed}</text>
    {#each range(now.values) as value (value)}
      {@const votes = Math.min(needed, tallyOf(now, value))}
      {#each range(needed) as i (i)}
        {#if i < votes}
          <SharedElement name="count {value} {i}" x={place(value, i)} y={count + 18} isDelayed><Value colour={colourOf(value)} size={22} /></SharedElement>
        {:else}
          <circle class="spot" cx={place(value, i)} cy={count + 18} r="5" />
        {/if}
      {/each}
      <text class="small" class:won={won === value} x={place(value, (needed - 1) / 2)} y={count + 48} text-anchor="middle">{won === value ? 'has won' : open.includes(value) ? 'can win' : 'cannot win'}</text>
    {/each}
  {/snippet}
</Stage>

{#snippet presses()}
  <div>
    {#each range(now.members) as member (member)}
      {#each range(now.values) as value (value)}
        <button type="button" data-shared-id="choice {member} {value}" data-name="cast-{member}-{value}" aria-label="{memberName(member)} votes {valueName(value)}{now.votes[member] === NONE ? '' : ', which is refused'}" style="left: {choice(value)}%; width: 16%; top: {member * ROW}px; height: {ROW - 4}px" onclick={() => controller?.act({ type: 'cast', member, value })}></button>
      {/each}
    {/each}
  </div>
{/snippet}

<style>
  .cell {
    fill: light-dark(var(--card), var(--paper));
  }
  .gone {
    opacity: 0.25;
  }
  .spot {
    fill: var(--rule);
  }
  .won {
    fill: var(--ink);
    font-weight: 700;
  }
</style>
