<script lang="ts">
import { untrack } from 'svelte';
import { selectOnFocus } from '#drawing/controls/select-on-focus.ts';
import { copyText } from '../clipboard.ts';
import { getFeedbackAddress } from '../feedback-address.ts';
import type { FigureState } from '../frame/figure-state.svelte.ts';
import Icon from '../Icon.svelte';
import { getPageUrl, isOfflinePage } from '../page-url.ts';
import AddToTalk from './AddToTalk.svelte';
import EmbedCode from './EmbedCode.svelte';
import { exportPng } from './export.ts';
import FileDownloads from './FileDownloads.svelte';
import { getFrameLink } from './frame-link.ts';
import Moments from './Moments.svelte';
import Questions from './Questions.svelte';
import { saveFile } from './save-file.ts';
import { SharedRun } from './shared-run.svelte.ts';

const { figure }: { figure: FigureState } = $props();
const { player, topic, id } = $derived(figure);
let status = $state('');
let copiedText = $state('');
const onstatus = (message: string) => (status = message);

const branch = $derived(player.branch);
const run = $derived(branch && untrack(() => new SharedRun(figure)));
const { selection, index } = $derived(run);
const isAsking = $derived(selection.isAsking);

/** Whether the link opens the page with its figure unplayed. */
let isUnplayed = $state(false);
const isInArticle = (): boolean => Boolean(document.getElementById(id)?.closest('.article'));

const link = $derived.by(() => {
  const url = getPageUrl();
  if (!run.fitsInLink) return new URL(`${url.pathname}#${id}`, url).href;
  // Questions are asked on embed pages.
  if (isAsking) return run.getUrl(run.moments[0]!).href;
  // The first figure needs no fragment.
  if (isUnplayed)
    return new URL(/^(opening|piece)$/.test(id) ? url.pathname : `${url.pathname}#${id}`, url).href;
  return getFrameLink(player, topic, id, run.view, figure.scenarios) ?? run.getUrl(index).href;
});
/** `mailto:` URL for a correction, with the link in its body. */
const feedbackUrl = $derived.by(() => {
  const subject = encodeURIComponent(`${player.scenario.title}, frame ${index}`);
  const body = encodeURIComponent(`${link}\n\n`);
  return `mailto:${getFeedbackAddress(getPageUrl())}?subject=${subject}&body=${body}`;
});

// The figure previews the chosen theme.
$effect(() => {
  const { style } = document.getElementById(id)!;
  style.colorScheme = selection.theme === 'auto' ? '' : selection.theme;
  return () => style.removeProperty('color-scheme');
});

async function copy(subject: string, text: string, field: HTMLInputElement | HTMLTextAreaElement) {
  if (await copyText(text)) {
    copiedText = text;
    status = `${subject} copied.`;
  } else {
    field.select();
    status = `${subject} selected. Press Ctrl+C or ⌘C to copy it.`;
  }
}

function savePicture(): Promise<void> {
  const createPicture = async (): Promise<Blob> =>
    exportPng((await run.getStill(player.index)).svg);
  return saveFile(`${player.scenario.id}-${player.index}.png`, createPicture, onstatus);
}
let linkField = $state<HTMLInputElement>();
</script>

<div class="panel share" role="region" aria-label="Embed and export">
  <button type="button" class="close" aria-label="Close the panel" onclick={figure.escape}>
    <Icon name="close" />
  </button>
  {#if figure.draft.isFaulty}
    <p class="warning">
      Your text under “Type a run” cannot be shown yet. This panel offers the figure’s current run,
      “{player.scenario.title}”.
    </p>
  {/if}
  {#if !run.fitsInLink}
    <p>
      {#if run.isLocal}
        This run depends on input that a link cannot contain, so it has no link or embed code, and
        cannot be added to your talk. You can share a picture instead.
      {:else}
        This run is too long for a link, or for your talk. The page download below contains the
        whole run, and so does “Export run as JSON” under More.
      {/if}
    </p>
    <div class="row">
      <button type="button" class="button" onclick={savePicture}>Download a picture</button>
    </div>
  {:else}
    {#if !isOfflinePage()}{#key run}<AddToTalk {run} />{/key}{/if}
    <EmbedCode {run} {id} oncopy={(text, field) => copy('Embed code', text, field)} />
  {/if}
  <Moments {run} />
  {#if !isAsking}
    <label class="title">
      Title
      <input bind:value={selection.title} placeholder={run.defaultTitle} maxlength="120" />
    </label>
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
  {#key run}
    {#if isAsking}<Questions {run} {onstatus} />{/if}
  {/key}
  {#if run.fitsInLink}
    <label for="{id}-link">
      {isAsking
        ? 'A link to question 1'
        : isUnplayed
          ? 'A link to the start'
          : `A link to frame ${player.index} of this run`}
    </label>
    <div class="row">
      <input id="{id}-link" readonly value={link} bind:this={linkField} {@attach selectOnFocus} />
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
  {#if !isOfflinePage()}
    <FileDownloads {run} {id} {onstatus} />
  {/if}
  <p>
    Is something here wrong? <a href={feedbackUrl}>Tell us</a>. The message includes {run.fitsInLink
      ? 'this link'
      : 'the address of this page'}.
  </p>
  <p class="done hint" role="status">{status}</p>
</div>

<style>
.panel {
  position: relative;
  max-height: clamp(40vh, 240px, 100vh);
  padding: 10px 14px 0;
  overflow-y: auto;
  overscroll-behavior: contain;
  /* A focused control is scrolled clear of the status, which may have two lines. */
  scroll-padding-bottom: 48px;
  background: var(--well);
  font-size: 14px;
  line-height: 1.35;
}
.close {
  position: absolute;
  inset: 0 0 auto auto;
  width: 44px;
  border: 0;
  background: none;
  outline-offset: -6px;
}
.panel > p:first-of-type {
  padding-right: 30px;
}
.warning {
  color: var(--danger-ink);
}
/* The panel scrolls by itself, beside the picture or above it, so that the picture stays in view. */
@container (--wide) {
  .panel {
    contain: size;
    width: 430px;
    min-height: 430px;
    max-height: none;
    margin-right: var(--inset);
    border-radius: 6px;
  }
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
    padding: 4px 8px;
    resize: vertical;
  }
  .row > :is(input, textarea) {
    flex: 1;
    font: 13px / 1.45 var(--mono);
  }
}
.panel :global(.tick) {
  display: flex;
  align-items: center;
  gap: 7px;
  min-height: 32px;
  margin: 0;
  color: var(--ink);
  cursor: pointer;
}
.panel :global(.tick input) {
  flex: none;
  width: 18px;
  height: 18px;
  accent-color: var(--accent);
}
.title {
  display: grid;
  grid-template-columns: auto minmax(0, 1fr);
  align-items: center;
  gap: 10px;
}
/* The status stays in view while the panel scrolls. */
.done {
  position: sticky;
  bottom: 0;
  min-height: 22px;
}
.done:not(:empty) {
  background: var(--well);
}
</style>
