<script lang="ts">
import { attachArrowKeys } from '../../../drawing/arrow-keys.ts';
import Machine from '../../../drawing/Machine.svelte';
import SharedElement from '../../../drawing/SharedElement.svelte';
import Stage from '../../../drawing/Stage.svelte';
import type { RefusedAction, StageProps } from '../../../player/stage.ts';
import { memberName, slotName } from '../engine/log/names.ts';
import { type LogAction, rules } from '../engine/log/rules.ts';
import { type Command, NO_OP } from '../engine/log/types.ts';
import AnswerPanel from './AnswerPanel.svelte';
import {
  answerOf,
  haloOf,
  hintOf,
  isOpen,
  type LogPress,
  pressOf,
  pressWords,
} from './log-play.ts';
import { type LogFrame, logView } from './log-view.ts';
import ReasonMark from './ReasonMark.svelte';

/** A row for each member's copy of the log, a column for each slot. */
const { frame, scenario, controller }: StageProps = $props();
const now = $derived((frame as LogFrame).state);
const view = $derived(logView(frame as LogFrame));
const leader = $derived(view.rows.find((row) => row.leads)?.member ?? null);

/** What the reader has opened at one frame; another frame closes it, and a later refusal is above it. */
interface Opened {
  readonly at: LogFrame['state'];
  readonly over: RefusedAction | null | undefined;
  readonly slot?: number;
  readonly member?: number;
}
let opened = $state.raw<Opened | null>(null);
const open = $derived(opened?.at === now ? opened : null);
const refused = $derived(
  open && controller?.refusedAction === open.over ? null : controller?.refusedAction,
);
const tried = $derived((refused?.action ?? null) as LogAction | null);
const answer = $derived(
  answerOf(now, { tried, slot: open?.slot ?? null, member: open?.member ?? null }),
);
const halo = $derived(controller ? haloOf(now, hintOf(now)) : null);
const reasons = $derived(
  ((tried && rules.getRefusal(now, tried)?.reasons) || []).flatMap(({ cells }, i) =>
    cells.flatMap(({ member, slot }) => (slot === null ? [] : [{ member, slot, number: i + 1 }])),
  ),
);

/** CSS pixels: the slots' numbers, a row for each member, and what is to be done in each slot. */
const HEAD = 24;
const ROW = 50;
const y = (member: number) => HEAD + member * ROW;
const foot = $derived(y(view.rows.length) + 4);
const slots = $derived(view.columns.length);
const left = (slot: number) => `${(100 * slot) / slots}%`;
const centre = (slot: number) => `${(100 * (slot + 0.49)) / slots}%`;
const width = $derived(`${98 / slots}%`);
const wordOf = (value: Command) => (value === NO_OP ? 'no-op' : value);
/** Commands that set the same key have the same colour. */
const toneOf = (value: Command) => (value === NO_OP ? 'none' : value[0]!);

function press(wanted: LogPress) {
  if (wanted.type !== 'choose') return controller?.act(wanted);
  opened = { at: now, over: controller?.refusedAction, slot: wanted.slot };
}

function pickMember(member: number) {
  const closes = open?.member === member;
  opened = closes ? null : { at: now, over: controller?.refusedAction, member };
  controller?.select('member', closes ? null : member);
}
</script>

{#snippet entry(value: Command, known: boolean)}
  <svg class="entry {toneOf(value)}" class:known x="-50%" y="-13" width="100%" height="26" overflow="visible">
    <rect x="6%" width="88%" height="24" rx="4" />
    <text x="50%" y="17" text-anchor="middle">{wordOf(value)}</text>
  </svg>
{/snippet}

<Stage label={scenario.engine.caption(frame.state, frame.events)} height={foot + 38} hasLaneNames overlay={controller && presses}>
  {#snippet picture()}
    {#each view.columns as { slot } (slot)}
      <text class="strong mono" x={centre(slot)} y="16" text-anchor="middle">{slot + 1}</text>
    {/each}
    {#each view.rows as { member, name, up, leads, applied, prefix, cells } (member)}
      <text class="lane" class:picked={controller?.selection.member === member} x="-54" y={y(member) + 19} text-anchor="end">{name}</text>
      <text class="small note" data-shared-id="applied {member}" data-motion-phase="2" x="-54" y={y(member) + 35} text-anchor="end">{applied}</text>
      <svg x="-28" y={y(member) + 23} overflow="visible"><Machine isHeadOnly width={34} isSilent={!up} isLeader={leads} gaze={[0.8, 0]} /></svg>
      {#each cells as { slot, gap, solid } (slot)}
        <rect class="cell" class:gap class:chosen={solid} class:useful={halo?.on === 'cell' && halo.member === member && halo.slot === slot} data-shared-id="cell {member} {slot}" data-motion-phase="2" x={left(slot)} {width} y={y(member)} height={ROW - 8} rx="3" />
      {/each}
      {#if prefix > 0}
        <line data-shared-id="prefix {member}" data-motion-phase="2" class="applied" x2="{(100 * prefix) / slots - 0.3}%" y1={y(member) + ROW - 5} y2={y(member) + ROW - 5} />
      {/if}
    {/each}
    {#each view.rows as { member, cells } (member)}
      {#each cells as { slot, value, known } (slot)}
        {#if value !== null}
          <svg x={left(slot)} {width} y={y(member) + 8} height="26" overflow="visible">
            <SharedElement name="entry {member} {slot}" from={leader === null || leader === member ? undefined : `entry ${leader} ${slot}`} x="50%" y={13}>{@render entry(value, known)}</SharedElement>
          </svg>
        {/if}
      {/each}
    {/each}
    <line class="rule" x1="-110" x2="100%" y1={foot - 4} y2={foot - 4} />
    <text class="small" x="-12" y={foot + 20} text-anchor="end">{leader === null ? 'nobody leads' : `${memberName(leader)} has to`}</text>
    {#each view.columns as { slot, plan, word, short, status } (slot)}
      <text class="small plan" class:gap={status === 'gap'} class:todo={plan && !['known', 'put', 'free'].includes(plan.word)} x={centre(slot)} y={foot + 14} text-anchor="middle"><tspan class="wide">{plan?.word ?? word}</tspan><tspan class="narrow">{plan ? (plan.kind === 'known' ? '✓' : plan.word) : short}</tspan></text>
      {#if plan?.value && plan.kind !== 'known' && plan.kind !== 'proposed'}
        <text class="small mono" x={centre(slot)} y={foot + 30} text-anchor="middle">{wordOf(plan.value)}</text>
      {/if}
    {/each}
    {#each reasons as { number, member, slot } (`${number} ${member} ${slot}`)}
      <ReasonMark {number} x={left(slot)} y={y(member)} />
    {/each}
  {/snippet}
  {#snippet panel()}
    <div class="answers">
      <AnswerPanel {answer} play={controller} />
      <section>
        <h3>Clients wait for</h3>
        <p>{view.waiting.length === 0 ? 'nothing' : view.waiting.join(', ')}</p>
        {#if controller && now.submitted < now.config.commands.length}
          <button type="button" data-name="submit" onclick={() => controller.act({ type: 'submit' })}>Send {now.config.commands[now.submitted]}</button>
        {/if}
        <p class="soft">{view.heard} A full tile is known to be chosen, an outlined one is only accepted. The green line shows what a member has applied.</p>
      </section>
    </div>
  {/snippet}
</Stage>

{#snippet presses()}
  <div data-arrows="" {@attach attachArrowKeys(slots)}>
    {#each view.rows as { member, name, cells } (member)}
      {#each cells as { slot, value, known } (slot)}
        {@const wanted = pressOf(now, member, slot)}
        <button
          type="button"
          class:open={isOpen(now, wanted) && !known}
          data-name="cell-{member}-{slot}"
          aria-label="{name}, {slotName(slot)}: {value ?? 'empty'}{known ? ', known to be chosen' : ''}. {pressWords(now, wanted)}."
          style="left: {left(slot)}; width: {width}; top: {y(member)}px; height: {ROW - 8}px"
          onclick={() => press(wanted)}
        ></button>
      {/each}
    {/each}
  </div>
  <div>
    {#each view.rows as { member, name, promised } (member)}
      <button
        type="button"
        data-name="member-{member}"
        aria-label="{name}, {promised}. Press for what it can do."
        style="right: 100%; width: var(--names); top: {y(member)}px; height: {ROW - 8}px"
        onclick={() => pickMember(member)}
      ></button>
    {/each}
  </div>
{/snippet}

<style>
  .picked {
    fill: var(--accent);
    text-decoration: underline;
  }
  .cell {
    fill: light-dark(var(--card), var(--paper));
  }
  .cell.chosen {
    stroke: var(--ink);
    stroke-width: 2;
  }
  .cell.gap {
    fill: light-dark(var(--well), var(--board));
    stroke: var(--danger);
    stroke-width: 2;
    stroke-dasharray: 5 4;
  }
  .cell.useful {
    stroke: var(--accent);
    stroke-width: 3;
  }
  .applied {
    stroke: var(--fresh);
    stroke-width: 4;
  }
  .entry rect {
    fill: none;
    stroke: var(--edge);
    stroke-width: 1.5;
    stroke-dasharray: 4 3;
  }
  .entry text {
    font: 650 13px var(--mono);
  }
  .entry.known rect {
    --face: var(--calm);
    fill: var(--face);
    stroke: none;
  }
  .entry.known.x rect {
    --face: var(--blue);
  }
  .entry.known.y rect {
    --face: var(--green);
  }
  .entry.known.z rect {
    --face: var(--red);
  }
  .entry.known:not(.none) text {
    fill: var(--on-value);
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
    grid-template-columns: minmax(0, 1.4fr) minmax(0, 1fr);
    gap: 18px 30px;
  }
  .soft {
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
    .answers {
      grid-template-columns: minmax(0, 1fr);
    }
    .entry text {
      font-size: 12px;
      letter-spacing: -0.06em;
    }
  }
</style>
