<script lang="ts">
import type { Snippet } from 'svelte';
import { getStage } from '#player/stage-context.ts';
import { findOutcome, type simulatorEngine } from '../engine/simulator/engine.ts';
import { analyzeSetup } from '../engine/simulator/setup.ts';
import { changeSettings, replayOrder } from './commands.ts';
import LevelTable from './panel/LevelTable.svelte';
import Verdict from './panel/Verdict.svelte';
import DatabasePicture from './picture/DatabasePicture.svelte';
import type { GridView } from './picture/grid-view.ts';

/** Two sessions and their row versions, with the isolation levels and the invariant. */
interface Props {
  hasVersions?: boolean;
  canWait?: boolean;
  /** Grid of all interleavings. With it, the levels show their counts. */
  grid?: GridView;
  settings?: Snippet | undefined;
  /** Further content of the panel. */
  children?: Snippet;
}
const stage = getStage<typeof simulatorEngine>();
const { frame, scenario, controller } = $derived(stage);
const { hasVersions = true, canWait = true, grid, settings, children }: Props = $props();
const { setup, database } = $derived(frame.state);
</script>

<DatabasePicture
  {database}
  {hasVersions}
  {canWait}
  {grid}
  {settings}
  canRun={(txn) => !scenario.engine.refusalReason(frame.state, { type: 'run', txn })}
  onrun={controller && ((txn) => controller.act({ type: 'run', txn }))}
  onselect={controller && ((order) => replayOrder(controller, order))}
>
  {#snippet panel()}
    <div class="parts" class:counted={grid}>
      <div class="levels">
        <LevelTable
          system={setup.system}
          level={setup.level}
          getTally={grid && ((level) => analyzeSetup({ ...setup, level, second: undefined }).tally)}
          onchange={controller && ((level) => changeSettings(controller, setup, { level }))}
        />
      </div>
      <div class="verdict"><Verdict {database} outcome={findOutcome(frame.state)} /></div>
    </div>
    {@render children?.()}
  {/snippet}
</DatabasePicture>

<style>
.verdict {
  margin-top: 6px;
  padding-top: 2px;
  border-top: 1px solid var(--rule);
}
@container (width >= 600px) {
  .parts {
    display: grid;
    grid-template-columns: 260px minmax(0, 1fr);
    gap: 18px;
  }
  .verdict {
    margin: 0;
    padding: 0 0 0 12px;
    border-top: 0;
    border-left: 1px solid var(--rule);
  }
}
/* Above the text of a phone there is room for one part. The picture's heading names the level. */
@media (width < 600px) {
  :global(.teaching) {
    .parts:not(.counted) > .levels,
    .counted > .verdict {
      display: none;
    }
    .verdict {
      margin: -5px 0 -2px;
      padding: 0;
      border: 0;
    }
  }
}
</style>
