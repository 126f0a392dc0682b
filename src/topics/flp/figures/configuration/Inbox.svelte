<script lang="ts">
import { formatCount } from '#core/format.ts';
import { hold } from '#player/motion/hold.svelte.ts';
import type { FlpAction } from '../../engine/run/types.ts';
import type { MessageView, ProcessView } from './configuration-view.ts';

/** The buffered messages for one process. A press on a message delivers it. */
interface Props {
  process: ProcessView;
  isLarge: boolean;
  /** Whether the messages that the process would ignore are only counted. */
  countsLate: boolean;
  act: ((action: FlpAction) => void) | undefined;
}
const { process, isLarge, countsLate, act }: Props = $props();
const receiver = $derived(process.party ?? process.name);
const shown = $derived(process.messages.filter(({ isLate }) => !(countsLate && isLate)));
const lateCount = $derived(process.messages.length - shown.length);
const wasEmpty = hold(() => process.messages.length === 0);
/** Number of rows in every layout. An inbox that can scroll clips the messages that fly in. */
const minRows = $derived((isLarge ? 2 : 1) + (countsLate ? 1 : 0));
const mayScroll = $derived(shown.length + Math.min(1, lateCount) > minRows);
const getTitle = ({ text, isLate }: MessageView) => (isLarge && isLate ? `late ${text}` : text);
const getOrigin = ({ sender, round }: MessageView) =>
  `from ${sender}${isLarge && round ? `, round ${round}` : ''}`;
</script>

<div class={['inbox', { large: isLarge, full: mayScroll }]} data-name="inbox-{process.p}">
  {#each shown as message (message.id)}
    <button
      type="button"
      class={[
        'message has-content keeps-shape',
        { large: isLarge, dense: countsLate, new: message.isNew, late: message.isLate },
      ]}
      data-name="message-{message.id}"
      data-shared-id="message {message.id}"
      data-from="process {message.from}"
      data-to="process {process.p}"
      data-enter="last"
      aria-label="Deliver {getTitle(message)} {getOrigin(message)} to {receiver}"
      disabled={!act || process.hasCrashed}
      onclick={() => act?.(message.action)}
    >
      <b>{getTitle(message)}</b>
      <span>{getOrigin(message)}</span>
    </button>
  {/each}
  {#if lateCount > 0}
    <span class="note" data-shared-id="late {process.p}">
      {formatCount(lateCount, 'late message')}
    </span>
  {:else if shown.length === 0 && wasEmpty()}
    <span class="note">none for {receiver}</span>
  {/if}
</div>

<style>
.inbox {
  display: flex;
  flex-wrap: wrap;
  place-content: start center;
  gap: 2px;
  min-width: 0;
  height: calc(var(--rows) * 26px - 2px);
  scrollbar-width: thin;
  font-size: 12px;
  line-height: 1.1;
}
.full {
  overflow: hidden auto;
}
/* The repeated class overrides the style of overlay buttons. No rule needs the inbox, which a message leaves. */
.message.message.message {
  position: relative;
  display: flex;
  align-items: center;
  justify-content: center;
  gap: 0 3px;
  height: 24px;
  min-height: 0;
  padding: 0 4px;
  border: 1.5px solid var(--edge);
  border-radius: 12px;
  background: var(--card);
  white-space: nowrap;
  &:enabled {
    cursor: pointer;
  }
  &.new {
    border-color: var(--active-line);
    background: var(--active);
    color: var(--on-active);
  }
  &.late {
    border-style: dashed;
  }
}
/* Without scripts and in print, a message is not a button. */
:global(html:not([data-js])) button {
  visibility: hidden;
}
@media print {
  button {
    visibility: hidden;
  }
}
.note {
  line-height: 24px;
  color: var(--soft);
}
.inbox.large {
  height: calc(var(--rows) * 46px - 2px);
  font-size: 15px;
}
.large.message.message.message {
  width: 100%;
  height: 44px;
  gap: 0 6px;
}
@container (min-width: 660px) {
  .large.dense {
    flex-direction: column;
  }
  .inbox > .large.dense.message.message {
    width: calc(50% - 1px);
  }
  .dense span {
    font-size: 12px;
  }
}
@container (max-width: 659px) {
  .inbox {
    height: calc(var(--narrow-rows) * 26px - 2px);
  }
  button {
    letter-spacing: -0.02em;
  }
  .inbox.large {
    font-size: 12px;
  }
  button.large {
    flex-direction: column;
  }
  .large b {
    font-size: 15px;
  }
}
</style>
