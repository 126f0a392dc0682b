<script lang="ts" generics="State extends RaftState">
import type { Snippet } from 'svelte';
import type { PlayableEngine } from '#core/engine.ts';
import Hat from '#drawing/Hat.svelte';
import Machine from '#drawing/Machine.svelte';
import Packet from '#drawing/Packet.svelte';
import { hasPanelOutlet } from '#drawing/panel-outlet.svelte.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import type { StageProps } from '#player/stage.ts';
import { listOffers, type Offer } from '../engine/board/offers.ts';
import { formatServer } from '../engine/format.ts';
import type { RaftAction, RaftConfig, RaftEvent, RaftState } from '../engine/types.ts';
import { QUESTIONS } from '../scenarios/question.ts';
import { createServerViews, HEIGHT, isCompact, MACHINE, WIRE_Y } from './board-view.ts';
import Entry from './Entry.svelte';
import EntryLegend from './EntryLegend.svelte';
import Offers from './Offers.svelte';
import QuestionPrompt from './QuestionPrompt.svelte';
import VoteComparison from './VoteComparison.svelte';

/** Machines with their logs as piles, the newest entry on top, and the wire between them. */
interface Props extends StageProps<PlayableEngine<RaftConfig, State, RaftAction, RaftEvent>> {
  settings?: Snippet | undefined;
  /** Returns the action buttons of each server. Default: `listOffers`. */
  getOffers?: (state: State) => readonly (readonly Offer[])[];
}
const { frame, frames, scenario, controller, settings, getOffers = listOffers }: Props = $props();
const past = $derived(frames.slice(0, frame.index + 1));
const servers = $derived(createServerViews(past));
const state = $derived(frame.state);
const low = $derived(isCompact(state));
/** First leader of the highest term; with `forget-vote` there may be two. */
const firstLeader = $derived(servers.find(({ hat }) => hat === 'on')?.server);
const question = $derived(QUESTIONS[scenario.id]);
/** Whether the reader continues the run: the scenario has no follow-up and no question. */
const isInteractive = $derived(controller !== undefined && !scenario.next && !question);
/** Offset of a machine in its column, in percent of the stage width, leaving room for buttons. */
const left = $derived(isInteractive || servers.length > 4 ? 7 : 50 / servers.length - 2);
/** Widths of a candidate’s vote request and of each vote, in CSS pixels. */
const BALLOT_WIDTH = 100;
const VOTE_WIDTH = 30;
/** Returns the left edge of a ballot row, shifted inwards so that it stays in the picture. */
const getBallotX = (server: number, votes: number) => {
  const wide = BALLOT_WIDTH + votes * VOTE_WIDTH;
  return -wide / 2 + (wide - BALLOT_WIDTH) * (0.5 - server / (servers.length - 1));
};
const getX = (server: number) => `${left + (100 * server) / servers.length}%`;
</script>

{#snippet legend()}
  <EntryLegend>
    {#if state.config.members}
      <li>
        <span>
          <b>ABC</b> new members; <b>+</b> joint with the old
        </span>
      </li>
    {/if}
    {#if isInteractive}<li>Press the next move. A dashed move breaks a rule.</li>{/if}
  </EntryLegend>
{/snippet}

<div
  class="board"
  class:yours={isInteractive}
  style:--servers={servers.length}
  style:--shift={50 / servers.length - left}
  style:--left={left}
>
  <Stage height={HEIGHT} legend={hasPanelOutlet() ? legend : undefined} {settings}>
    {#snippet picture()}
      <g class="wires">
        <line x1={getX(0)} x2={getX(servers.length - 1)} y1={WIRE_Y} y2={WIRE_Y} />
        {#each servers as { server } (server)}<line
            x1={getX(server)}
            x2={getX(server)}
            y1={MACHINE.bottom + 6}
            y2={WIRE_Y}
          />{/each}
      </g>
      {#each servers as { server, name, term, gaze, trail, hat } (server)}
        <svg x={getX(server)} overflow="visible">
          <g class="size">
            <g transform="translate(0 {(MACHINE.top + MACHINE.bottom) / 2})">
              <Machine width={MACHINE.width} {gaze} />
            </g>
            <rect class="slab" x="-43" y={MACHINE.bottom - 14} width="86" height="9" rx="1" />
            <text class="term" y={MACHINE.line + 16} text-anchor="middle">
              {term > 0 ? `term ${term}` : ''}
            </text>
            {#if trail}<g transform="translate(0 {WIRE_Y})">
                <Entry entry={trail} state="trail" {low} />
              </g>{/if}
            {#if hat === 'old'}<g class="old" transform="translate(0 {MACHINE.top + 4})">
                <Hat width={95} />
              </g>{/if}
          </g>
          <text class="name" data-shared-id="name {server}" x="64" y="62">{name}</text>
        </svg>
      {/each}
      {#each servers as { server, hat, votes, entries, rejectedRequests } (server)}
        <svg x={getX(server)} overflow="visible">
          <g class="size">
            {#each entries as { entry, name, from, y, state, isCommitted } (name)}
              <svg {y} overflow="visible">
                <Entry {entry} {name} {from} {state} {isCommitted} {low} />
              </svg>
            {/each}
            {#if votes}
              {@const start = getBallotX(server, votes.length)}
              <SharedElement name="ballot {server}" x={start + BALLOT_WIDTH / 2} y={28}>
                <g class="ballot">
                  <rect
                    x={3 - BALLOT_WIDTH / 2}
                    y="-13"
                    width={BALLOT_WIDTH - 6}
                    height="26"
                    rx="3"
                  />
                  <text y="6" text-anchor="middle">vote {formatServer(server)}?</text>
                </g>
              </SharedElement>
              {#each votes as voter, i (voter)}
                <SharedElement
                  name="vote {voter}"
                  from="name {voter}"
                  x={start + BALLOT_WIDTH + VOTE_WIDTH * (i + 0.5)}
                  y={28}
                >
                  <g class="ballot">
                    <rect x="-13" y="-13" width="26" height="26" rx="3" />
                    <text y="6" text-anchor="middle">{formatServer(voter)}</text>
                  </g>
                </SharedElement>
              {/each}
            {/if}
            {#each rejectedRequests as { name, text, from, to } (name)}
              <SharedElement {name} {from} x={0} y={WIRE_Y}>
                <Packet {text} direction={to} width={112} height={34} state="lost" />
              </SharedElement>
            {/each}
            {#if hat === 'on'}<SharedElement
                name={server === firstLeader ? 'hat' : `hat ${server}`}
                x={0}
                y={MACHINE.top + 4}
              >
                <Hat width={95} />
              </SharedElement>{/if}
          </g>
        </svg>
      {/each}
    {/snippet}
  </Stage>
  {#if isInteractive}
    <Offers state={frame.state} {controller} offers={getOffers(frame.state)} />
  {:else if question && controller && frame.index === frames.length - 1}
    <QuestionPrompt {question} {controller} frameIndex={frame.index} />
  {:else}<VoteComparison frames={past} />{/if}
</div>

<style>
.board {
  --fit: 1;
  position: relative;
}
.wires line {
  stroke: var(--edge);
  stroke-width: 2.5;
  vector-effect: non-scaling-stroke;
}
.slab {
  fill: var(--calm);
}
.board .term {
  font-size: 15px;
  fill: var(--eye);
}
.name {
  font-size: 20px;
  font-weight: 700;
}
.ballot rect {
  fill: var(--card);
  stroke: var(--edge);
}
.ballot text {
  font-size: 18px;
  font-weight: 700;
}
.board :global(.lost:not(.entry) > text) {
  font-size: 19px;
}
.old :global(.hat) {
  fill: none;
  stroke: var(--edge);
  stroke-dasharray: 4 5;
}
.old :global(.band) {
  display: none;
}
/* Too narrow for names beside the machines: they stand above, and each machine in its middle. */
@container (max-width: 879px) {
  .board {
    --fit: min(1, 4 / var(--servers));
  }
  .size {
    transform: translate(calc(var(--shift) * 1cqw), 22px) scale(var(--fit));
  }
  .wires {
    transform: translate(calc(var(--shift) * 1cqw), 22px) scale(1, var(--fit));
  }
  .name {
    transform: translate(calc(var(--shift) * 1cqw - 70px), -46px);
    font-size: 17px;
  }
  .board :global(.sheet) {
    height: calc(24px + 298px * var(--fit)) !important;
  }
}
@container (max-width: 559px) {
  .board {
    --fit: min(0.7, 3 / var(--servers));
  }
  /* Leaves room for the action buttons, growing with the number of machines. */
  .yours {
    --fit: max(0.5, 1.92 / var(--servers));
  }
  .board .term,
  .ballot text,
  .board :global(.lost:not(.entry) > text) {
    font-size: calc(12.2px / var(--fit));
  }
  .board .term {
    translate: 0 4px;
  }
}
@container (max-width: 339px) {
  .board {
    --fit: min(0.56, 2.45 / var(--servers));
  }
}
</style>
