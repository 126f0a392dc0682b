<script lang="ts">
import Button from '#drawing/controls/Button.svelte';
import ButtonRow from '#drawing/controls/ButtonRow.svelte';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import { interpolate } from '#player/motion/interpolation.svelte.ts';
import { getStage } from '#player/stage-context.ts';
import { LEVER_IDS, LEVERS, type LeverId } from '../engine/levers.ts';
import { countCohorts } from '../engine/measure.ts';
import {
  countLostOnCall,
  isOnCallJudged,
  isPlanFinal,
  LOCKED_LEVERS,
  ON_CALL_END,
  type onCallEngine,
  PAGED_AT,
  playPlan,
} from '../games/on-call.ts';
import AttemptLegend from './AttemptLegend.svelte';
import CohortColumns from './CohortColumns.svelte';
import ServerLane from './ServerLane.svelte';

const stage = getStage<typeof onCallEngine>();
const { frame, controller } = $derived(stage);
const game = $derived(frame.state);
const getTime = interpolate(() => game.now);
const now = $derived(getTime());
const isJudged = $derived(isOnCallJudged(game));
const isWon = $derived(isJudged && countLostOnCall(game.trace) === 0);
const pagedX = toPercent(PAGED_AT / ON_CALL_END);

/** Returns the note on a button: its place in the plan, its lock, or what it does alone once unlocked. */
function getNote(lever: LeverId): string {
  if (!LOCKED_LEVERS.includes(lever))
    return game.plan
      .flatMap((each, i) => (each === lever ? [['first', 'second'][i]] : []))
      .join(', ');
  return isWon ? `alone: ${countLostOnCall(playPlan([lever])) || 'none'} failed` : 'locked';
}
</script>

<Stage height={140}>
  {#snippet picture()}
    <ServerLane trace={game.trace} {now} title="Server" />
    <CohortColumns
      cohorts={countCohorts(game.trace, 1000, isJudged && now === game.now ? undefined : now)}
      count={ON_CALL_END / 1000}
      overdueCount={Math.floor(now / 1000 - 0.999)}
      y={84}
      height={34}
    />
    <line class="paged" x1={pagedX} x2={pagedX} y1="80" y2="138" />
    <text class="small" x={pagedX} dx="-5" y="135" text-anchor="end">succeeded</text>
    <text class="small" x={pagedX} dx="5" y="135">after your first action</text>
  {/snippet}
  {#snippet legend()}<AttemptLegend />{/snippet}
</Stage>
<div class="levers">
  <ButtonRow columns={5}>
    {#each LEVER_IDS as lever (lever)}
      {const note = $derived(getNote(lever))}
      <Button
        isRefused={note === 'locked'}
        isPressed={game.plan.includes(lever)}
        disabled={!controller || (isPlanFinal(game) && !note)}
        data-name={lever}
        onclick={() => controller?.act({ type: 'press', lever })}
      >
        {LEVERS[lever].label}{#if note}<small>{note}</small>{/if}
      </Button>
    {/each}
    <Button
      disabled={!controller || game.plan.length === 0 || isPlanFinal(game)}
      data-name="watch"
      onclick={() => controller?.act({ type: 'watch' })}
    >
      Wait and see
    </Button>
  </ButtonRow>
</div>

<style>
.paged {
  stroke: var(--ink);
  stroke-width: 1.5;
}
.levers {
  margin-top: 10px;
  font-size: 15px;
}
small {
  display: block;
  font-size: 13px;
  font-weight: 400;
}
@container (max-width: 699px) {
  .levers > :global(.button-row.columns) {
    grid-template-columns: repeat(2, 1fr);
  }
}
</style>
