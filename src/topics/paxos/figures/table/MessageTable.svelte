<script lang="ts" generics="Message">
import { type Snippet, tick } from 'svelte';
import Hat from '#drawing/Hat.svelte';
import Machine from '#drawing/Machine.svelte';
import Packet from '#drawing/Packet.svelte';
import type { StageParts } from '#drawing/panel-outlet.svelte.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import Value from '#drawing/Value.svelte';
import { getValueColour } from '../colours.ts';
import type { MessageView, TableRow } from './table-view.ts';

/** Table with one row per machine: its inbox, the machine, and its row of the board. */
interface Props extends StageParts {
  /** Text alternative of the picture. Default: the frame's caption. */
  label?: string;
  rows: readonly TableRow<Message>[];
  /** Whether two values are chosen. */
  hasDisagreement?: boolean;
  /** Machine towards which the drawn eyes turn; negative for none. */
  gazeTarget?: number;
  /** Verb for a press on a message; `null` disables the messages. */
  messageAction: string | null;
  onmessage: (message: MessageView<Message>) => void;
  /** Called on a press on a machine. */
  onmachine?: ((row: TableRow) => void) | undefined;
  highlightsMachines?: boolean;
  selectedMember?: number | null;
  /** Replacement for the buttons of messages and machines. */
  overlay?: Snippet | undefined;
}
const {
  label,
  rows,
  hasDisagreement = false,
  gazeTarget = -1,
  messageAction,
  onmessage,
  onmachine,
  highlightsMachines = false,
  selectedMember = null,
  overlay,
  ...parts
}: Props = $props();

/** CSS pixels: the numbers of the ballots, then a row each. */
const HEADER_HEIGHT = 24;
const rowHeight = $derived(Math.min(78, Math.floor(315 / rows.length)));
const small = $derived(rowHeight < 78);
const y = (member: number) => HEADER_HEIGHT + member * rowHeight;
const middle = (member: number) => y(member) + rowHeight / 2 - 2;
/** Horizontal layout: inboxes, then machines, then the board. */
const LANE_END_PERCENT = 31;
const MACHINE_X_PERCENT = 38;
const BOARD_X_PERCENT = 45;
const ballots = $derived(rows[0]?.cells.length ?? 0);
const columnX = (ballot: number, share = 0) =>
  `${BOARD_X_PERCENT + ((100 - BOARD_X_PERCENT) * (ballot + 0.97 * share)) / ballots}%`;
const width = $derived(`${((100 - BOARD_X_PERCENT) * 0.97) / ballots}%`);
const pieceSize = $derived(small ? 30 : 38);
const packetSize = $derived(small ? { width: 50, height: 25 } : { width: 92, height: 30 });

/** Runs the action, and restores keyboard focus if it removed the pressed button. */
async function press(event: Event, act: () => void) {
  const button = event.currentTarget as HTMLElement;
  const sheet = button.closest('.table')?.parentElement;
  const lane = button.closest('ul');
  act();
  await tick();
  if (sheet?.contains(document.activeElement)) return;
  const next = lane?.isConnected ? lane.querySelector('button') : null;
  (next ?? sheet?.querySelector('button'))?.focus();
}
</script>

<Stage
  {label}
  height={HEADER_HEIGHT + rowHeight * rows.length}
  overlay={overlay ?? table}
  {...parts}
>
  {#snippet picture()}
    {#each { length: ballots }, ballot}
      <text class="strong mono" x={columnX(ballot, 0.5)} y="16" text-anchor="middle">{ballot}</text>
    {/each}
    {#each rows as { member, name, isSilent, isLeader, cells } (member)}
      <rect
        class="well"
        x="0"
        y={y(member)}
        width="{LANE_END_PERCENT}%"
        height={rowHeight - 6}
        rx="4"
      />
      <svg x="{MACHINE_X_PERCENT}%" y={middle(member) - 6} overflow="visible">
        <Machine
          isHeadOnly
          width={small ? 34 : 42}
          {isSilent}
          {isLeader}
          gaze={[0.6, gazeTarget < 0 ? 0 : Math.sign(gazeTarget - member)]}
        />
        <text
          class="small name"
          class:picked={selectedMember === member}
          y={small ? 31 : 37}
          text-anchor="middle"
        >
          {name}
        </text>
      </svg>
      {#each cells as { ballot, isClosed, isInChosenQuorum, isUnknown, hat } (ballot)}
        <rect
          class="cell"
          class:shut={isClosed}
          class:won={isInChosenQuorum}
          class:lost={isInChosenQuorum && hasDisagreement}
          class:fog={isUnknown}
          data-shared-id="cell {member} {ballot}"
          data-motion-phase="2"
          x={columnX(ballot)}
          {width}
          y={y(member)}
          height={rowHeight - 6}
          rx="3"
        />
        {#if isUnknown && !hat}<text
            class="soft"
            x={columnX(ballot, 0.5)}
            y={middle(member) + 5}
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
          height={rowHeight - 2}
          transform="translate(-6)"
        />
      {/if}
      {#each cells as { ballot, vote, hat } (ballot)}
        {#if vote !== null}
          <SharedElement
            name="voted {ballot} {member}"
            from="vote {ballot} {member}"
            x={columnX(ballot, 0.5)}
            y={middle(member) + (hat ? 7 : 0)}
          >
            <Value colour={getValueColour(vote)} size={pieceSize} />
          </SharedElement>
        {/if}
        {#if hat}
          {#if vote === null}
            <svg x={columnX(ballot, 0.5)} y={middle(member) + 7} overflow="visible">
              <Value
                colour={getValueColour(hat.value ?? 1)}
                size={pieceSize - 2}
                state="open"
                text={hat.value === null ? '?' : undefined}
              />
            </svg>
          {/if}
          <SharedElement
            name="hat {ballot}"
            x={columnX(ballot, 0.5)}
            y={middle(member) - pieceSize * 0.26}
            isDelayed
          >
            <Hat width={pieceSize * 0.9} />
          </SharedElement>
        {/if}
      {/each}
    {/each}
  {/snippet}
</Stage>

{#snippet table()}
  <div class="table" class:small role="group" aria-label="Messages and machines">
    {#each rows as one (one.member)}
      {@const { member, ariaLabel, inbox } = one}
      {@const height = small || inbox.length < 3 ? packetSize.height : 26}
      <ul style="width: {LANE_END_PERCENT}%; top: {y(member)}px; height: {rowHeight - 6}px">
        {#each inbox as message (message.name)}
          <li data-shared-id={message.name} data-from={message.from} data-to={message.to}>
            <button
              type="button"
              class="message has-content"
              class:held={message.isHeld}
              data-name={message.name.replaceAll(' ', '-')}
              disabled={messageAction === null}
              onclick={(event) => press(event, () => onmessage(message))}
            >
              <svg
                viewBox="{-packetSize.width / 2 - 1} {-height / 2 - 0.5} {packetSize.width +
                  2} {height + 1}"
                aria-hidden="true"
              >
                {#if message.value === null}<Packet
                    text={message.text}
                    width={packetSize.width}
                    {height}
                  />{:else}
                  <Packet text={message.text} width={packetSize.width} {height}>
                    <Value colour={getValueColour(message.value)} size={height * 0.62} />
                  </Packet>
                {/if}
              </svg>
              <span class="visually-hidden">
                {message.ariaLabel}{messageAction ? `: ${messageAction}` : ''}
              </span>
              {#if message.copies > 1}<span class="copies" aria-hidden="true">
                  ×{message.copies}
                </span>{/if}
            </button>
          </li>
        {/each}
      </ul>
      {#if onmachine}
        <button
          type="button"
          class="machine"
          class:offered={highlightsMachines}
          data-name="machine-{member}"
          aria-label={ariaLabel}
          aria-pressed={selectedMember === null ? undefined : selectedMember === member}
          style="left: calc({MACHINE_X_PERCENT}% - 24px); top: {y(member)}px; height: {rowHeight -
            6}px"
          onclick={(event) => press(event, () => onmachine(one))}
        ></button>
      {/if}
    {/each}
  </div>
{/snippet}

<style>
.name {
  font-weight: 700;
  fill: var(--ink);
}
.picked {
  fill: var(--accent);
  text-decoration: underline;
}
/* The card and well colours have too little contrast in dark mode. */
.cell {
  fill: light-dark(var(--card), var(--paper));
}
.cell.shut {
  fill: light-dark(var(--well), var(--board));
  stroke: light-dark(transparent, var(--rule));
}
.cell.won {
  stroke: var(--ink);
  stroke-width: 3;
}
.cell.lost {
  stroke: var(--danger);
}
.cell.fog {
  fill: none;
  stroke: var(--edge);
  stroke-dasharray: 3 4;
}
ul {
  position: absolute;
  left: 0;
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  align-content: center;
  justify-content: flex-end;
  gap: 0 2px;
  margin: 0;
  padding: 0 4px;
  list-style: none;
}
.message {
  position: relative !important;
  display: block;
  width: 94px;
  height: 36px;
}
.small ul {
  padding: 0 2px;
}
.small .message {
  width: 50px;
  height: 27px;
}
.message svg {
  display: block;
  overflow: visible;
  width: 100%;
  height: 100%;
}
.held svg {
  opacity: 0.55;
}
.copies {
  position: absolute;
  top: -4px;
  right: 0;
  padding: 0 4px;
  border-radius: 8px;
  background: var(--ink);
  color: var(--paper);
  font-size: 12px;
  font-weight: 700;
}
.machine {
  width: 48px;
}
.offered {
  box-shadow: inset 0 0 0 2px var(--accent);
}
@container (max-width: 559px) {
  .table:not(.small) ul {
    flex-flow: column;
    justify-content: center;
    gap: 0;
  }
  /* Three stacked messages are slightly taller than a lane and its gap. */
  .table:not(.small) li:nth-last-child(n + 3),
  .table:not(.small) li:nth-last-child(n + 3) ~ li {
    height: 26px;
  }
  .table:not(.small) li:nth-last-child(n + 3) .message,
  .table:not(.small) li:nth-last-child(n + 3) ~ li .message {
    height: 27px;
  }
}
</style>
