<script lang="ts">
import { getText } from '../../engine/algorithm.ts';
import { getReplica, isFullySynced } from '../../engine/session/references.ts';
import { replayByIndex } from './by-index.ts';
import type { SessionStage } from './scene.ts';

/** Both replicas' texts if operations refer to indexes, and if they refer to character IDs. */
const { frame, frames }: Pick<SessionStage, 'frame' | 'frames'> = $props();
const { authors } = $derived(frame.state.config);
const rows = $derived([
  { name: 'Indexes', texts: replayByIndex(frames, frame.index) },
  { name: 'IDs', texts: authors.map((_, i) => getText(getReplica(frame.state, 0, i).doc)) },
]);
const isSynced = $derived(isFullySynced(frame.state));
</script>

<table>
  <thead>
    <tr>
      <th scope="col">Merged by</th>
      {#each authors as name (name)}<th scope="col">{name}</th>{/each}
      <th scope="col">Result</th>
    </tr>
  </thead>
  <tbody>
    {#each rows as { name, texts } (name)}
      {@const result = !isSynced ? 'pending' : texts[0] === texts[1] ? 'converged' : 'diverged'}
      <tr>
        <th scope="row">{name}</th>
        {#each texts as text, i (i)}<td class="text">{text.slice(0, 40)}</td>{/each}
        <td class={result}>{result}</td>
      </tr>
    {/each}
  </tbody>
</table>

<style>
table {
  margin-top: 4px;
  table-layout: fixed;
}
tbody th {
  border-top: 1px solid var(--rule);
  color: var(--ink);
}
td {
  height: 24px;
  padding-right: 0;
}
.text {
  overflow: hidden;
  font: 700 16px var(--mono);
  text-overflow: ellipsis;
  white-space: nowrap;
}
.converged {
  color: var(--fresh-ink);
  font-weight: 700;
}
.diverged {
  color: var(--danger-ink);
  font-weight: 700;
}
</style>
