<script lang="ts">
import type { FlpAction, FlpFrame } from '../../engine/run/types.ts';
import { hasFewMessages, listProcesses } from './configuration-view.ts';
import Inbox from './Inbox.svelte';
import ProcessCard from './ProcessCard.svelte';

/** The current configuration above a picture: each process, and below it its buffered messages. */
interface Props {
  frame: Pick<FlpFrame, 'state' | 'events'>;
  /** Whether it shows the configuration at which the reader points instead. */
  isPreview: boolean;
  act: ((action: FlpAction) => void) | undefined;
}
const { frame, isPreview, act }: Props = $props();
const title = $derived(`${isPreview ? 'Selected' : 'Current'} configuration`);
const processes = $derived(listProcesses(frame));
const isSparse = $derived(hasFewMessages(frame.state));
const narrowRows = $derived(frame.state.config.protocol.name === 'majority-rounds' ? 3 : 2);
/** Whether a process has more messages than a phone shows. The late ones share one row. */
const isCut = $derived(
  processes.some(({ messages }) => {
    const current = messages.filter(({ isLate }) => isSparse || !isLate).length;
    return current + Number(current < messages.length) > narrowRows;
  }),
);
</script>

<div
  class="strip"
  role="group"
  aria-label={title}
  style:--columns={processes.length}
  style:--rows={isSparse ? 1 : 2}
  style:--narrow-rows={narrowRows}
>
  <p class="heading"><b>{title}</b></p>
  {#each processes as process (process.p)}<ProcessCard {process} isLarge={false} />{/each}
  <div class={['buffer', { sparse: isSparse }]}>
    <p>
      Message buffer{#if isPreview}<b class="hint">
          &nbsp;of the selected configuration
        </b>{:else if isCut}<span class="hint">
          : scroll a column for more
        </span>{:else if isSparse && act}<span class="hint">
          . Press a node to preview it.
        </span>{/if}
    </p>
    {#each processes as process (process.p)}
      <Inbox {process} isLarge={false} countsLate={!isSparse} {act} />
    {/each}
  </div>
</div>

<style>
.strip {
  display: grid;
  grid-template-columns: max(92px, 6.6 * var(--min-font, 0px)) repeat(
      var(--columns),
      minmax(0, 1fr)
    );
  align-items: center;
  gap: 3px 4px;
  margin-bottom: 4px;
}
.buffer {
  display: grid;
  grid-column: 1 / -1;
  grid-template-columns: subgrid;
  align-items: center;
  padding-block: 3px;
  border-radius: 4px;
  background: var(--well);
}
@container (width > 659px) {
  .hint {
    display: none;
  }
  .buffer > :global(.inbox) {
    box-shadow: -2px 0 var(--board);
  }
}
p {
  margin: 0;
  font-size: 13px;
  line-height: 1.2;
}
.buffer p {
  padding-left: 4px;
  font-size: 12px;
}
@container (max-width: 659px) {
  .strip {
    grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
  }
  .heading {
    display: none;
  }
  .buffer p {
    grid-column: 1 / -1;
  }
  .sparse :global(.inbox button) {
    letter-spacing: -0.03em;
  }
}
</style>
