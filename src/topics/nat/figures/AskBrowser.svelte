<script lang="ts">
import { gatherBrowserCandidates } from './custom-network/browser-candidates.ts';

/** Form that gathers the browser's ICE candidates on submit, and reports them as lines of text. */
const { oncandidates }: { oncandidates: (candidates: string) => void } = $props();

let servers = $state('');
let busy = $state(false);
let failure = $state('');

async function gatherCandidates() {
  failure = '';
  busy = true;
  const urls = servers.split(/[\s,]+/).filter(Boolean);
  try {
    const lines = await gatherBrowserCandidates(urls);
    if (lines.some((line) => line.includes('srflx'))) oncandidates(lines.join('\n'));
    else failure = `This browser named ${lines.length} addresses, and none that a server saw.`;
  } catch (error) {
    failure = `The browser says: ${(error as Error).message}`;
  }
  busy = false;
}
</script>

<details>
  <summary>or ask this browser</summary>
  <p>
    Name two STUN servers of different providers, as <code>stun:host:port</code>; one alone does not
    tell an easy router from a hard one. They see your address, as any server does that you visit.
    This page has none of its own, and asks nobody before you press.
  </p>
  <form
    onsubmit={(event) => {
      event.preventDefault();
      gatherCandidates();
    }}
  >
    <input
      type="text"
      bind:value={servers}
      aria-label="STUN servers"
      placeholder="stun:one.example:3478 stun:two.example:3478"
    />
    <button type="submit" disabled={busy || servers.trim() === ''}>
      {busy ? 'Asking …' : 'Ask them'}
    </button>
  </form>
  {#if failure}<p class="failure" role="alert">{failure}</p>{/if}
</details>

<style>
details {
  flex-basis: 100%;
}
summary {
  min-height: 40px;
  line-height: 40px;
  color: var(--accent);
  cursor: pointer;
}
p {
  max-width: 62ch;
  margin: 0 0 8px;
}
form {
  display: flex;
  gap: 8px;
}
input {
  flex: 1;
  min-width: 0;
  max-width: 420px;
  min-height: 40px;
  padding: 0 12px;
  border: 1px solid var(--edge);
  border-radius: 8px;
  background: var(--card);
  color: var(--ink);
  font: inherit;
}
</style>
