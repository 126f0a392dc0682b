<script lang="ts">
import { DOT_KINDS, type DotPaths } from './dots.ts';

/** Each dot is the round end of a very short line, drawn once for its outline and once for its fill. */
const { paths, size }: { paths: Partial<DotPaths>; size: number } = $props();
</script>

{#each DOT_KINDS as kind (kind)}
  {const width = $derived(kind === 'dead' ? size - 1.5 : size)}
  {#if paths[kind] && kind === 'tombstone'}
    <path class={kind} d={paths[kind].replaceAll('h.01', 'm0-4v8')} />
  {:else if paths[kind]}
    <path class="outline {kind}" d={paths[kind]} stroke-width={width} />
    <path class={kind} d={paths[kind]} stroke-width={width - 2.2} />
  {/if}
{/each}

<style>
path {
  fill: none;
  stroke: var(--inside);
  stroke-linecap: round;
}
.outline {
  stroke: var(--line);
}
.live {
  --inside: var(--calm);
  --line: var(--calm-line);
}
.dead {
  --inside: var(--card);
  --line: var(--muted);
}
.input {
  --inside: var(--active);
  --line: var(--active-line);
}
.new {
  --inside: var(--calm-line);
  --line: var(--calm-line);
}
.tombstone {
  --inside: var(--danger);
  stroke-width: 2.2;
}
</style>
