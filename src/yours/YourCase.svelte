<script lang="ts">
import { onMount, tick } from 'svelte';
import { pageAddress } from '../player/address.ts';
import { repeatEarly } from '../player/early.ts';
import Figure from '../player/Figure.svelte';
import AnswerView from '../reading/AnswerView.svelte';
import ReadingStatus from '../reading/ReadingStatus.svelte';
import TextField from '../reading/TextField.svelte';
import { TextInput } from '../reading/text-input.svelte.ts';
import type { FoundAnswer } from './find-answer.ts';
import { KINDS } from './kinds.ts';
import ShareCase from './ShareCase.svelte';
import Specimens from './Specimens.svelte';

/** One field for whatever a reader's system printed, and what a colleague would say to it. */

let root: HTMLElement;
let field = $state<TextField<FoundAnswer>>();
/** The kind that a reader chose for a text. */
let chosen = $state.raw<{ readonly text: string; readonly as: string } | null>(null);
let isEditing = $state(false);
let notice = $state('');
/** The text that stood in the field before, for which the address may be. */
let before = '';

const input = new TextInput<FoundAnswer>({
  name: 'your case',
  analyze: async (text, options) =>
    (await import('./find-answer.ts')).findAnswer(text, as(), options),
  getMaxBytes: async () => (await import('../readings.ts')).getMaxTextBytes(),
});
const as = (): string | null => (chosen?.text === input.text ? chosen.as : null);
const found = $derived(input.result);
const answered = $derived(found?.answered ?? null);
const isOpen = $derived(!answered || isEditing);

function choose(kind: string): void {
  chosen = { text: input.text, as: kind };
  input.analyze();
}

async function edit(): Promise<void> {
  isEditing = !isEditing;
  await tick();
  if (isEditing) field?.focusEnd();
}

/** A text that is pasted beside an answer takes its place. */
function onpaste(event: ClipboardEvent): void {
  const text = event.clipboardData?.getData('text') ?? '';
  if (!isOpen && text.trim() !== '') input.setText(text);
}

async function openLinked(): Promise<void> {
  if (!pageAddress().hash.includes('text=')) return;
  const { linkedText } = await import('./text-link.ts');
  try {
    const found = linkedText();
    if (!found) return;
    if (found.as) chosen = { text: found.text, as: found.as };
    before = found.text;
    input.setText(found.text);
  } catch (error) {
    notice = (error as Error).message;
  }
}

/** The address holds a text only as long as it stands in the field. */
$effect(() => {
  const { text } = input;
  const isOther = before !== '' && text !== before;
  before = text;
  if (isOther && location.hash.includes('text=')) history.replaceState(null, '', location.pathname);
});

onMount(async () => {
  await openLinked();
  repeatEarly(root);
});
</script>

<svelte:window {onpaste} onhashchange={openLinked} />

<div
  bind:this={root}
  class="case"
  role="group"
  aria-label="Your case"
  ondragover={(event) => event.preventDefault()}
  ondropcapture={(event) => {
    event.preventDefault();
    event.stopPropagation();
    input.openFile(event.dataTransfer?.files[0]);
  }}
>
  {#if answered}
    <div class="bar">
      <span>Read as <b>{answered.kind.title}, {answered.answer.lines.length} lines</b></span>
      <select aria-label="It is something else" onchange={(event) => choose(event.currentTarget.value)}>
        <option selected disabled>It is something else</option>
        {#each KINDS.filter((kind) => kind !== answered.kind) as { id, title } (id)}<option value={id}>{title}</option>{/each}
      </select>
      <button type="button" class="end" onclick={edit}>{isEditing ? 'Hide the text' : 'Change the text'}</button>
      <ShareCase text={input.text} as={as()} figure={answered.figure} />
    </div>
  {/if}
  <h1 class:visually-hidden={answered}>What happened to you?</h1>
  {#if isOpen}
    {#if !answered}<p>Paste what your system printed, and see what it did. The text stays in this browser.</p>{/if}
    <div class="field">
      <TextField bind:this={field} {input} label="What your system printed" placeholder="Paste it here, or drop a file" rows={4} />
    </div>
  {/if}
  {#if notice && input.isEmpty}<p class="failure" role="alert">{notice}</p>{/if}
  <ReadingStatus {input} />

  {#if answered}
    {@const { kind, text, answer, figure } = answered}
    <div data-shown={kind.id}><AnswerView {text} {answer} /></div>
    {#if figure}
      {#key figure}
        <Figure spec={figure.spec} player={figure.player} scenarios={figure.spec.scenarios} topic={kind.id} id="your-case" />
      {/key}
    {/if}
  {:else if found && found.kinds.length > 0}
    <h2>Which of these is it?</h2>
    <p class="choice">
      {#each found.kinds as { id, title } (id)}
        <button type="button" class="button" onclick={() => choose(id)}>{title}</button>
      {/each}
    </p>
  {:else if found}
    <h2>This is nothing I know.</h2>
    <p>So nothing was judged.</p>
  {/if}
  {#if !answered}<Specimens take={(text) => input.setText(text)} />{/if}
</div>

<style>
  .case {
    --answer-size: 17px;
    --verdict-size: clamp(30px, 4.4vw, 48px);
  }
  h1 {
    margin: 0;
    font-size: clamp(34px, 5vw, 52px);
    line-height: 1.1;
  }
  h2 {
    margin: 16px 0 8px;
    font-size: var(--verdict-size);
    line-height: 1.12;
  }
  p {
    margin: 10px 0 20px;
    font-size: 20px;
    color: var(--soft);
  }
  .failure {
    color: var(--danger-ink);
  }
  .field :global(textarea) {
    min-height: 104px;
    padding: 14px 18px;
    border: 2px solid var(--ink);
    border-radius: 6px;
    font-size: 14px;
  }
  .field :global(textarea::placeholder) {
    color: var(--soft);
    font: 20px var(--sans);
  }
  .bar {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 18px;
    font-size: 16px;
    color: var(--soft);
  }
  .bar b {
    color: var(--ink);
  }
  .bar :is(select, :global(button)) {
    min-height: 44px;
    padding: 0;
    border: 0;
    background: none;
    color: var(--soft);
    font: inherit;
    text-decoration: underline;
    text-decoration-color: var(--edge);
    text-underline-offset: 4px;
    cursor: pointer;
  }
  .end {
    margin-left: auto;
  }
</style>
