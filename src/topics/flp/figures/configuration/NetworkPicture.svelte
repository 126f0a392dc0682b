<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import type { StageParts } from '#drawing/panel-outlet.svelte.ts';
import Stage from '#drawing/Stage.svelte';
import type { FlpAction, FlpFrame } from '../../engine/run/types.ts';
import Arrow from '../Arrow.svelte';
import { hasFewMessages, listProcesses } from './configuration-view.ts';
import Inbox from './Inbox.svelte';
import ProcessCard from './ProcessCard.svelte';

/** The current configuration as a whole picture: the processes above the message buffer. */
interface Props extends StageParts {
  frame: FlpFrame;
  act: ((action: FlpAction) => void) | undefined;
}
const { frame, act, ...parts }: Props = $props();

/** CSS pixels. */
const CARD_HEIGHT = 132;
const BUFFER_TOP = 158;
const ROW_HEIGHT = 46;

const processes = $derived(listProcesses(frame));
const isSparse = $derived(hasFewMessages(frame.state));
const rows = $derived(isSparse ? 2 : 3);
const height = $derived(BUFFER_TOP + rows * ROW_HEIGHT + 32);
const hasReceived = $derived(frame.action?.type === 'step' && frame.action.message !== null);

describePicture(() => ({
  Processes: [
    ['Process', 'State', 'Decision', 'Messages waiting for it'],
    ...processes.map(({ name, party, role, state, output, hasCrashed, messages }) => [
      `${name}, ${party ?? role}`,
      hasCrashed ? 'crashed' : state,
      output ?? 'undecided',
      messages.length,
    ]),
  ],
}));
</script>

<div class={{ dense: !isSparse }} style:--rows={rows}>
  <Stage {height} {...parts}>
    {#snippet picture()}
      <rect class="well" y={BUFFER_TOP} width="100%" height={height - BUFFER_TOP} rx="4" />
      <text class="title" x="50%" y="100%" dy="-9" text-anchor="middle">
        <tspan font-weight="700">Message buffer</tspan>{act && frame.state.buffer.length > 0
          ? ': press a message to deliver it'
          : ''}
      </text>
      <svg {height} overflow="visible">
        {#each processes as { p, isActive } (p)}
          {const x = $derived((p + 0.5) / processes.length)}
          <Arrow
            from={{ x, y: BUFFER_TOP / height }}
            to={{ x, y: (CARD_HEIGHT + 2) / height }}
            tone={isActive && hasReceived ? 'accent' : 'edge'}
            isStrong={isActive && hasReceived}
          />
        {/each}
      </svg>
    {/snippet}
    {#snippet overlay()}
      <div class="columns" style:--columns={processes.length}>
        {#each processes as process (process.p)}<ProcessCard {process} isLarge />{/each}
        {#each processes as process (process.p)}
          <div class="messages"><Inbox {process} isLarge countsLate={!isSparse} {act} /></div>
        {/each}
      </div>
    {/snippet}
  </Stage>
</div>

<style>
.columns {
  position: absolute;
  inset: 0 0 auto;
  display: grid;
  grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
  gap: 32px 4px;
}
.messages {
  padding-inline: 2%;
}
.title {
  font-size: 14px;
}
/* Two messages fit side by side, which saves one row. */
@container (min-width: 660px) {
  .dense .columns {
    --rows: 2;
  }
  .dense {
    --picture-height: 282px;
  }
  .dense .well {
    height: 124px;
  }
}
</style>
