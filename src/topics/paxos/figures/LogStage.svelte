<script lang="ts">
import Button from '#drawing/controls/Button.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Machine from '#drawing/Machine.svelte';
import { provideFacts } from '#drawing/panel-outlet.svelte.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import type { RefusedAction } from '#player/stage.ts';
import { getStage } from '#player/stage-context.ts';
import type { logEngine } from '../engine/log/engine.ts';
import { memberName } from '../engine/log/names.ts';
import { rules } from '../engine/log/rules.ts';
import type { Command } from '../engine/log/types.ts';
import { describeLog, formatCommand } from './log/describe-log.ts';
import FeedbackPanel from './log/FeedbackPanel.svelte';
import LogButtons from './log/LogButtons.svelte';
import { getRowY, layOutSlots, ROW_HEIGHT } from './log/layout.ts';
import {
  createLogFeedback,
  findHint,
  getHintTarget,
  type LogIntent,
} from './log/log-interaction.ts';
import { createLogView, type LogFrame } from './log/log-view.ts';
import ReasonMark from './log/ReasonMark.svelte';

/** A row for each member's copy of the log, a column for each slot. */
const stage = getStage<typeof logEngine>();
const { frame, controller } = $derived(stage);
const logState = $derived(frame.state);
const view = $derived(createLogView(frame));
const leader = $derived(view.rows.find((row) => row.isLeader)?.member ?? null);

/** Menu opened for a slot or member. Another frame closes it; a later refusal takes precedence. */
interface OpenMenu {
  readonly state: LogFrame['state'];
  readonly priorRefusal: RefusedAction<typeof logEngine> | null | undefined;
  readonly slot?: number;
  readonly member?: number;
}
let lastMenu = $state.raw<OpenMenu | null>(null);
const activeMenu = $derived(lastMenu?.state === logState ? lastMenu : null);
const refusal = $derived(
  activeMenu && controller?.refusedAction === activeMenu.priorRefusal
    ? null
    : controller?.refusedAction,
);
const refusedAction = $derived(refusal?.action ?? null);
const feedback = $derived(
  createLogFeedback(logState, {
    refusedAction,
    slot: activeMenu?.slot ?? null,
    member: activeMenu?.member ?? null,
  }),
);
/** A reader who only watches needs no hint. */
const hintTarget = $derived(
  controller?.isOwnRun ? getHintTarget(logState, findHint(logState)) : null,
);
const reasons = $derived(
  ((refusedAction && rules.getRefusal(logState, refusedAction)?.reasons) || []).flatMap(
    ({ cells }, i) =>
      cells.flatMap(({ member, slot }) => (slot === null ? [] : [{ member, slot, number: i + 1 }])),
  ),
);

const footerY = $derived(getRowY(view.rows.length) + 4);
const slots = $derived(view.columns.length);
const { left, centre, width } = $derived(layOutSlots(slots));

function press(intent: LogIntent) {
  if (intent.type !== 'choose') return controller?.act(intent);
  lastMenu = { state: logState, priorRefusal: controller?.refusedAction, slot: intent.slot };
}

function pickMember(member: number) {
  const closes = activeMenu?.member === member;
  lastMenu = closes ? null : { state: logState, priorRefusal: controller?.refusedAction, member };
  controller?.select('member', closes ? null : member);
}

provideFacts(() => [
  { name: 'Pending commands', value: view.pendingCommands.join(', ') || 'none' },
]);

describePicture(() => describeLog(view));
</script>

{#snippet entry(value: Command, known: boolean)}
  <svg class={['entry', { known }]} x="-50%" y="-13" width="100%" height="26" overflow="visible">
    <rect x="6%" width="88%" height="24" rx="4" />
    <text x="50%" y="17" text-anchor="middle">{formatCommand(value)}</text>
  </svg>
{/snippet}

<Stage
  height={footerY + 38}
  hasLaneNames
  panelHeight={{ narrow: 220 }}
  overlay={controller && presses}
>
  {#snippet picture()}
    {#each view.columns as { slot } (slot)}
      <rect
        class="column"
        x={left(slot)}
        {width}
        y="2"
        height={footerY + 32}
        data-part="slot {slot + 1}"
        data-stays
      />
      <text class="lane" x={centre(slot)} y="16" text-anchor="middle">
        <tspan class="wide">Slot&nbsp;</tspan>{slot + 1}
      </text>
    {/each}
    <text class="lane" x="-12" y="11" text-anchor="end">
      <tspan class="wide">Acceptors</tspan><tspan class="narrow">Slot</tspan>
    </text>
    {#each view.rows as { member, name, isUp, isLeader, appliedCount, cells } (member)}
      <text
        class={['lane', { picked: controller?.selection.member === member }]}
        x="-54"
        y={getRowY(member) + 19}
        text-anchor="end"
      >
        {name}
      </text>
      <text
        class="small note"
        data-shared-id="role {member}"
        data-motion-phase="2"
        x="-54"
        y={getRowY(member) + 35}
        text-anchor="end"
      >
        {isUp ? (isLeader ? 'leader' : '') : 'crashed'}
      </text>
      <svg x="-28" y={getRowY(member) + 23} overflow="visible">
        <Machine isHeadOnly width={34} isSilent={!isUp} {isLeader} gaze={[0.8, 0]} />
      </svg>
      {#each cells as { slot, isGap, isChosen } (slot)}
        <rect
          class={[
            'cell',
            {
              gap: isGap,
              chosen: isChosen,
              useful:
                hintTarget?.kind === 'cell' &&
                hintTarget.member === member &&
                hintTarget.slot === slot,
            },
          ]}
          data-shared-id="cell {member} {slot}"
          data-part="{name} slot {slot + 1}"
          data-part-of="slot {slot + 1}"
          data-motion-phase="2"
          x={left(slot)}
          {width}
          y={getRowY(member)}
          height={ROW_HEIGHT - 8}
          rx="3"
        />
        {#if isGap}
          <text
            class="small wrong"
            x={centre(slot)}
            y={getRowY(member) + 25}
            text-anchor="middle"
            data-part-of="slot {slot + 1}"
          >
            gap
          </text>
        {/if}
      {/each}
      {#if appliedCount > 0}
        <line
          data-shared-id="prefix {member}"
          data-motion-phase="2"
          class="applied"
          data-part=""
          x2="{(100 * appliedCount) / slots - 0.3}%"
          y1={getRowY(member) + ROW_HEIGHT - 5}
          y2={getRowY(member) + ROW_HEIGHT - 5}
        />
      {/if}
    {/each}
    {#each view.rows as { member, name, cells } (member)}
      {#each cells as { slot, value, isLearned } (slot)}
        {#if value !== null}
          <svg
            x={left(slot)}
            {width}
            y={getRowY(member) + 8}
            height="26"
            overflow="visible"
            data-part-of="slot {slot + 1}, {name} slot {slot + 1}"
          >
            <SharedElement
              name="entry {member} {slot}"
              from={leader === null || leader === member ? undefined : `entry ${leader} ${slot}`}
              x="50%"
              y={13}
            >
              {@render entry(value, isLearned)}
            </SharedElement>
          </svg>
        {/if}
      {/each}
    {/each}
    <line class="rule" x1="-110" x2="100%" y1={footerY - 4} y2={footerY - 4} />
    <text class="small" x="-12" y={footerY + 20} text-anchor="end">
      {leader === null
        ? 'no leader'
        : view.columns.some(({ plan }) => plan)
          ? `${memberName(leader)}’s plan`
          : 'status'}
    </text>
    {#each view.columns as { slot, plan, label, shortLabel, status } (slot)}
      <text
        class={[
          'small plan',
          { gap: status === 'gap', todo: plan && !['known', 'sent', 'free'].includes(plan.label) },
        ]}
        data-part-of="slot {slot + 1}"
        x={centre(slot)}
        y={footerY + 14}
        text-anchor="middle"
      >
        <tspan class="wide">{plan?.label ?? label}</tspan><tspan class="narrow">
          {plan ? (plan.kind === 'known' ? '✓' : plan.label) : shortLabel}
        </tspan>
      </text>
      {#if plan?.value && plan.kind !== 'known' && plan.kind !== 'proposed'}
        <text
          class="small mono"
          x={centre(slot)}
          y={footerY + 30}
          text-anchor="middle"
          data-part-of="slot {slot + 1}"
        >
          {formatCommand(plan.value)}
        </text>
      {/if}
    {/each}
    {#each reasons as { number, member, slot } (`${number} ${member} ${slot}`)}
      <ReasonMark {number} x={left(slot)} y={getRowY(member)} />
    {/each}
  {/snippet}
  {#snippet panel()}
    <div class="answers">
      <FeedbackPanel {feedback} {controller} />
      <section class="clients">
        <h3>Pending commands</h3>
        <p>{view.pendingCommands.length === 0 ? 'none' : view.pendingCommands.join(', ')}</p>
        {#if controller && logState.submittedCount < logState.config.commands.length}
          <Button data-name="submit" onclick={() => controller.act({ type: 'submit' })}>
            Send {logState.config.commands[logState.submittedCount]}
          </Button>
        {/if}
      </section>
      <p class="soft">{view.promisesSummary}</p>
    </div>
  {/snippet}
  {#snippet legend()}
    <Legend>
      <LegendItem meaning="accepted" drawnAs=".entry:not(.known)">
        <g class="entry"><rect x="-9" y="-6" width="18" height="12" rx="3" /></g>
      </LegendItem>
      <LegendItem meaning="chosen">
        <rect class="cell chosen" x="-8" y="-7" width="16" height="14" rx="2" />
      </LegendItem>
      <LegendItem meaning="learned" drawnAs=".entry.known">
        <g class="entry known"><rect x="-9" y="-6" width="18" height="12" rx="3" /></g>
      </LegendItem>
      <LegendItem meaning="applied" drawnAs=".applied">
        <line class="applied" x1="-9" x2="9" />
      </LegendItem>
      <LegendItem meaning="next step" drawnAs=".useful">
        <rect class="cell useful" x="-8" y="-7" width="16" height="14" rx="2" />
      </LegendItem>
    </Legend>
  {/snippet}
</Stage>

{#snippet presses()}
  <LogButtons {logState} {view} {press} {pickMember} />
{/snippet}

<style>
.picked {
  fill: var(--accent);
  text-decoration: underline;
}
.column {
  fill: none;
}
.cell {
  fill: light-dark(var(--card), var(--paper));
  stroke: var(--hairline);
}
.cell.chosen {
  stroke: var(--fresh);
  stroke-width: 2;
}
.cell.gap {
  stroke: var(--danger);
  stroke-width: 1.5;
  stroke-dasharray: 5 4;
}
.cell.useful {
  stroke: var(--accent);
  stroke-width: 3;
}
.applied {
  stroke: var(--wall);
  stroke-width: 3;
}
.entry rect {
  fill: var(--card);
  stroke: var(--ink);
  stroke-width: 1.5;
}
.entry text {
  font: 650 13px var(--mono);
}
.entry.known rect {
  fill: var(--calm);
  stroke: none;
}
.entry.known text {
  fill: var(--on-calm);
}
.narrow {
  display: none;
}
.plan.todo {
  font-weight: 700;
  fill: var(--ink);
}
.plan.gap {
  fill: var(--danger-ink);
}
.answers {
  display: grid;
  gap: 6px;
}
.clients {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 0 8px;
}
.soft {
  margin: 0;
  color: var(--soft);
}
@container (max-width: 559px) {
  .note,
  .wide {
    display: none;
  }
  .narrow {
    display: inline;
  }
  .entry text {
    font-size: 12px;
    letter-spacing: -0.06em;
  }
}
</style>
