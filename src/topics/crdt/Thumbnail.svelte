<script lang="ts">
import Letter from '#drawing/Letter.svelte';

/** Two concurrently typed words, which some algorithms interleave. */
const typed = ['bread', 'cakes'];
const merged = [...typed[0]!].flatMap((letter, i) => [
  { letter: typed[1]!.charAt(i), author: 1 },
  { letter, author: 0 },
]);
const STEP = 19.4;
</script>

<svg viewBox="0 5 208 109" aria-hidden="true">
  {#each typed as word, author (author)}
    {#each word as letter, i (i)}
      <g transform="translate({13 + author * 104 + i * STEP} 24)">
        <Letter text={letter} {author} height={20} />
      </g>
    {/each}
  {/each}
  <path d="M104 43v19M97 56l7 7 7-7" />
  {#each merged as { letter, author }, i (i)}
    <g transform="translate({15 + i * 19.7} 88)"><Letter text={letter} {author} height={20} /></g>
  {/each}
</svg>

<style>
path {
  fill: none;
  stroke: var(--edge);
  stroke-width: 2.5;
  stroke-linejoin: round;
}
</style>
