<script lang="ts">
import { untrack } from 'svelte';
import type { StageController } from '../../../player/stage.ts';
import { documentOf, momentOf, type TraceState } from '../engine/trace/engine.ts';
import { changeInLong } from './long-typing.ts';

/** A long text to type in. The field keeps its own text: to set it anew is what takes time. */
interface Props {
  state: TraceState;
  play: StageController;
  /** Whether this is the last frame of its branch, at which typing goes on. */
  live: boolean;
}
const props: Props = $props();
let field = $state() as HTMLTextAreaElement;
/** What the field shows, and the edits that this text has. */
let text = '';
let typed: TraceState['typed'] | null = null;

$effect(() => {
  const { state } = props;
  if (typed === state.typed) return;
  untrack(() => {
    // A step back, another branch, or the end of the recording: not what was typed just now.
    text = documentOf(state).text();
    field.value = text;
    if (typed === null) {
      const { from, at } = momentOf(state);
      field.setSelectionRange(at, at);
      field.scrollTop = (field.scrollHeight * from) / Math.max(1, text.length);
    }
    typed = state.typed;
  });
});

function oninput(event: Event) {
  if ('isComposing' in event && event.isComposing) return;
  const after = field.value;
  const change = changeInLong(text, after, field.selectionStart);
  if (!change) return;
  const before = props.state;
  props.play.act({ type: 'type', ...change });
  if (props.state === before) {
    field.value = text;
    return;
  }
  text = after;
  typed = props.state.typed;
}

function onkeydown(event: KeyboardEvent) {
  if (event.key !== 'Escape') return;
  event.stopPropagation();
  field.closest<HTMLElement>('section[tabindex]')?.focus({ preventScroll: true });
}
</script>

<textarea
  bind:this={field}
  aria-label="The text, to be typed in"
  spellcheck="false"
  autocapitalize="off"
  autocomplete="off"
  {oninput}
  oncompositionend={oninput}
  {onkeydown}
></textarea>

<style>
  textarea {
    box-sizing: border-box;
    width: 100%;
    height: 100%;
    margin: 0;
    padding: 12px 16px;
    border: 0;
    border-radius: 7px;
    background: var(--card);
    color: var(--ink);
    caret-color: var(--accent);
    font-family: var(--mono);
    font-size: 14px;
    line-height: 21px;
    resize: none;
  }
  textarea:focus {
    outline: 2px solid var(--accent);
  }
  @media print {
    textarea {
      display: none;
    }
  }
</style>
