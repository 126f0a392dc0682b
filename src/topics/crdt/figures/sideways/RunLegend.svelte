<script lang="ts">
import type { Snippet } from 'svelte';
import Legend from '#drawing/Legend.svelte';
import type { SessionConfig } from '../../engine/session/types.ts';
import { getAuthorStyle } from '../tree/authors.ts';

/** Legend of a `RunPicture`. */
interface Props {
  config: Pick<SessionConfig, 'algorithms' | 'authors'>;
  /** Whether the authors are named, because nothing else in the figure does that. */
  namesAuthors?: boolean;
  children?: Snippet;
}
const { config, namesAuthors = false, children }: Props = $props();
const { algorithms, authors } = $derived(config);
const hasSides = $derived(algorithms.some((id) => id.startsWith('fugue')));
const hasIds = $derived(algorithms.some((id) => !id.startsWith('fugue')));
</script>

<Legend>
  {#each namesAuthors ? authors : [] as name, author (name)}
    <li>
      <i class="author" data-colour={'abcde'[author]} style={getAuthorStyle(author)}></i>{name}
    </li>
  {/each}
  {#if hasIds}<li data-drawn-as=".run .id"><b>4B</b> timestamp 4, replica B</li>{/if}
  {#if hasSides}<li data-drawn-as=".side-name"><b>L, R</b> left, right child</li>{/if}
  {#if hasIds || hasSides}
    <li data-drawn-as=".node.compared"><i class="compared"></i>compared sibling</li>
  {/if}
  {@render children?.()}
</Legend>

<style>
i {
  flex: none;
  width: 15px;
  height: 15px;
  border-radius: 8px;
}
.author {
  border: 1.5px solid var(--own);
  border-radius: var(--corner);
  background: var(--own-wash);
}
.compared {
  border: 2px dashed var(--active-line);
}
</style>
