<script lang="ts">
import { type Snippet, tick } from 'svelte';
import Hat from '../../../drawing/Hat.svelte';
import Machine from '../../../drawing/Machine.svelte';
import Packet from '../../../drawing/Packet.svelte';
import SharedElement from '../../../drawing/SharedElement.svelte';
import Stage from '../../../drawing/Stage.svelte';
import Value from '../../../drawing/Value.svelte';
import { colourOf } from './colours.ts';
import type { MessageView, TableRow } from './table-view.ts';

/** Messages wait in the lane of the machine that will read them; beside it is its row of the board. */
interface Props {
  label: string;
  rows: readonly TableRow[];
  /** Two values have won. */
  lost?: boolean;
  /** The machine that the others look at; below 0 for none. */
  seen?: number;
  /** What a press on a message does, in a word; `null` where none is to be pressed. */
  carry: string | null;
  onmessage: (message: MessageView) => void;
  /** A press on a machine; `machines` says that one is asked for. */
  onmachine?: ((row: TableRow) => void) | undefined;
  machines?: boolean;
  picked?: number | null;
  /** Stands where messages and machines stood. */
  instead?: Snippet | undefined;
  panel?: Snippet;
}
const {
  label,
  rows,
  lost = false,
  seen = -1,
  carry,
  onmessage,
  onmachine,
  machines = false,
  picked = null,
  instead,
  panel,
}: Props = $props();

/** CSS pixels: the numbers of the ballots, then a row each. */
const HEAD = 24;
const row = $derived(Math.min(78, Math.floor(315 / rows.length)));
const small = $derived(row < 78);
const y = (member: number) => HEAD + member * row;
const middle = (member: number) => y(member) + row / 2 - 2;
/** Shares of the width, in percent: lanes end here, then come the machines, then the board. */
const LANE = 31;
const MACHINE = 38;
const BOARD = 45;
const ballots = $derived(rows[0]?.cells.length ?? 0);
const across = (ballot: number, share = 0) =>
  `${BOARD + ((100 - BOARD) * (ballot + 0.97 * share)) / ballots}%`;
const width = $derived(`${((100 - BOARD) * 0.97) / ballots}%`);
const piece = $derived(small ? 30 : 38);
const size = $derived(small ? { width: 50, height: 25 } : { width: 92, height: 30 });

/** What is pressed may be gone afterwards, and the keyboard's place must not go with it. */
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

<Stage {label} height={HEAD + row * rows.length} overlay={instead ?? table} {panel}>
  {#snippet picture()}
    {#each { length: ballots }, ballot}
      <text class="strong mono" x={across(ballot, 0.5)} y="16" text-anchor="middle">{ballot}</text>
    {/each}
    {#each rows as { member, name, silent, leads, cells } (member)}
      <rect class="well" x="0" y={y(member)} width="{LANE}%" height={row - 6} rx="4" />
      <svg x="{MACHINE}%" y={middle(member) - 6} overflow="visible">
        <Machine isHeadOnly width={small ? 34 : 42} isSilent={silent} isLeader={leads} gaze={[0.6, seen < 0 ? 0 : Math.sign(seen - member)]} />
        <text class="small name" class:picked={picked === member} y={small ? 31 : 37} text-anchor="middle">{name}</text>
      </svg>
      {#each cells as { ballot, shut, won, fog } (ballot)}
        <rect class="cell" class:shut class:won class:lost={won && lost} class:fog data-shared-id="cell {member} {ballot}" data-motion-phase="2" x={across(ballot)} {width} y={y(member)} height={row - 6} rx="3" />
        {#if fog}<text class="soft" x={across(ballot, 0.5)} y={middle(member) + 5} text-anchor="middle">?</text>{/if}
      {/each}
    {/each}
    {#each rows as { member, wall, cells } (member)}
      {#if wall !== null}
        <rect class="wall" data-shared-id="wall {member}" data-motion-phase="2" x={across(wall)} width="7" y={y(member) - 2} height={row - 2} transform="translate(-6)" />
      {/if}
      {#each cells as { ballot, vote, hat } (ballot)}
        {#if vote !== null}
          <SharedElement name="voted {ballot} {member}" from="vote {ballot} {member}" x={across(ballot, 0.5)} y={middle(member) + (hat ? 7 : 0)}>
            <Value colour={colourOf(vote)} size={piece} />
          </SharedElement>
        {/if}
        {#if hat}
          {#if vote === null}
            <svg x={across(ballot, 0.5)} y={middle(member) + 7} overflow="visible">
              <Value colour={colourOf(hat.value ?? 1)} size={piece - 2} state="open" text={hat.value === null ? '?' : undefined} />
            </svg>
          {/if}
          <SharedElement name="hat {ballot}" x={across(ballot, 0.5)} y={middle(member) - piece * 0.26} isDelayed><Hat width={piece * 0.9} /></SharedElement>
        {/if}
      {/each}
    {/each}
  {/snippet}
</Stage>

{#snippet table()}
  <div class="table" class:small role="group" aria-label="Messages and machines">
    {#each rows as one (one.member)}
      {@const { member, says, mail } = one}
      {@const height = small || mail.length < 3 ? size.height : 26}
      <ul style="width: {LANE}%; top: {y(member)}px; height: {row - 6}px">
        {#each mail as message (message.name)}
          <li data-shared-id={message.name} data-from={message.from} data-to={message.to}>
            <button type="button" class="message told" class:held={message.held} data-name={message.name.replaceAll(' ', '-')} disabled={carry === null} onclick={(event) => press(event, () => onmessage(message))}>
              <svg viewBox="{-size.width / 2 - 1} {-height / 2 - 0.5} {size.width + 2} {height + 1}" aria-hidden="true">
                {#if message.value === null}<Packet text={message.text} width={size.width} {height} />{:else}
                  <Packet text={message.text} width={size.width} {height}><Value colour={colourOf(message.value)} size={height * 0.62} /></Packet>
                {/if}
              </svg>
              <span class="visually-hidden">{message.says}{carry ? `: ${carry}` : ''}</span>
              {#if message.copies > 1}<span class="copies" aria-hidden="true">×{message.copies}</span>{/if}
            </button>
          </li>
        {/each}
      </ul>
      {#if onmachine}
        <button
          type="button"
          class="machine"
          class:offered={machines}
          data-name="machine-{member}"
          aria-label={says}
          aria-pressed={picked === null ? undefined : picked === member}
          style="left: calc({MACHINE}% - 24px); top: {y(member)}px; height: {row - 6}px"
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
  /* In the dark a card and a well are too close to each other. */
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
    /* Three are a little higher than a lane, and than the next one is away. */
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
