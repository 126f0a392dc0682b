<script lang="ts">
import { onMount } from 'svelte';
import { groupResults, type PagefindResult, type SearchResults } from './results.ts';

/** Number of top results whose text is fetched. */
const MAX_RESULTS = 40;
interface PagefindIndex {
  init(): Promise<void>;
  /** Resolves with `null` if a newer search has started. */
  debouncedSearch(
    text: string,
  ): Promise<{ readonly results: readonly { data(): Promise<PagefindResult> }[] } | null>;
}

let query = $state('');
let results = $state<SearchResults | null>(null);
let hasFailed = $state(false);
let index: PagefindIndex;

async function search() {
  const url = query ? `?q=${encodeURIComponent(query)}` : location.pathname;
  history.replaceState(null, '', url);
  if (query.trim() === '') {
    results = null;
    return;
  }
  const response = await index.debouncedSearch(query);
  if (response === null) return;
  const pages = response.results.slice(0, MAX_RESULTS).map((result) => result.data());
  results = groupResults(await Promise.all(pages), query);
}

onMount(async () => {
  query = new URLSearchParams(location.search).get('q') ?? '';
  try {
    // Pagefind's index exists only in a built site.
    const path = '/pagefind/pagefind.js';
    index = await import(/* @vite-ignore */ path);
    await index.init();
    await search();
  } catch {
    hasFailed = true;
  }
});
</script>

<form role="search" onsubmit={(event) => event.preventDefault()}>
  <h1><label for="q">What are you looking for?</label></h1>
  <!-- svelte-ignore a11y_autofocus -->
  <input id="q" type="search" autocomplete="off" autofocus placeholder="tombstone, hole punching, quorum …" bind:value={query} oninput={search} />
</form>
<div aria-live="polite">
  {#if hasFailed}
    <p>The search did not load. The <a href="/glossary/">glossary</a> has every term, and <a href="/figures/">all figures</a> stand on one page.</p>
  {:else if results && results.texts.length + results.figures.length === 0}
    <p>Nothing here says “{query}”. If it happened to you, <a href="/yours/">paste what your system printed</a>; the <a href="/glossary/">glossary</a> lists the terms that are explained.</p>
  {:else if results}
    {#each results.texts as { title, hits } (title)}
      <h2>{title}</h2>
      <ul>
        {#each hits as { title: sectionTitle, url, excerpt } (url)}
          <li><a href={url}>{sectionTitle}</a><p>{@html excerpt}</p></li>
        {/each}
      </ul>
    {/each}
    {#if results.figures.length > 0}
      <h2>Figures</h2>
      <ul class="figures">
        {#each results.figures as { title, url, excerpt } (url)}
          <li><a href={url}>{title}</a><p>{@html excerpt}</p></li>
        {/each}
      </ul>
    {/if}
  {/if}
</div>

<style>
  h1 {
    margin: 56px 0 10px;
    font-size: clamp(28px, 4vw, 40px);
  }
  input {
    width: 100%;
    max-width: 660px;
    min-height: 52px;
    padding: 8px 16px;
    border: 2px solid var(--ink);
    border-radius: 6px;
    background: var(--card);
    font-size: 19px;
  }
  div {
    min-height: 50vh;
    padding: 8px 0 48px;
  }
  h2 {
    margin: 28px 0 4px;
    font-size: 22px;
  }
  ul {
    margin: 0;
    padding: 0;
    list-style: none;
  }
  li {
    max-width: 66ch;
    padding: 8px 0;
  }
  .figures {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 300px), 1fr));
    column-gap: 32px;
  }
  p {
    margin: 2px 0 0;
    color: var(--soft);
    font-size: 16px;
  }
  p :global(mark) {
    background: var(--active-wash);
    color: var(--active-ink);
  }
</style>
