<script lang="ts">
import type { StageController } from '#player/stage.ts';
import type { simEngine } from '../../engine/sim/engine.ts';
import { RANDOM_WRITE_COUNT } from '../../engine/sim/manual.ts';
import { type Command, MAX_VALUE } from '../../engine/sim/types.ts';
import type { SimFrame } from '../sim-view.ts';
import { findStartFrame, parseCommand, planPlayback } from './commands.ts';

interface Props {
  frame: SimFrame;
  frames: readonly SimFrame[];
  controller: StageController<typeof simEngine> | undefined;
  /** Text of the key field. */
  key: string;
  /** Message about a wrong field; `null` if there is none. */
  error: string | null;
}
let { frame, frames, controller, key = $bindable(), error = $bindable() }: Props = $props();
const { config, isCrashed, seq } = $derived(frame.state);
/** Value that the reader has typed. The default grows with each write, so that newer is larger. */
let typedValue = $state<string | null>(null);
const value = $derived(typedValue ?? String((seq + 1) % (MAX_VALUE + 1)));

function run(kind: Command['kind']): void {
  const command = parseCommand(config, kind, { key, value });
  error = typeof command === 'string' ? command : null;
  if (typeof command === 'string' || !controller) return;
  controller.goToFrame(findStartFrame(frames, frame.index, command));
  controller.act({ type: 'manual', command });
  if (controller.refusedAction || kind === 'get') return;
  if (kind === 'put') typedValue = null;
  const { to, durationsMs } = planPlayback(frames, frame.index);
  controller.playTo?.(to, durationsMs);
}

function submit(event: SubmitEvent): void {
  event.preventDefault();
  run('put');
  // After Enter, the next key that is typed replaces this one.
  if (document.activeElement instanceof HTMLInputElement) document.activeElement.select();
}
</script>

<form class="by-hand" aria-label="Commands" onsubmit={submit} oninput={() => (error = null)}>
  <label>
    Key
    <input
      class="key"
      bind:value={key}
      inputmode={config.hasLetterKeys ? 'text' : 'numeric'}
      autocomplete="off"
      autocapitalize="off"
      spellcheck="false"
      onfocus={(event) => event.currentTarget.select()}
    />
  </label>
  <label>
    Value
    <input
      bind:value={() => value, (text) => (typedValue = text)}
      inputmode="numeric"
      autocomplete="off"
      onfocus={(event) => event.currentTarget.select()}
    />
  </label>
  <button class:put={!isCrashed} type="submit" disabled={isCrashed}>Put</button>
  <button type="button" disabled={isCrashed} onclick={() => run('get')}>Get</button>
  <button type="button" disabled={isCrashed} onclick={() => run('delete')}>Delete</button>
  <button type="button" disabled={isCrashed} onclick={() => run('random-writes')}>
    {RANDOM_WRITE_COUNT} random <span class="long">writes</span>
  </button>
  <button type="button" disabled={isCrashed} onclick={() => run('flush')}>Flush</button>
  <button type="button" disabled={isCrashed} onclick={() => run('compact-all')}>Compact all</button>
  <button
    type="button"
    class="crash"
    class:put={isCrashed}
    onclick={() => (isCrashed ? controller?.act({ type: 'recover' }) : run('crash'))}
  >
    {isCrashed ? 'Recover' : 'Crash'}
  </button>
</form>

<style>
form {
  display: flex;
  flex-wrap: wrap;
  gap: 5px;
}
form > * {
  flex: 1 1 auto;
}
button {
  padding: 0 7px;
  white-space: nowrap;
}
label {
  display: flex;
  flex-basis: 96px;
  align-items: center;
  gap: 5px;
  padding-left: 8px;
  border: 1.5px solid var(--edge);
  border-radius: 6px;
  background: var(--paper);
  color: var(--soft);
  cursor: text;
}
label:focus-within {
  outline: 2px solid var(--accent);
}
input {
  flex: 1;
  width: 0;
  min-height: calc(var(--control-height) - 3px);
  padding: 0;
  border: 0;
  outline: 0;
  background: none;
  color: var(--ink);
  font: 700 16px var(--mono);
}
.key {
  color: var(--accent);
}
.crash {
  min-width: 70px;
  color: var(--danger-ink);
}
.put {
  min-width: 56px;
  border-color: var(--accent);
  background: var(--accent);
  color: var(--on-accent);
}
.put.crash {
  min-width: 70px;
}
/* Below the picture, the controls take two rows. */
@container (300px <= width < 460px) {
  .long {
    display: none;
  }
  button {
    padding: 0 5px;
  }
  label {
    flex-basis: 82px;
    padding-left: 6px;
  }
  label:first-child {
    flex-basis: 62px;
  }
  .put,
  button {
    min-width: 44px;
  }
  .crash,
  .put.crash {
    min-width: 66px;
  }
}
</style>
