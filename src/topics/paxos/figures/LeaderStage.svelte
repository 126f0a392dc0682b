<script lang="ts">
import Hat from '#drawing/Hat.svelte';
import Machine from '#drawing/Machine.svelte';
import { hasPanelOutlet } from '#drawing/panel-outlet.svelte.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import Value from '#drawing/Value.svelte';
import type { StageProps } from '#player/stage.ts';
import type { leaderEngine } from '../engine/leader/engine.ts';
import { BALLOT, LEADER, MODEL } from '../engine/leader/position.ts';
import { listChosen } from '../engine/spec/chosen.ts';
import { valueName } from '../engine/spec/names.ts';
import BoardLegend from './BoardLegend.svelte';
import { getValueColour } from './colours.ts';
import { createLeaderRows } from './leader/leader-view.ts';

interface Props extends StageProps<typeof leaderEngine> {
  /** Handler of the value buttons. Default: the action `choose`. */
  onchoose?: (value: number) => void;
}

/** R3's partial view of the board and a button per value. A proposal reveals the hidden votes. */
const {
  frame,
  scenario,
  controller,
  onchoose = (value) => controller?.act({ type: 'choose', value }),
}: Props = $props();
const leaderState = $derived(frame.state);
const rows = $derived(createLeaderRows(leaderState));
const hasDisagreement = $derived(
  new Set(listChosen(leaderState.spec).map(({ value }) => value)).size > 1,
);
const proposed = $derived(leaderState.triedValues.at(-1) ?? null);
const label = $derived(
  [
    scenario.engine.caption(frame.state, frame.events),
    ...rows.map(({ ariaLabel }) => ariaLabel),
  ].join(' '),
);

/** CSS pixels: the numbers of the ballots, then a row each. */
const HEADER_HEIGHT = 24;
const ROW_HEIGHT = 44;
const y = (member: number) => HEADER_HEIGHT + member * ROW_HEIGHT;
const middle = (member: number) => y(member) + ROW_HEIGHT / 2 - 2;
const columnX = (ballot: number, share = 0) =>
  `${(100 * (ballot + 0.98 * share)) / MODEL.ballots}%`;
const width = `${98 / MODEL.ballots}%`;
</script>

{#snippet legend()}
  <BoardLegend marks={['leader', 'vote', 'promise', 'closed', 'unknown', 'chosen']} />
{/snippet}

<Stage
  {label}
  height={HEADER_HEIGHT + ROW_HEIGHT * rows.length}
  hasLaneNames
  legend={hasPanelOutlet() ? legend : undefined}
>
  {#snippet picture()}
    <rect
      class="focus"
      x={columnX(BALLOT)}
      {width}
      y="1"
      height={HEADER_HEIGHT + ROW_HEIGHT * rows.length - 3}
      rx="5"
    />
    {#each { length: MODEL.ballots }, ballot}
      <text class="strong mono" x={columnX(ballot, 0.5)} y="17" text-anchor="middle">{ballot}</text>
    {/each}
    {#each rows as { member, name, note, isSilent, cells } (member)}
      <text class="name" x="-48" y={middle(member) - 1} text-anchor="end">{name}</text>
      <text class="small" x="-48" y={middle(member) + 14} text-anchor="end">
        {note}{#if note !== 'you' && !isSilent}<tspan class="wide">&nbsp;answer</tspan>{/if}
      </text>
      <svg x="-24" y={middle(member)} overflow="visible">
        <Machine isHeadOnly width={33} {isSilent} gaze={[0.8, 0]} />
      </svg>
      {#each cells as { ballot, isUnknown, isClosed, isInChosenQuorum } (ballot)}
        <rect
          class="cell"
          class:fog={isUnknown}
          class:shut={isClosed}
          class:won={isInChosenQuorum}
          class:lost={isInChosenQuorum && hasDisagreement}
          data-shared-id="cell {member} {ballot}"
          data-motion-phase="2"
          x={columnX(ballot)}
          {width}
          y={y(member)}
          height={ROW_HEIGHT - 4}
          rx="3"
        />
        {#if isUnknown}<text
            class="soft"
            x={columnX(ballot, 0.5)}
            y={middle(member) + 6}
            text-anchor="middle"
          >
            ?
          </text>{/if}
      {/each}
    {/each}
    {#each rows as { member, promisedBallot, cells } (member)}
      {#if promisedBallot !== null}
        <rect
          class="wall"
          data-shared-id="wall {member}"
          data-motion-phase="2"
          x={columnX(promisedBallot)}
          width="7"
          y={y(member) - 2}
          height={ROW_HEIGHT}
          transform="translate(-6)"
        />
      {/if}
      {#each cells as { ballot, vote } (ballot)}
        {#if vote !== null}
          <SharedElement
            name="vote {ballot} {member}"
            from="proposal"
            x={columnX(ballot, 0.5)}
            y={middle(member)}
          >
            <Value colour={getValueColour(vote)} size={28} />
          </SharedElement>
        {:else if ballot === BALLOT && member === LEADER}
          <SharedElement name="proposal" x={columnX(ballot, 0.5)} y={middle(member) + 5}>
            <Value
              colour={getValueColour(proposed ?? 1)}
              size={24}
              state="open"
              text={proposed === null ? '?' : undefined}
            />
          </SharedElement>
          <svg x={columnX(ballot, 0.5)} y={middle(member) - 7} overflow="visible">
            <Hat width={24} />
          </svg>
        {/if}
      {/each}
    {/each}
  {/snippet}
</Stage>
<div class="choices" role="group" aria-label="The colour that you propose">
  {#each { length: MODEL.values }, value}
    {@const wasTried = leaderState.triedValues.includes(value)}
    <button
      type="button"
      class="button"
      data-name="choose-{value}"
      aria-disabled={!controller || wasTried}
      class:tried={wasTried}
      onclick={() => onchoose(value)}
    >
      <svg width="38" height="40" viewBox="-19 -19 38 40" aria-hidden="true">
        <Value
          colour={getValueColour(value)}
          size={30}
          state={wasTried && value !== proposed ? 'trail' : 'held'}
        />
      </svg>
      {valueName(value)}
    </button>
  {/each}
</div>

<style>
.focus {
  fill: var(--active-wash);
  stroke: var(--active-line);
  stroke-width: 1.5;
}
.name {
  font-size: 16px;
  font-weight: 700;
}
/* The card and well colours have too little contrast in dark mode. */
.cell {
  fill: light-dark(var(--card), var(--paper));
}
.cell.shut {
  fill: light-dark(var(--well), var(--board));
  stroke: light-dark(transparent, var(--rule));
}
.cell.fog {
  fill: none;
  stroke: var(--edge);
  stroke-dasharray: 3 5;
}
.cell.won {
  stroke: var(--ink);
  stroke-width: 3;
}
.cell.lost {
  stroke: var(--danger);
  stroke-width: 4;
}
.choices {
  display: flex;
  justify-content: center;
  gap: 10px;
  margin: 8px 0 4px;
}
button {
  display: flex;
  flex: 0 1 170px;
  align-items: center;
  justify-content: center;
  gap: 8px;
  min-height: 46px;
  padding: 2px 10px;
  box-shadow: 0 3px 0 var(--edge);
  font-size: 17px;
}
.tried {
  box-shadow: none;
  color: var(--soft);
  cursor: default;
}
@container (max-width: 559px) {
  .wide {
    display: none;
  }
  .choices {
    gap: 6px;
  }
  button {
    gap: 4px;
    padding: 2px 4px;
    font-size: 15px;
  }
}
:global(html:not([data-js])) button {
  visibility: hidden;
}
@media print {
  button {
    display: none;
  }
}
</style>
