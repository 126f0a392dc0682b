<script lang="ts" generics="Message">
import type { Snippet } from 'svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Hat from '#drawing/Hat.svelte';
import Machine from '#drawing/Machine.svelte';
import Packet from '#drawing/Packet.svelte';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import Value from '#drawing/Value.svelte';
import { getValueColour } from '../colours.ts';
import type { MessageView, TableRow } from './table-view.ts';

/** Table with one row per machine: its inbox, the machine, and its row of the board. */
interface Props {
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
  /** Replacement for the buttons of messages and machines. */
  overlay?: Snippet | undefined;
}
const {
  rows,
  hasDisagreement = false,
  gazeTarget = -1,
  messageAction,
  onmessage,
  onmachine,
  highlightsMachines = false,
  overlay,
}: Props = $props();

/** CSS pixels: the numbers of the ballots, then a row each. */
const HEADER_HEIGHT = 24;
const ROW_HEIGHT = 78;
const PIECE_SIZE = 38;
const PACKET_SIZE = { width: 92, height: 30 } as const;
const y = (member: number) => HEADER_HEIGHT + member * ROW_HEIGHT;
const middle = (member: number) => y(member) + ROW_HEIGHT / 2 - 2;
/** Horizontal layout: inboxes, then machines, then the board. */
const LANE_END_PERCENT = 31;
const MACHINE_X_PERCENT = 38;
const BOARD_X_PERCENT = 45;
const ballots = $derived(rows[0]?.cells.length ?? 0);
const columnX = (ballot: number, share = 0) =>
  `${BOARD_X_PERCENT + ((100 - BOARD_X_PERCENT) * (ballot + 0.97 * share)) / ballots}%`;
const width = $derived(`${((100 - BOARD_X_PERCENT) * 0.97) / ballots}%`);

describePicture(() => ({
  'Acceptors and ballots': [
    [
      'Acceptor',
      'Messages waiting',
      ...Array.from({ length: ballots }, (_, ballot) => `Ballot ${ballot}`),
    ],
    ...rows.map(({ name, isLeader, isSilent, inbox, cells }) => [
      [name, isLeader && 'leader', isSilent && 'not responding'].filter(Boolean).join(', '),
      inbox.length,
      ...cells.map(({ vote, isClosed, isInChosenQuorum }) =>
        vote === null
          ? isClosed
            ? 'closed by a promise'
            : 'empty'
          : `accepted ${getValueColour(vote)}${isInChosenQuorum ? ', chosen' : ''}`,
      ),
    ]),
  ],
}));
</script>

<Stage height={HEADER_HEIGHT + ROW_HEIGHT * rows.length} overlay={overlay ?? table}>
  {#snippet picture()}
    {#each { length: ballots }, ballot}
      <text class="small name" x={columnX(ballot, 0.5)} y="16" text-anchor="middle">
        Ballot {ballot}
      </text>
    {/each}
    <text class="small name" y="16">Messages to</text>
    {#each rows as { member, name, isSilent, isLeader, cells } (member)}
      <rect
        class="well"
        x="0"
        y={y(member)}
        width="{LANE_END_PERCENT}%"
        height={ROW_HEIGHT - 6}
        rx="4"
      />
      <svg x="{MACHINE_X_PERCENT}%" y={middle(member) - 6} overflow="visible">
        <Machine
          isHeadOnly
          width={42}
          {isSilent}
          {isLeader}
          gaze={[0.6, gazeTarget < 0 ? 0 : Math.sign(gazeTarget - member)]}
        />
        <text class="small name" y="37" text-anchor="middle">
          {name}
        </text>
      </svg>
      {#each cells as { ballot, isClosed, isInChosenQuorum } (ballot)}
        <rect
          class="cell"
          class:shut={isClosed}
          class:won={isInChosenQuorum}
          class:lost={isInChosenQuorum && hasDisagreement}
          data-shared-id="cell {member} {ballot}"
          data-motion-phase="2"
          x={columnX(ballot)}
          {width}
          y={y(member)}
          height={ROW_HEIGHT - 6}
          rx="3"
        />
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
          height={ROW_HEIGHT - 2}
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
            <Value colour={getValueColour(vote)} size={PIECE_SIZE} />
          </SharedElement>
        {/if}
        {#if hat}
          {#if vote === null}
            <svg x={columnX(ballot, 0.5)} y={middle(member) + 7} overflow="visible">
              <Value
                colour={getValueColour(hat.value ?? 1)}
                size={PIECE_SIZE - 2}
                state="open"
                text={hat.value === null ? '?' : undefined}
              />
            </svg>
          {/if}
          <SharedElement
            name="hat {ballot}"
            x={columnX(ballot, 0.5)}
            y={middle(member) - PIECE_SIZE * 0.26}
            isDelayed
          >
            <Hat width={PIECE_SIZE * 0.9} />
          </SharedElement>
        {/if}
      {/each}
    {/each}
  {/snippet}
</Stage>

{#snippet table()}
  <div class="table" role="group" aria-label="Messages and acceptors">
    {#each rows as one (one.member)}
      {@const { member, ariaLabel, inbox } = one}
      {@const height = inbox.length < 3 ? PACKET_SIZE.height : 26}
      <ul style="width: {LANE_END_PERCENT}%; top: {y(member)}px; height: {ROW_HEIGHT - 6}px">
        {#each inbox as message (message.name)}
          <li data-shared-id={message.name} data-from={message.from} data-to={message.to}>
            <button
              type="button"
              class="message has-content"
              data-name={message.name.replaceAll(' ', '-')}
              disabled={messageAction === null}
              onclick={() => onmessage(message)}
            >
              <svg
                viewBox="{-PACKET_SIZE.width / 2 - 1} {-height / 2 - 0.5} {PACKET_SIZE.width +
                  2} {height + 1}"
                aria-hidden="true"
              >
                {#if message.value === null}<Packet
                    text={message.text}
                    width={PACKET_SIZE.width}
                    {height}
                  />{:else}
                  <Packet text={message.text} width={PACKET_SIZE.width} {height}>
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
          style="left: calc({MACHINE_X_PERCENT}% - 24px); top: {y(member)}px; height: {ROW_HEIGHT -
            6}px"
          onclick={() => onmachine(one)}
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
.message svg {
  display: block;
  overflow: visible;
  width: 100%;
  height: 100%;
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
  .table ul {
    flex-flow: column;
    justify-content: center;
    gap: 0;
  }
  /* Three stacked messages are slightly taller than a lane and its gap. */
  .table li:nth-last-child(n + 3),
  .table li:nth-last-child(n + 3) ~ li {
    height: 26px;
  }
  .table li:nth-last-child(n + 3) .message,
  .table li:nth-last-child(n + 3) ~ li .message {
    height: 27px;
  }
}
</style>
