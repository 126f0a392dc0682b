<script lang="ts">
import type { Snippet } from 'svelte';
import Hat from '../../../drawing/Hat.svelte';
import Machine from '../../../drawing/Machine.svelte';
import Packet from '../../../drawing/Packet.svelte';
import { hasPanelOutlet } from '../../../drawing/panel-outlet.svelte.ts';
import SharedElement from '../../../drawing/SharedElement.svelte';
import Stage from '../../../drawing/Stage.svelte';
import type { StageProps } from '../../../player/stage.ts';
import { serverName } from '../engine/names.ts';
import type { RaftState } from '../engine/types.ts';
import { type Offer, offersIn } from '../offers.ts';
import { QUESTIONS } from '../question-scenarios.ts';
import Asked from './Asked.svelte';
import { boardView, HEIGHT, isLow, MACHINE, type RaftFrame, WIRE } from './board-view.ts';
import Compared from './Compared.svelte';
import Entry from './Entry.svelte';
import Offers from './Offers.svelte';

/** Machines with their logs as piles, the newest entry on top, and the wire between them. */
interface Props extends StageProps {
  /** Below the legend. */
  more?: Snippet;
  /** What a reader may press beside each machine; all that can happen, if not said. */
  offered?: (state: RaftState) => readonly (readonly Offer[])[];
}
const { frame, frames, scenario, controller, more, offered = offersIn }: Props = $props();
const past = $derived((frames as readonly RaftFrame[]).slice(0, frame.index + 1));
const servers = $derived(boardView(past));
const state = $derived(frame.state as RaftState);
const low = $derived(isLow(state));
/** Where a vote can be forgotten, a term may have two leaders. */
const first = $derived(servers.find(({ hat }) => hat === 'on')?.server);
const question = $derived(QUESTIONS[scenario.id]);
/** A run that leads nowhere else is the reader's to go on with. */
const yours = $derived(controller !== undefined && !scenario.next && !question);
/** Where a machine stands in its column, as a share of the picture: what may be done is beside it. */
const left = $derived(yours || servers.length > 4 ? 7 : 50 / servers.length - 2);
/** How wide a candidate’s question is above it, and each vote beside that. */
const BALLOT = 100;
const VOTE = 30;
/** The outermost machines have theirs above them and inwards, and none leaves the picture. */
const startOf = (server: number, votes: number) => {
  const wide = BALLOT + votes * VOTE;
  return -wide / 2 + (wide - BALLOT) * (0.5 - server / (servers.length - 1));
};
const across = (server: number) => `${left + (100 * server) / servers.length}%`;
</script>

{#snippet legend()}
  <p>
    {#if yours}Press what happens next. A dashed move breaks a rule of Raft, and its answer says which. “What if…” has every move there is, such as half a message.{:else}Below its line a machine keeps its term and its log, with the newest entry on top: a letter, and the term in which it was written. A ring says that {state.config.members ? 'it is saved. ABC are the members from there on, and with a + the old ones have to agree as well' : 'a client was told it is saved'}.{/if}
  </p>
  {@render more?.()}
{/snippet}

<div class="board" class:yours style:--servers={servers.length} style:--shift={50 / servers.length - left} style:--left={left}>
  <Stage label={scenario.engine.caption(frame.state, frame.events)} height={HEIGHT} panel={hasPanelOutlet() ? legend : undefined}>
    {#snippet picture()}
      <g class="wires">
        <line x1={across(0)} x2={across(servers.length - 1)} y1={WIRE} y2={WIRE} />
        {#each servers as { server } (server)}<line x1={across(server)} x2={across(server)} y1={MACHINE.bottom + 6} y2={WIRE} />{/each}
      </g>
      {#each servers as { server, name, term, look, trail, hat } (server)}
        <svg x={across(server)} overflow="visible">
          <g class="size">
            <g transform="translate(0 {(MACHINE.top + MACHINE.bottom) / 2})"><Machine width={MACHINE.width} gaze={look} /></g>
            <rect class="slab" x="-43" y={MACHINE.bottom - 14} width="86" height="9" rx="1" />
            <text class="term detail" y={MACHINE.line + 16} text-anchor="middle">{term > 0 ? `term ${term}` : ''}</text>
            {#if trail}<g transform="translate(0 {WIRE})"><Entry entry={trail} state="trail" {low} /></g>{/if}
            {#if hat === 'old'}<g class="old" transform="translate(0 {MACHINE.top + 4})"><Hat width={95} /></g>{/if}
          </g>
          <text class="name" data-shared-id="name {server}" x="64" y="62">{name}</text>
        </svg>
      {/each}
      {#each servers as { server, hat, votes, pieces, refused } (server)}
        <svg x={across(server)} overflow="visible">
          <g class="size">
            {#each pieces as { entry, name, from, y, state, saved } (name)}
              <svg {y} overflow="visible"><Entry {entry} {name} {from} {state} {saved} {low} /></svg>
            {/each}
            {#if votes}
              {@const start = startOf(server, votes.length)}
              <SharedElement name="ballot {server}" x={start + BALLOT / 2} y={28}>
                <g class="ballot detail">
                  <rect x={3 - BALLOT / 2} y="-13" width={BALLOT - 6} height="26" rx="3" />
                  <text y="6" text-anchor="middle">vote {serverName(server)}?</text>
                </g>
              </SharedElement>
              {#each votes as voter, i (voter)}
                <SharedElement name="vote {voter}" from="name {voter}" x={start + BALLOT + VOTE * (i + 0.5)} y={28}>
                  <g class="ballot detail">
                    <rect x="-13" y="-13" width="26" height="26" rx="3" />
                    <text y="6" text-anchor="middle">{serverName(voter)}</text>
                  </g>
                </SharedElement>
              {/each}
            {/if}
            {#each refused as { name, text, from, to } (name)}
              <SharedElement {name} {from} x={0} y={WIRE}><Packet {text} direction={to} width={112} height={34} state="lost" /></SharedElement>
            {/each}
            {#if hat === 'on'}<SharedElement name={server === first ? 'hat' : `hat ${server}`} x={0} y={MACHINE.top + 4}><Hat width={95} /></SharedElement>{/if}
          </g>
        </svg>
      {/each}
    {/snippet}
  </Stage>
  {#if yours}
    <Offers state={(frame as RaftFrame).state} play={controller} offers={offered((frame as RaftFrame).state)} />
  {:else if question && controller && frame.index === frames.length - 1}
    <Asked {question} play={controller} at={frame.index} />
  {:else}<Compared frames={past} />{/if}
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
    /* Leaves room for what may be done: more of it, the more machines there are. */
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
