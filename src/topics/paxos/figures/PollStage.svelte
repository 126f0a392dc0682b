<script lang="ts">
import { range } from 'd3-array';
import Machine from '#drawing/Machine.svelte';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import Value from '#drawing/Value.svelte';
import type { StageProps } from '#player/stage.ts';
import { memberName, valueName } from '../engine/game/names.ts';
import {
  countVotes,
  getMajorityValue,
  listViableValues,
  type pollEngine,
} from '../engine/majority-vote/poll.ts';
import { getMajoritySize } from '../engine/spec/model-config.ts';
import { NONE } from '../engine/spec/types.ts';
import BoardLegend from './BoardLegend.svelte';
import { getValueColour } from './colours.ts';

/** One row per member with its vote, and below a tally per value. */
const { frame, controller }: StageProps<typeof pollEngine> = $props();
const pollState = $derived(frame.state);
const majority = $derived(getMajoritySize(pollState.members));
const viableValues = $derived(listViableValues(pollState));
const winner = $derived(getMajorityValue(pollState));

/** CSS pixels: a row for each machine, then the count. */
const ROW_HEIGHT = 48;
const PIECE_SIZE = 30;
const middle = (member: number) => member * ROW_HEIGHT + ROW_HEIGHT / 2 - 2;
const tallyY = $derived(pollState.members * ROW_HEIGHT + 10);
/** Width of the vote cell; the buttons for the values follow it. */
const CELL_WIDTH_PERCENT = 16;
const choiceWidth = $derived((100 - CELL_WIDTH_PERCENT) / pollState.values);
const choiceX = (value: number, share = 0.5) =>
  `${CELL_WIDTH_PERCENT + (value + share) * choiceWidth}%`;
/** Offset of a tally's piece from the centre of its value's column. */
const tallyShift = (i: number) => `translate(${18 * (i - (majority - 1) / 2)})`;
</script>

<Stage height={tallyY + 58} hasLaneNames overlay={controller && presses}>
  {#snippet picture()}
    {#each range(pollState.members) as member (member)}
      {@const vote = pollState.votes[member]!}
      <text class="lane" x="-54" y={middle(member) + 5} text-anchor="end">
        {memberName(member)}
      </text>
      <svg x="-28" y={middle(member)} overflow="visible">
        <Machine isHeadOnly width={34} gaze={[0.8, 0]} />
      </svg>
      <rect
        class="cell"
        width="{CELL_WIDTH_PERCENT}%"
        y={member * ROW_HEIGHT}
        height={ROW_HEIGHT - 4}
        rx="3"
      />
      {#each range(pollState.values) as value (value)}
        {#if vote !== value}
          <svg class:gone={vote !== NONE} x={choiceX(value)} y={middle(member)} overflow="visible">
            <Value colour={getValueColour(value)} size={PIECE_SIZE * 0.8} state="open" />
          </svg>
        {/if}
      {/each}
      {#if vote !== NONE}
        <SharedElement
          name="vote {member}"
          from="choice {member} {vote}"
          x="{CELL_WIDTH_PERCENT / 2}%"
          y={middle(member)}
        >
          <Value colour={getValueColour(vote)} size={PIECE_SIZE} />
        </SharedElement>
      {/if}
    {/each}
    <line class="rule" x1="-80" x2="100%" y1={tallyY - 6} y2={tallyY - 6} />
    <text class="small" x="-12" y={tallyY + 24} text-anchor="end">it takes {majority}</text>
    {#each range(pollState.values) as value (value)}
      {@const votes = Math.min(majority, countVotes(pollState, value))}
      {#each range(majority) as i (i)}
        {#if i < votes}
          <SharedElement name="count {value} {i}" x={choiceX(value)} y={tallyY + 18} isDelayed>
            <g transform={tallyShift(i)}>
              <Value colour={getValueColour(value)} size={15} text="" />
            </g>
          </SharedElement>
        {:else}
          <circle
            class="spot"
            cx={choiceX(value)}
            transform={tallyShift(i)}
            cy={tallyY + 18}
            r="5"
          />
        {/if}
      {/each}
      <text
        class="small"
        class:won={winner === value}
        x={choiceX(value)}
        y={tallyY + 48}
        text-anchor="middle"
      >
        {winner === value ? 'has won' : viableValues.includes(value) ? 'can win' : 'is out'}
      </text>
    {/each}
  {/snippet}
  {#snippet legend()}<BoardLegend marks={['vote', 'possible']} />{/snippet}
</Stage>

{#snippet presses()}
  <div>
    {#each range(pollState.members) as member (member)}
      {#each range(pollState.values) as value (value)}
        <button
          type="button"
          data-shared-id="choice {member} {value}"
          data-name="cast-{member}-{value}"
          aria-label="{memberName(member)} votes {valueName(value)}{pollState.votes[member] === NONE
            ? ''
            : ', which is refused'}"
          style="left: {choiceX(value, 0)}; width: {choiceWidth}%; top: {member *
            ROW_HEIGHT}px; height: {ROW_HEIGHT - 4}px"
          onclick={() => controller?.act({ type: 'cast', member, value })}
        ></button>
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
