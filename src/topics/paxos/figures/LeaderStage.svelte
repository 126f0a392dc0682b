<script lang="ts">
import { hasPanelOutlet } from '#drawing/panel-outlet.svelte.ts';
import Value from '#drawing/Value.svelte';
import { getStage } from '#player/stage-context.ts';
import type { leaderEngine } from '../engine/leader/engine.ts';
import { MODEL } from '../engine/leader/position.ts';
import { valueName } from '../engine/spec/names.ts';
import BoardLegend from './BoardLegend.svelte';
import { getValueColour } from './colours.ts';
import BallotGrid from './grid/BallotGrid.svelte';
import { createGridLayout } from './grid/grid-layout.ts';
import { createLeaderView, describeRow } from './leader/leader-view.ts';

interface Props {
  /** Handler of the value buttons. Default: the action `choose`. */
  onchoose?: (value: number) => void;
}

/** R3's partial view of the board and a button per value. A proposal reveals the hidden votes. */
const stage = getStage<typeof leaderEngine>();
const { frame, controller } = $derived(stage);
const { onchoose = (value) => controller?.act({ type: 'choose', value }) }: Props = $props();
const leaderState = $derived(frame.state);
const view = $derived(createLeaderView(leaderState));
const proposed = $derived(leaderState.triedValues.at(-1) ?? null);
const label = $derived(view.rows.map(describeRow).join(' '));
const layout = createGridLayout({ rows: MODEL.acceptors, columns: MODEL.ballots, rowHeight: 40 });
</script>

{#snippet legend()}
  <BoardLegend marks={['vote', 'promise', 'closed', 'unknown', 'chosen', 'conflict']} />
{/snippet}

<BallotGrid {view} {layout} {label} legend={hasPanelOutlet() ? legend : undefined} />
<div class="choices" role="group" aria-label="Value to propose">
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
