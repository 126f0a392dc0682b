<script lang="ts">
import { range } from 'd3-array';
import { capitalize } from '#core/format.ts';
import { provideFacts } from '#drawing/panel-outlet.svelte.ts';
import Value from '#drawing/Value.svelte';
import { getStage } from '#player/stage-context.ts';
import { memberName, valueName } from '../engine/game/names.ts';
import type { pollEngine } from '../engine/majority-vote/poll.ts';
import { NONE } from '../engine/spec/types.ts';
import BoardLegend from './BoardLegend.svelte';
import { getValueColour } from './colours.ts';
import BallotGrid from './grid/BallotGrid.svelte';
import { createGridLayout } from './grid/grid-layout.ts';
import { createPollView, listTallies } from './poll/poll-view.ts';

/** One ballot without a proposer: each acceptor picks a value, and the panel counts them. */
const stage = getStage<typeof pollEngine>();
const { frame, controller } = $derived(stage);
const pollState = $derived(frame.state);
const members = $derived(range(pollState.members));
const values = $derived(range(pollState.values));
const layout = $derived(createGridLayout({ rows: members.length, columns: 1, rowHeight: 48 }));
const getPlace = (value: number): number => (value + 0.5) / values.length;

provideFacts(() =>
  listTallies(pollState).map(({ value, count, needed, outcome }) => ({
    name: capitalize(valueName(value)),
    value: `${count} of ${needed}, ${outcome}`,
  })),
);
</script>

<BallotGrid
  view={createPollView(frame)}
  {layout}
  getValuePlace={({ votes }) => getPlace(votes[0]!)}
  panelWidth={400}
  isPanelBrief
>
  {#snippet extra()}
    {#each members.filter((member) => pollState.votes[member] === NONE) as member (member)}
      {#each values as value (value)}
        <svg x={layout.getX(0, getPlace(value))} y={layout.getMiddle(member)} overflow="visible">
          <Value colour={getValueColour(value)} size={28} state="open" />
        </svg>
      {/each}
    {/each}
  {/snippet}
  {#snippet overlay()}
    {#if controller}
      <div>
        {#each members as member (member)}
          {#each values as value (value)}
            <button
              type="button"
              data-name="cast-{member}-{value}"
              aria-label="{memberName(member)} accepts {valueName(value)}"
              style="{layout.getCellStyle(member, 0)}; left: {layout.getX(
                0,
                value / values.length,
              )}; width: calc({layout.cellWidth} / {values.length})"
              onclick={() => controller.act({ type: 'cast', member, value })}
            ></button>
          {/each}
        {/each}
      </div>
    {/if}
  {/snippet}
  {#snippet panel()}
    <table>
      <thead>
        <tr><th>Value</th><th>Accepted by</th><th>Outcome</th></tr>
      </thead>
      <tbody>
        {#each listTallies(pollState) as { value, count, needed, outcome } (value)}
          <tr>
            <td><b>{capitalize(valueName(value))}</b></td>
            <td>
              <span class="tally">
                <svg width={needed * 22} height="22" aria-hidden="true">
                  {#each range(needed) as i (i)}
                    <g transform="translate({10 + 22 * i} 10)">
                      <Value
                        colour={getValueColour(value)}
                        size={16}
                        text=""
                        state={i < count ? 'held' : 'open'}
                      />
                    </g>
                  {/each}
                </svg>
                {count} of {needed}
              </span>
            </td>
            <td class={outcome}>{outcome}</td>
          </tr>
        {/each}
      </tbody>
    </table>
  {/snippet}
  {#snippet legend()}<BoardLegend marks={['vote', 'possible', 'changed', 'chosen']} />{/snippet}
</BallotGrid>

<style>
table {
  display: table;
  margin: 0;
  table-layout: fixed;
}
th:nth-child(2) {
  width: 46%;
}
td {
  height: 58px;
  font-size: 15px;
}
.tally {
  display: flex;
  align-items: center;
  gap: 4px;
  white-space: nowrap;
}
.chosen {
  font-weight: 700;
}
.impossible {
  color: var(--danger-ink);
}
@media (max-width: 963px) {
  td {
    height: 30px;
    font-size: 13px;
  }
}
</style>
