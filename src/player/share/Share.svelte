<script lang="ts">
import { type Component, untrack } from 'svelte';
import { listScenarioQuestions } from '../ask/question.ts';
import { getPageUrl, isOfflinePage } from '../page-url.ts';
import type { Player } from '../player.svelte.ts';
import type { AnyStageProps } from '../stage.ts';
import EmbedCode from './EmbedCode.svelte';
import FileDownloads from './FileDownloads.svelte';
import Questions from './Questions.svelte';
import { SharedRun } from './shared-run.svelte.ts';

interface Props {
  player: Player;
  stage: Component<AnyStageProps>;
  topic: string;
  /** Element ID of the figure. */
  id: string;
}
const { player, stage, topic, id }: Props = $props();
let status = $state('');
let copiedText = $state('');
const onstatus = (message: string) => (status = message);

const branch = $derived(player.branch);
const run = $derived(branch && untrack(() => new SharedRun(player, stage, topic)));
const { selection, index } = $derived(run);
const isAsking = $derived(selection.isAsking);

/** Whether the link opens the page with its figure unplayed. */
let isUnplayed = $state(false);
const isInArticle = (): boolean => Boolean(document.getElementById(id)?.closest('.article'));

const link = $derived.by(() => {
  const url = getPageUrl();
  // Questions are asked on embed pages. A figure created at run time has no other address.
  if (isAsking) return run.getUrl(run.moments[0]!).href;
  // The first figure needs no fragment, which on a piece's page would reveal the answer.
  if (isUnplayed)
    return new URL(/^(opening|piece)$/.test(id) ? url.pathname : `${url.pathname}#${id}`, url).href;
  if (url.pathname.startsWith('/embed/') || !document.getElementById(id)?.closest('[data-mount]'))
    return run.getUrl(index).href;
  const search = new URLSearchParams({ figure: id, scenario: player.scenario.id });
  for (const [name, value] of run.getParameters(index)) search.set(name, value);
  url.search = search.toString();
  url.hash = id;
  return url.href;
});
/** `mailto:` URL for a correction, with the link in its body. */
const feedbackUrl = $derived.by(() => {
  const subject = encodeURIComponent(`${player.scenario.title}, frame ${index}`);
  const body = encodeURIComponent(`${link}\n\n`);
  return `mailto:objections@${getPageUrl().hostname}?subject=${subject}&body=${body}`;
});
const stopCandidates = $derived(
  [...new Set([...Object.values(player.labels), index, ...selection.stops])]
    .filter((frame) => frame <= run.last)
    .toSorted((a, b) => a - b),
);
const questionFrames = $derived(listScenarioQuestions(player).map(({ at }) => at));

async function copy(subject: string, text: string, field: HTMLInputElement | HTMLTextAreaElement) {
  try {
    await navigator.clipboard.writeText(text);
    copiedText = text;
    status = `${subject} copied.`;
  } catch {
    // Frames without clipboard permission still let a reader copy by hand.
    field.select();
    status = `${subject} selected. Press Ctrl+C or ⌘C to copy it.`;
  }
}
let linkField = $state<HTMLInputElement>();
</script>

<div class="panel">
  {#if run.isLocalFile}
    <p>
      This run comes from a file on your machine, so no link can hold it. Keep that file: it opens
      the run again. “Export run as JSON”, under More, lists what happened.
    </p>
  {:else if !run.fitsInLink}
    <p>
      This run is too long for a link. The page below holds all of it, and so does “Export run as
      JSON” under More.
    </p>
  {:else}
    <label for="{id}-link">
      {isAsking
        ? 'A link to question 1'
        : isUnplayed
          ? 'A link to the start'
          : `A link to frame ${player.index} of this run`}
    </label>
    <div class="row">
      <input
        id="{id}-link"
        readonly
        value={link}
        bind:this={linkField}
        onfocus={(e) => e.currentTarget.select()}
      />
      <button type="button" class="button" onclick={() => copy('Link', link, linkField!)}>
        Copy link{#if copiedText === link}<span aria-hidden="true">{' ✓'}</span>{/if}
      </button>
    </div>
    {#if !isAsking && isInArticle()}
      <label class="tick">
        <input type="checkbox" bind:checked={isUnplayed} />
        <span><b>From the start:</b> the link gives nothing away</span>
      </label>
    {/if}
  {/if}
  {#if run.fitsInLink}
    <label class="tick">
      <input
        type="checkbox"
        checked={isAsking}
        onchange={({ currentTarget }) => run.setAsking(currentTarget.checked)}
      /> <span><b>Ask before you show:</b> a question first, the caption after the guess</span>
    </label>
  {/if}
  <fieldset class:described={isAsking}>
    <legend>
      {isAsking ? 'The moments to ask at.' : 'For slides: the moments to stop at.'} Move the figure to
      add another one.
    </legend>
    {#each stopCandidates as frame (frame)}
      <label class="tick" title={isAsking ? undefined : player.describeFrame(frame)}>
        <input
          type="checkbox"
          checked={selection.stops.includes(frame)}
          onchange={() => run.toggleStop(frame)}
        />
        {#if isAsking}
          <span>
            <b>{frame}</b>
            {player.describeFrame(frame)}
            {#if questionFrames.includes(frame)}<b>Comes with a question.</b>{/if}
          </span>
        {:else}
          {player.getFrameName(frame).replaceAll('-', ' ')}
        {/if}
      </label>
    {/each}
  </fieldset>
  {#key run}
    {#if isAsking}<Questions {run} {onstatus} />{/if}
  {/key}
  {#if run.fitsInLink}
    <EmbedCode {run} {id} oncopy={(text, field) => copy('Embed code', text, field)} />
  {/if}
  {#if !isOfflinePage()}
    <FileDownloads {run} {id} {onstatus} />
  {/if}
  <p>Is something here wrong? <a href={feedbackUrl}>Tell us</a>; the link goes with it.</p>
  <p class="done hint" role="status">{status}</p>
</div>

<style>
.panel {
  padding: 14px 24px 10px;
  background: var(--well);
  border-bottom: 1px solid var(--rule);
  font-size: 14px;
}
/* Fields of the panel and of its parts. */
.panel :global {
  :where(label) {
    display: block;
    margin: 4px 0 6px;
  }
  :where(label, .hint) {
    color: var(--soft);
  }
  :where(p) {
    margin: 4px 0;
  }
  .row {
    display: flex;
    align-items: flex-start;
    gap: 8px;
    margin-bottom: 10px;
  }
  :where(select, textarea, input:not([type='checkbox'])) {
    min-width: 0;
    min-height: 44px;
    padding: 0 12px;
    border: 1px solid var(--edge);
    border-radius: 8px;
    background: var(--card);
    color: var(--ink);
  }
  :where(textarea) {
    padding: 12px;
    resize: vertical;
  }
  .row > :is(input, textarea) {
    flex: 1;
    font: 13px / 1.45 var(--mono);
  }
}
fieldset {
  display: flex;
  flex-wrap: wrap;
  gap: 0 18px;
  margin: 0 0 8px;
  padding: 0;
  border: 0;
}
.described {
  display: block;
}
legend {
  padding: 0;
  color: var(--soft);
}
.panel .tick {
  display: flex;
  align-items: center;
  gap: 7px;
  min-height: 32px;
  margin: 0;
  color: var(--ink);
  cursor: pointer;
}
.tick input {
  flex: none;
  width: 18px;
  height: 18px;
  accent-color: var(--accent);
}
/* The panel may be taller than the viewport. */
.done {
  position: sticky;
  bottom: 0;
  min-height: 22px;
}
.done:not(:empty) {
  background: var(--well);
}
</style>
