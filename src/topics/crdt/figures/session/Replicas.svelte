<script lang="ts">
import { getText } from '../../engine/algorithm.ts';
import { getReplica } from '../../engine/session/references.ts';
import type { SessionState } from '../../engine/session/types.ts';
import AuthorName from '../writing/AuthorName.svelte';
import EditorPair from '../writing/EditorPair.svelte';
import type { Sharing } from '../writing/sharing.svelte.ts';
import type { SessionStage } from './scene.ts';

/** Each replica's text: in an editor if there are two and the figure is interactive. */
interface Props {
  state: SessionState;
  /** Index of the algorithm whose texts are displayed. */
  algorithm: number;
  controller: SessionStage['controller'];
  sharing?: Sharing | undefined;
  /** Lines of text that an editor shows. */
  rows?: number;
  offersBackwards?: boolean;
  onbusy?: (isBusy: boolean) => void;
}
const { controller, ...props }: Props = $props();
const { state: current, algorithm } = $derived(props);
const { authors } = $derived(current.config);
</script>

{#if controller && authors.length === 2}
  <EditorPair {...props} {controller} />
{:else}
  <div class="replicas" class:pair={authors.length === 2}>
    {#each authors as name, author (name)}
      <div class="replica">
        <AuthorName {name} {author} />
        <p style:--rows={props.rows ?? 1}>{getText(getReplica(current, algorithm, author).doc)}</p>
      </div>
    {/each}
  </div>
{/if}

<style>
.replicas {
  display: grid;
  gap: 4px 12px;
}
.replica {
  display: grid;
  grid-template-columns: 76px minmax(0, 1fr);
  align-items: center;
}
.pair {
  grid-template-columns: repeat(2, minmax(0, 1fr));
}
.pair .replica {
  display: block;
}
.replica p {
  height: calc(var(--rows) * 24px);
  margin: 0;
  padding: 0 8px;
  overflow: hidden;
  border-radius: 4px;
  background: var(--paper);
  font: 500 16px / 24px var(--sans);
  white-space: pre-wrap;
}
</style>
