<script lang="ts">
import type { Snippet } from 'svelte';
import { getStage } from '#player/stage-context.ts';
import type { networkEngine } from '../../engine/network/engine.ts';
import { NETWORK_INVARIANTS } from '../../engine/network/invariants.ts';
import Checks from '../rows/Checks.svelte';
import Invariants from '../rows/Invariants.svelte';
import LogLegend from '../rows/LogLegend.svelte';
import ServerRows from '../rows/ServerRows.svelte';
import MessageCard from './MessageCard.svelte';
import {
  countColumns,
  createTally,
  describeDelivery,
  explainLastReply,
  listMessages,
  listRows,
} from './network-view.ts';
import TallyTable from './TallyTable.svelte';

/** Servers with their logs and the messages in flight to each. The simulator adds its controls. */
interface Props {
  selected?: number | undefined;
  toolbar?: Snippet;
  settings?: Snippet;
  /** Whether the panel lists the receiver's checks, for a figure too narrow to show the Algorithm beside it. */
  hasChecks?: boolean;
}
const stage = getStage<typeof networkEngine>();
const { frame, frames, controller } = $derived(stage);
const { selected, toolbar, settings, hasChecks = true }: Props = $props();

const network = $derived(frame.state);
const event = $derived(frame.events[0]);
const acting = $derived(event && 'server' in event ? event.server : null);
const rows = $derived(listRows(frames, frame.index));
const messages = $derived(listMessages(network));
const delivery = $derived(describeDelivery(frame));
const title = $derived(
  network.hasTimers
    ? `Messages in flight at ${network.now} ms`
    : 'Messages in flight to this server',
);
</script>

{#snippet idle(server: number)}
  {@const { timer, role } = rows[server]!}
  <p class="idle">
    {#if delivery && server === acting}
      <b>← Received {delivery}</b>
    {/if}
    {#if timer}
      <span>{role.endsWith('eader') ? 'Next heartbeat' : 'Election timeout'} in {timer.ms} ms</span>
    {:else if !delivery || server !== acting}<span>No messages</span>{/if}
  </p>
{/snippet}

<div class="network" class:few={rows.length < 4}>
  <ServerRows
    {rows}
    columns={countColumns(frames.at(-1)!.state)}
    {acting}
    sender={event?.kind === 'deliver' ? event.message.from : null}
    {selected}
    asideTitle={title}
    panelWidth={282}
    {settings}
  >
    {#snippet aside(server)}
      {@const inbox = messages.filter(({ to }) => to === rows[server]!.name)}
      <!-- Cards update in place. Log entries show the motion. -->
      <div class="inbox" data-shared-id="inbox {server}">
        {#if inbox.length > 0}<MessageCard messages={inbox} {controller} />
        {:else}{@render idle(server)}{/if}
      </div>
    {/snippet}
    {#snippet panel()}
      <div class:columns={hasChecks}>
        {#if hasChecks}<Checks explanation={explainLastReply(frames, frame.index)} />{/if}
        <TallyTable tally={createTally(network, selected)} />
        <Invariants
          oneLeader={NETWORK_INVARIANTS['one-leader'](network)}
          kept={NETWORK_INVARIANTS.kept(network)}
        />
      </div>
    {/snippet}
  </ServerRows>
  <div class="next" data-shared-id="next message">
    {#if messages.length > 0}<MessageCard {messages} namesReceiver {controller} />
    {:else}<p class="idle"><span>No messages in flight</span></p>{/if}
  </div>
  <LogLegend>
    <li data-drawn-as=".no-op">no-op: a new leader’s empty entry</li>
  </LogLegend>
  {@render toolbar?.()}
</div>

<style>
.network {
  --aside-width: max(312px, 16.5 * var(--min-font, 0px));
}
.few {
  --row-height: 70px;
}
.inbox {
  height: 100%;
}
.idle {
  display: grid;
  align-content: center;
  height: 100%;
  margin: 0;
  padding-left: 12px;
  font-size: 13px;
  line-height: 1.3;
}
.idle span {
  color: var(--soft);
}
.next {
  display: none;
}
@media (pointer: coarse) {
  .network {
    --aside-width: 350px;
  }
}
/* One list of all messages below the rows replaces the inboxes. */
@container (max-width: 639px) {
  .network {
    --aside-width: 0px;
    --row-height: 61px;
  }
  .network :global(.asides) {
    display: none;
  }
  .next {
    display: block;
    height: 56px;
    border-radius: 3px;
    background: var(--well);
  }
  .next :global(.message) {
    padding-left: 2px;
  }
}
/* Beside a view, rows and buttons have to fit a laptop's window, so the legend comes last. */
@container (max-width: 479px) {
  :global([data-viewing]) .network {
    --row-height: 57px;
    display: grid;
    grid-template-columns: minmax(0, 1fr);

    & > :global(:has(ul[aria-label='Legend'])) {
      order: 1;
    }
  }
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
  .columns > :global(:nth-child(2)) {
    padding-top: 0;
    border: 0;
  }
}
</style>
