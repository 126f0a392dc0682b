<script lang="ts">
import { createLinkParameters, MAX_RUN_TEXT } from '../lab/link.ts';
import { pageAddress } from './address.ts';
import { snippetsFor } from './embed/snippets.ts';
import Files from './Files.svelte';
import type { Player } from './player.svelte.ts';

interface Props {
  player: Player;
  topic: string;
  id: string;
}
const { player, topic, id }: Props = $props();
let copied = $state('');

/** The last frame that a link can lead to: what was searched for is there after a press. */
const last = $derived(player.scenario.isSearchResult ? 0 : player.last);
const index = $derived(Math.min(player.index, last));
const parameters = $derived(createLinkParameters(player.branch, index, player.scenario.seed));
const tooLong = $derived((parameters.get('a')?.length ?? 0) > MAX_RUN_TEXT);
const local = $derived(player.scenario.id.startsWith('local'));
const linked = $derived(!local && !tooLong);

const link = $derived.by(() => {
  const url = pageAddress();
  // A figure that stands in no page of its own accord, such as a reader's case.
  if (!document.getElementById(id)?.closest('[data-mount]')) return addressOf(index).href;
  if (url.pathname.startsWith('/embed/')) {
    // Another scenario may have been chosen on its page.
    if (!local) url.pathname = `/embed/${topic}/${player.scenario.id}/`;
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
/** By mail, with the state in it. */
const objection = $derived.by(() => {
  const subject = encodeURIComponent(`${player.scenario.title}, frame ${index}`);
  const body = encodeURIComponent(`${link}\n\n`);
  return `mailto:objections@${pageAddress().hostname}?subject=${subject}&body=${body}`;
});
/** A label stays right when a run changes, and a number may not. */
const nameOf = (frame: number): string | number =>
  Object.keys(player.labels).find((label) => player.labels[label] === frame) ?? frame;
/** Frames at which a slide is to stop. */
let stops = $state<readonly number[]>([]);
const toggle = (frame: number) => {
  const others = stops.filter((stop) => stop !== frame);
  stops = others.length < stops.length ? others : [...stops, frame].toSorted((a, b) => a - b);
};
const offered = $derived(
  [...new Set([...Object.values(player.labels), index, ...stops])]
    .filter((frame) => frame <= last)
    .toSorted((a, b) => a - b),
);

/** In CSS pixels, where the site does not say how high a figure is. */
const HEIGHT = 640;
let height = $state(HEIGHT);
$effect(() => {
  if (local) return;
  // The site has worked it out for pages that embed a figure by its address.
  fetch(`/oembed/${topic}/${player.scenario.id}.json`)
    .then((answer) => answer.json())
    .then((oembed) => (height = oembed.height))
    .catch(() => (height = HEIGHT));
});

const snippets = $derived.by(() => {
  const [first = index, ...later] = stops;
  const state = new URLSearchParams(parameters);
  state.set('f', String(nameOf(first)));
  return snippetsFor({
    origin: pageAddress().origin,
    topic,
    scenario: player.scenario.id,
    title: player.scenario.title,
    parameters: state,
    stops: stops.length === 0 ? null : later.map(nameOf),
    height,
  });
});
/** Its own page on the site, at a frame of this run. */
function addressOf(frame: number): URL {
  const address = new URL(`/embed/${topic}/${player.scenario.id}/`, pageAddress());
  address.search = parameters.toString();
  address.searchParams.set('f', String(nameOf(Math.min(frame, last))));
  return address;
}

let form = $state('element');
const snippet = $derived(snippets.find(({ id: own }) => own === form) ?? snippets[0]!);

async function copy(
  what: string,
  text: string,
  field: HTMLInputElement | HTMLTextAreaElement | null,
) {
  try {
    await navigator.clipboard.writeText(text);
    copied = `${what} copied.`;
  } catch {
    // Frames without clipboard permission still let a reader copy by hand.
    field?.select();
    copied = `${what} selected. Press Ctrl+C or ⌘C to copy it.`;
  }
}
let linkField: HTMLInputElement | null = $state(null);
let codeField: HTMLTextAreaElement | null = $state(null);
</script>

<div class="panel">
  {#if local}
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
    {#each offered as frame (frame)}
      <label class="stop"><input type="checkbox" checked={stops.includes(frame)} onchange={() => toggle(frame)} /> {String(nameOf(frame)).replaceAll('-', ' ')}</label>
    {/each}
  </fieldset>
  {#if linked}
    <div class="forms">
      <label for="{id}-embed">The figure for your own page or slides, at this frame, as</label>
      <select bind:value={form} aria-label="Form">
        {#each snippets as { id: own, title: name } (own)}<option value={own}>{name}</option>{/each}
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
    <Files {player} {id} {stops} addressOf={local ? null : addressOf} {linked} names={stops.map(nameOf)} tell={(words) => (copied = words)} />
  {/if}
  <p>Is something here wrong? <a href={objection}>Tell us</a>; the link goes with it.</p>
  <p class="done" role="status">{copied}</p>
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
