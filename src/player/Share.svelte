<script lang="ts">
import { createLinkParameters, MAX_RUN_TEXT } from '../lab/link.ts';
import { createSnippets } from './embed/snippets.ts';
import FileDownloads from './FileDownloads.svelte';
import { getPageUrl } from './page-url.ts';
import type { Player } from './player.svelte.ts';

interface Props {
  player: Player;
  topic: string;
  id: string;
}
const { player, topic, id }: Props = $props();
let status = $state('');

/** Last frame that a link can open. A search result is not stored in links. */
const last = $derived(player.scenario.isSearchResult ? 0 : player.last);
const index = $derived(Math.min(player.index, last));
const parameters = $derived(createLinkParameters(player.branch, index, player.scenario.seed));
const tooLong = $derived((parameters.get('a')?.length ?? 0) > MAX_RUN_TEXT);
const isLocalFile = $derived(player.scenario.id.startsWith('local'));
const fitsInLink = $derived(!isLocalFile && !tooLong);

const link = $derived.by(() => {
  const url = getPageUrl();
  // A figure created at run time, such as a reader's case, links to its embed page.
  if (!document.getElementById(id)?.closest('[data-mount]')) return getFrameUrl(index).href;
  if (url.pathname.startsWith('/embed/')) {
    // Another scenario may have been chosen on its page.
    if (!isLocalFile) url.pathname = `/embed/${topic}/${player.scenario.id}/`;
    url.search = parameters.toString();
    url.hash = '';
    return url.href;
  }
  const search = new URLSearchParams({ figure: id, scenario: player.scenario.id });
  for (const [name, value] of parameters) search.set(name, value);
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
/** Returns a frame's label, which survives changes of the run, or else its index. */
const getFrameName = (frame: number): string | number =>
  Object.keys(player.labels).find((label) => player.labels[label] === frame) ?? frame;
/** Frames at which a slide is to stop. */
let stops = $state<readonly number[]>([]);
const toggle = (frame: number) => {
  const others = stops.filter((stop) => stop !== frame);
  stops = others.length < stops.length ? others : [...stops, frame].toSorted((a, b) => a - b);
};
const stopCandidates = $derived(
  [...new Set([...Object.values(player.labels), index, ...stops])]
    .filter((frame) => frame <= last)
    .toSorted((a, b) => a - b),
);

/** Height used if the oEmbed response is unavailable. */
const DEFAULT_HEIGHT_PX = 640;
let height = $state(DEFAULT_HEIGHT_PX);
$effect(() => {
  if (isLocalFile) return;
  // The oEmbed response has the height measured at build time.
  fetch(`/oembed/${topic}/${player.scenario.id}.json`)
    .then((response) => response.json())
    .then((oembed) => (height = oembed.height))
    .catch(() => (height = DEFAULT_HEIGHT_PX));
});

const snippets = $derived.by(() => {
  const [first = index, ...later] = stops;
  const state = new URLSearchParams(parameters);
  state.set('f', String(getFrameName(first)));
  return createSnippets({
    origin: getPageUrl().origin,
    topic,
    scenario: player.scenario.id,
    title: player.scenario.title,
    parameters: state,
    stops: stops.length === 0 ? null : later.map(getFrameName),
    height,
  });
});
/** Returns the embed URL of a frame of this run. */
function getFrameUrl(frame: number): URL {
  const url = new URL(`/embed/${topic}/${player.scenario.id}/`, getPageUrl());
  url.search = parameters.toString();
  url.searchParams.set('f', String(getFrameName(Math.min(frame, last))));
  return url;
}

let form = $state('element');
const snippet = $derived(snippets.find(({ id: snippetId }) => snippetId === form) ?? snippets[0]!);

async function copy(
  subject: string,
  text: string,
  field: HTMLInputElement | HTMLTextAreaElement | null,
) {
  try {
    await navigator.clipboard.writeText(text);
    status = `${subject} copied.`;
  } catch {
    // Frames without clipboard permission still let a reader copy by hand.
    field?.select();
    status = `${subject} selected. Press Ctrl+C or ⌘C to copy it.`;
  }
}
let linkField: HTMLInputElement | null = $state(null);
let codeField: HTMLTextAreaElement | null = $state(null);
</script>

<div class="panel">
  {#if isLocalFile}
    <p>This run comes from a file on your machine, so no link can hold it. Keep that file: it opens the run again. “Export run as JSON”, under More, lists what happened.</p>
  {:else if tooLong}
    <p>This run is too long for a link. The page below holds all of it, and so does “Export run as JSON” under More.</p>
  {:else}
    <label for="{id}-link">A link to frame {player.index} of this run</label>
    <div class="row">
      <input id="{id}-link" readonly value={link} bind:this={linkField} onfocus={(e) => e.currentTarget.select()} />
      <button type="button" class="button" onclick={() => copy('Link', link, linkField)}>Copy link</button>
    </div>
  {/if}
  <fieldset>
    <legend>For slides: the moments to stop at. Move the figure to add another one.</legend>
    {#each stopCandidates as frame (frame)}
      <label class="stop"><input type="checkbox" checked={stops.includes(frame)} onchange={() => toggle(frame)} /> {String(getFrameName(frame)).replaceAll('-', ' ')}</label>
    {/each}
  </fieldset>
  {#if fitsInLink}
    <div class="forms">
      <label for="{id}-embed">The figure for your own page or slides, at this frame, as</label>
      <select bind:value={form} aria-label="Form">
        {#each snippets as { id: snippetId, title: name } (snippetId)}<option value={snippetId}>{name}</option>{/each}
      </select>
    </div>
    <div class="row">
      <textarea
        id="{id}-embed"
        readonly
        rows={Math.min(10, snippet.text.split('\n').length + (snippet.id === 'iframe' ? 1 : 0))}
        value={snippet.text}
        bind:this={codeField}
        onfocus={(e) => e.currentTarget.select()}
      ></textarea>
      <button type="button" class="button" onclick={() => copy('Embed code', snippet.text, codeField)}>Copy code</button>
    </div>
  {/if}
  {#if location.protocol !== 'file:'}
    <FileDownloads {player} {id} {stops} getFrameUrl={isLocalFile ? null : getFrameUrl} {fitsInLink} stopNames={stops.map(getFrameName)} onstatus={(message) => (status = message)} />
  {/if}
  <p>Is something here wrong? <a href={feedbackUrl}>Tell us</a>; the link goes with it.</p>
  <p class="done" role="status">{status}</p>
</div>

<style>
  .panel {
    padding: 14px 24px 10px;
    background: var(--well);
    border-bottom: 1px solid var(--rule);
    font-size: 14px;
  }
  label {
    display: block;
    margin: 4px 0 6px;
    color: var(--soft);
  }
  .row {
    display: flex;
    align-items: flex-start;
    gap: 8px;
    margin-bottom: 10px;
  }
  fieldset {
    display: flex;
    flex-wrap: wrap;
    gap: 0 18px;
    margin: 0 0 8px;
    padding: 0;
    border: 0;
  }
  legend {
    color: var(--soft);
  }
  .stop {
    display: flex;
    align-items: center;
    gap: 7px;
    min-height: 32px;
    margin: 0;
    color: var(--ink);
    cursor: pointer;
  }
  .stop input {
    flex: none;
    width: 18px;
    min-height: 18px;
    accent-color: var(--accent);
  }
  .forms {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 10px;
    margin-bottom: 6px;
  }
  select {
    min-height: 44px;
    padding: 0 10px;
    border: 1px solid var(--edge);
    border-radius: 8px;
    background: var(--card);
  }
  input,
  textarea {
    flex: 1;
    min-width: 0;
    min-height: 44px;
    padding: 0 12px;
    border: 1px solid var(--edge);
    border-radius: 8px;
    background: var(--card);
    font-family: var(--mono);
    font-size: 13px;
  }
  textarea {
    padding: 12px;
    line-height: 1.45;
    resize: vertical;
  }
  p {
    margin: 4px 0;
  }
  .done {
    min-height: 22px;
    color: var(--soft);
  }
</style>
