<script lang="ts">
import Button from '#drawing/controls/Button.svelte';
import Toggle from '#drawing/controls/Toggle.svelte';
import { getStage } from '#player/stage-context.ts';
import { getSupportedLevel } from '../engine/display/level-names.ts';
import { type explorationEngine, exploreAll } from '../engine/exploration/engine.ts';
import type { Exploration } from '../engine/exploration/setup.ts';
import { createInitialState } from '../engine/scheduler.ts';
import { listSteps } from '../engine/steps.ts';
import DatabaseMenu from './panel/DatabaseMenu.svelte';
import LevelTable from './panel/LevelTable.svelte';
import Verdict from './panel/Verdict.svelte';
import DatabasePicture from './picture/DatabasePicture.svelte';
import { createGridView } from './picture/grid-view.ts';

/** Stage that reveals one interleaving per step, and shows its statements in the sessions. */
const stage = getStage<typeof explorationEngine>();
const { frame, frames, scenario, controller } = $derived(stage);
const { exploration, revealedCount, replay } = $derived(frame.state);
const { config, tiles, tally } = $derived(exploreAll(exploration));
const isComplete = $derived(revealedCount === tiles.length);
/** Outcome in the sessions: the one last revealed, or an anomalous one beside the summary. */
const shown = $derived(
  (isComplete && tiles.find(({ order }) => order === tally.nearest?.order)) ||
    tiles[isComplete ? Math.floor(tiles.length / 2) : revealedCount - 1],
);
const database = $derived.by(() => {
  const start = createInitialState(config);
  return replay?.state ?? listSteps(start, shown?.sent ?? []).at(-1)?.state ?? start;
});
const outcome = $derived(tiles.find(({ sent }) => sent.join() === database.sendOrder.join()));

/** Starts a replay, replacing one that has just been started. */
function open(order: string): void {
  const action = { type: 'open', order } as const;
  const isOpen = controller?.lastAction?.type === 'open';
  if (replay && isOpen) controller?.replaceLastAction?.(action);
  else controller?.act(action);
}
/** Returns to the last frame without a replay. */
const close = () =>
  controller?.goToFrame(frames.slice(0, frame.index).findLastIndex(({ state }) => !state.replay));

function changeSettings(patch: Partial<Exploration>): void {
  const { system, level, again } = { ...exploration, ...patch };
  controller?.act({ type: 'at', system, level: getSupportedLevel(system, level), again });
}
</script>

<DatabasePicture
  {database}
  hasVersions={replay !== null && exploration.own !== undefined}
  grid={replay && exploration.own
    ? undefined
    : createGridView(config, tiles, database.sendOrder, revealedCount)}
  canRun={(txn) => !scenario.engine.refusalReason(frame.state, { type: 'press', txn })}
  onrun={controller && replay ? (txn) => controller.act({ type: 'press', txn }) : undefined}
  onselect={controller && open}
  settings={controller && !exploration.own ? settings : undefined}
  action={controller && replay ? back : undefined}
>
  {#snippet panel()}
    {#if !exploration.own}
      <LevelTable
        system={exploration.system}
        level={exploration.level}
        getTally={(level) => (isComplete ? exploreAll({ ...exploration, level }).tally : null)}
        onchange={(level) => changeSettings({ level })}
      />
    {/if}
    <Verdict {database} {outcome} />
  {/snippet}
</DatabasePicture>

{#snippet settings()}
  <DatabaseMenu system={exploration.system} onchange={(system) => changeSettings({ system })} />
  <div>
    <Toggle
      isOptional
      isOn={!!exploration.again}
      ontoggle={() => changeSettings({ again: !exploration.again })}
    >
      Retry aborted transactions
    </Toggle>
  </div>
{/snippet}

{#snippet back()}
  <Button onclick={close}>All interleavings</Button>
{/snippet}

<style>
div {
  max-width: 240px;
  margin-top: 4px;
}
</style>
