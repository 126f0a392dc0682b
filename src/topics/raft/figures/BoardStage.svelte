<script lang="ts" generics="State extends RaftState">
import type { Snippet } from 'svelte';
import type { PlayableEngine } from '#core/engine.ts';
import { hasPanelOutlet } from '#drawing/panel-outlet.svelte.ts';
import { getStage } from '#player/stage-context.ts';
import { boardEngine } from '../engine/board/board-engine.ts';
import { listOffers, type Offer } from '../engine/board/offers.ts';
import type { RaftAction, RaftConfig, RaftEvent, RaftState } from '../engine/types.ts';
import { QUESTIONS } from '../scenarios/question.ts';
import { explainLastReply, formatCommitted, listNotes, listRows } from './board/board-view.ts';
import Offers from './board/Offers.svelte';
import QuestionPrompt from './board/QuestionPrompt.svelte';
import Checks from './rows/Checks.svelte';
import Invariants from './rows/Invariants.svelte';
import LogLegend from './rows/LogLegend.svelte';
import ServerRows from './rows/ServerRows.svelte';

/** Servers and logs without messages in flight: a request and its reply are one step. */
interface Props {
  settings?: Snippet | undefined;
  /** Returns the action buttons of each server. Default: `listOffers`. */
  getOffers?: (state: State) => readonly (readonly Offer[])[];
}
const stage = getStage<PlayableEngine<RaftConfig, State, RaftAction, RaftEvent>>();
const { frame, frames, scenario, controller } = $derived(stage);
const { settings, getOffers = listOffers }: Props = $props();
const past = $derived(frames.slice(0, frame.index + 1));
const state = $derived(frame.state);
const event = $derived(frame.events[0]);
const question = $derived(QUESTIONS[scenario.id]);
/** Whether the reader continues the run: the scenario has no follow-up and no question. */
const isInteractive = $derived(controller !== undefined && !scenario.next && !question);
const offers = $derived(isInteractive ? getOffers(state) : null);
const notes = $derived(listNotes(past));
/** A game has no figure around it, and shows its rules and result itself. */
const isInFigure = hasPanelOutlet();
</script>

{#snippet panel()}
  <div class="columns">
    <Checks explanation={explainLastReply(past)} />
    <p class="committed">Committed so far: <b>{formatCommitted(state)}</b></p>
    <Invariants
      oneLeader={boardEngine.invariants['one-leader'](state)}
      kept={boardEngine.invariants.kept(state)}
    />
  </div>
{/snippet}

<div
  class="cluster"
  class:interactive={isInteractive}
  class:bare={!isInFigure}
  style:--columns={state.config.places}
>
  <ServerRows
    rows={listRows(state)}
    columns={state.config.places}
    acting={event?.server ?? null}
    sender={event?.kind === 'append' ? event.from : null}
    asideTitle={offers ? 'Actions' : 'Status'}
    panel={isInFigure ? panel : undefined}
    {settings}
  >
    {#snippet aside(server)}
      <div class="notes" data-shared-id="notes {server}">
        {#if offers}<Offers {state} {controller} offers={offers[server]!} />
        {:else}
          {#each notes[server]! as { text, isLoss }, i (i)}<p class:loss={isLoss}>{text}</p>{/each}
        {/if}
      </div>
    {/snippet}
  </ServerRows>
  {#if isInFigure}
    <LogLegend>
      {#if state.config.members}
        <li><b>ABC</b> new members{state.config.members === 'joint' ? ', + with the old' : ''}</li>
      {/if}
      {#if isInteractive}<li>A dashed action breaks a rule.</li>{/if}
    </LogLegend>
  {/if}
  {#if question && controller}
    <QuestionPrompt {question} {controller} frameIndex={frames.length - 1} />
  {/if}
</div>

<style>
.cluster {
  --aside-width: 34%;
}
.interactive {
  --aside-width: calc(100% - 134px - max(2, var(--columns)) * 70px);
}
.notes {
  display: grid;
  align-content: center;
  height: 100%;
}
.interactive .notes {
  display: block;
}
.notes p {
  margin: 0;
  padding-left: 12px;
  font-size: 14px;
  line-height: 1.25;
}
.loss {
  color: var(--danger-ink);
  font-weight: 700;
}
.committed {
  padding-top: 5px;
  border-top: 1px solid var(--rule);
  font-size: 13.5px;
}
@container (width >= 660px) {
  .columns {
    display: grid;
    grid-template-columns: 1fr 260px;
    column-gap: 20px;
  }
  .columns > :global(:first-child) {
    grid-row: span 2;
  }
  .committed {
    margin: 0;
    padding: 0;
    border: 0;
  }
}
@container (max-width: 599px) {
  .cluster {
    --aside-width: 96px;
  }
  /* Five rows leave room for the state in a docked figure. */
  :global(.teaching) .cluster:not(.interactive) {
    --row-height: 59px;
  }
  .interactive {
    --aside-width: calc(100% - 108px - max(88px, var(--columns) * 44px));
    --row-height: var(--offers-height, 89px);
  }
  /* Two lines of buttons fill a row, and a game has to fit a small screen with its bar. */
  .interactive .notes {
    height: calc(var(--row) - 1px);
    margin-top: -2px;
  }
  .bare :global(div.rows) {
    --header: 0px;
  }
  .bare :global(:is(.heading, .index)) {
    visibility: hidden;
  }
  .notes p {
    padding-left: 5px;
    font-size: 12px;
    line-height: 1.15;
  }
}
</style>
