<script lang="ts">
import { onMount } from 'svelte';
import { loadIndex } from './load-index.ts';
import ResultList from './ResultList.svelte';
import { isEmpty, type SearchResults, search } from './results.ts';

/** Pause in typing after which the search starts. */
const DEBOUNCE_MS = 200;

let query = $state('');
let found = $state.raw<{ readonly query: string; readonly results: SearchResults } | null>(null);
let hasFailed = $state(false);
let debounceTimer: ReturnType<typeof setTimeout> | undefined;

async function update(): Promise<void> {
  const typed = query;
  history.replaceState(null, '', typed ? `?q=${encodeURIComponent(typed)}` : location.pathname);
  try {
    const results = await search(await loadIndex(), typed);
    if (typed !== query) return;
    found = typed.trim() === '' ? null : { query: typed, results };
    hasFailed = false;
  } catch {
    hasFailed = true;
  }
}

function scheduleUpdate(): void {
  clearTimeout(debounceTimer);
  debounceTimer = setTimeout(update, DEBOUNCE_MS);
}

onMount(() => {
  query = new URLSearchParams(location.search).get('q') ?? '';
  update();
});
</script>

<form role="search" onsubmit={(event) => event.preventDefault()}>
  <h1><label for="q">What are you looking for?</label></h1>
  <!-- svelte-ignore a11y_autofocus -->
  <input
    id="q"
    type="search"
    autocomplete="off"
    autofocus
    placeholder="A word, or what went wrong"
    bind:value={query}
    oninput={scheduleUpdate}
  />
</form>
<div aria-live="polite">
  {#if hasFailed}
    <p>
      The search did not load. The <a href="/glossary/">glossary</a> has every term, and
      <a href="/articles/">Topics</a> lists every page.
    </p>
  {:else if found}
    <ResultList results={found.results} />
    <p>
      {#if isEmpty(found.results)}No page matches “{found.query}”.{/if}
      You can <a href="/articles/">browse all topics</a>, look up a term in the
      <a href="/glossary/">glossary</a>, or <a href="/yours/">paste what your system printed</a>.
    </p>
  {:else if query.trim() !== ''}
    <p>Searching…</p>
  {/if}
</div>

<style>
h1 {
  margin: 8px 0 10px;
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
p {
  max-width: 66ch;
  margin: 28px 0 0;
  color: var(--soft);
  font-size: 16px;
  overflow-wrap: anywhere;
}
</style>
