<script lang="ts">
import Button from '#drawing/controls/Button.svelte';
import { selectOnFocus } from '#drawing/controls/select-on-focus.ts';
import { getStage } from '#player/stage-context.ts';
import type { simEngine } from '../../engine/sim/engine.ts';
import { RANDOM_WRITE_COUNT } from '../../engine/sim/manual.ts';
import { type Command, MAX_VALUE } from '../../engine/sim/types.ts';
import { createAction, findStartFrame, parseCommand, planPlayback } from './commands.ts';

interface Props {
  /** Text of the key field. */
  key: string;
  /** Whether the rarer commands are shown. */
  hasMore: boolean;
}
let { key = $bindable(), hasMore = $bindable() }: Props = $props();
const stage = getStage<typeof simEngine>();
const { frame, frames, controller } = $derived(stage);
const { config, isCrashed, seq, version } = $derived(frame.state);
const hasTombstoneOnDisk = $derived(
  version.levels.flat().some(({ entries }) => entries.some(({ type }) => type === 'delete')),
);
/** Message about a wrong field, until the next input or frame; `null` if there is none. */
let error = $derived<string | null>(frame && null);
/** Value that the reader has typed. The default grows with each write, so that newer is larger. */
let typedValue = $state<string | null>(null);
const value = $derived(typedValue ?? String((seq + 1) % (MAX_VALUE + 1)));

const RANDOM_WRITES_SUMMARY =
  'The client writes random keys, and the store flushes and compacts as needed…';

function run(kind: Command['kind']): void {
  const command = parseCommand(config, kind, { key, value });
  error = typeof command === 'string' ? command : null;
  if (typeof command === 'string' || !controller) return;
  controller.goToFrame(findStartFrame(frames, frame.index, command));
  controller.act(createAction(frame.state, command));
  if (controller.refusedAction || kind === 'get') return;
  if (kind === 'put') typedValue = null;
  const { to, durationsMs } = planPlayback(frames, frame.index);
  controller.playTo?.(
    to,
    durationsMs,
    kind === 'random-writes' ? RANDOM_WRITES_SUMMARY : undefined,
  );
}

function submit(event: SubmitEvent): void {
  event.preventDefault();
  run('put');
  // After Enter, the next key that is typed replaces this one.
  if (document.activeElement instanceof HTMLInputElement) document.activeElement.select();
}
</script>

{#snippet button(kind: Command['kind'], label: string)}
  <Button class={kind} isHarmful={kind === 'crash'} disabled={isCrashed} onclick={() => run(kind)}>
    {label}
  </Button>
{/snippet}

<form aria-label="Commands" onsubmit={submit} oninput={() => (error = null)}>
  <div>
    <label>
      Key
      <input
        class="key"
        bind:value={key}
        inputmode={config.hasLetterKeys ? 'text' : 'numeric'}
        autocomplete="off"
        autocapitalize="off"
        spellcheck="false"
        {@attach selectOnFocus}
      />
    </label>
    <Button type="submit" disabled={isCrashed}>Put</Button>
    {@render button('get', 'Get')}
    {@render button('delete', 'Delete')}
  </div>
  <div class="others" class:open={hasMore && !isCrashed}>
    {#if isCrashed}
      <Button isMain onclick={() => controller?.act({ type: 'recover' })}>Recover</Button>
    {:else}
      {@render button('random-writes', `${RANDOM_WRITE_COUNT} random writes`)}
    {/if}
    <Button isPressed={hasMore} onclick={() => (hasMore = !hasMore)}>More…</Button>
    {#if hasMore}
      <div class="rare">
        {@render button('flush', 'Flush')}
        {@render button('compact-all', 'Compact all')}
        {@render button('crash', 'Crash')}
      </div>
    {/if}
  </div>
  {#if hasMore}
    <label class="value">
      Value of the next put
      <input
        bind:value={() => value, (text) => (typedValue = text)}
        inputmode="numeric"
        autocomplete="off"
        {@attach selectOnFocus}
      />
    </label>
  {/if}
  {#if error}
    <p role="alert">{error}</p>
  {:else if hasTombstoneOnDisk && !hasMore}
    <p>To drop tombstones: More…, then Compact all.</p>
  {:else if config.hasLetterKeys && !hasMore}
    <p>Type one letter, or press its column.</p>
  {/if}
</form>

<style>
form,
div {
  display: flex;
  gap: 5px;
}
form {
  --control-padding: 7px;
  flex-direction: column;
}
div > :global(*) {
  flex: 1 1 auto;
  min-width: 44px;
}
.others {
  flex-wrap: wrap;
}
.rare {
  flex-basis: 100%;
}
/* A phone has no room for a third row, so the rarer commands replace the random writes. */
@media (width < 600px) {
  .rare {
    display: none;
  }
  .open .rare {
    display: contents;
  }
  .open :global(.random-writes) {
    display: none;
  }
  .others > :global([aria-pressed]) {
    order: 1;
  }
}
label {
  display: flex;
  align-items: center;
  gap: 5px;
  padding-left: 8px;
  border: 1px solid var(--field-line);
  border-radius: 6px;
  background: var(--card);
  color: var(--soft);
  cursor: text;
}
div > label {
  flex-basis: 66px;
}
label:focus-within {
  outline: 2px solid var(--accent);
}
input {
  flex: 1;
  width: 0;
  min-height: calc(var(--control-height) - 2px);
  padding: 0;
  border: 0;
  outline: 0;
  background: none;
  color: var(--ink);
  font: 700 16px var(--mono);
}
@media (pointer: fine) {
  .value input {
    min-height: 27px;
  }
}
@media (pointer: fine) and (width >= 600px) {
  .rare {
    --control-height: 30px;
  }
}
.key {
  color: var(--accent);
}
p {
  margin: -2px 0 0;
  font-size: 13px;
  line-height: 16px;
  color: var(--soft);
}
[role='alert'] {
  font-weight: 700;
  color: var(--danger-ink);
}
</style>
