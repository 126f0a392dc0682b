<script lang="ts">
import { LEVELS, type Level } from '../../games/levels.ts';

/** The rules of the earlier levels, which are in force, and a place for each later one. */
const { current, isWon }: { current: Level; isWon: boolean } = $props();
const position = $derived(LEVELS.indexOf(current));
</script>

<div class="hand">
  <b>Your rules</b>
  <ul aria-label="Rules so far">
    {#each LEVELS as { rule }, index (index)}
      {#if rule && (index < position || (index === position && isWon))}
        <li class="dealt" class:new={index === position} title={rule.text}>{rule.name}</li>
      {:else if rule}
        <li>{index === position ? 'Win this level' : `Level ${index + 1}`}</li>
      {/if}
    {/each}
  </ul>
</div>

<style>
.hand {
  display: grid;
  grid-template-columns: 44px 1fr;
  align-items: center;
  margin: 8px 0 4px;
}
b {
  font: 800 13px / 1.1 var(--display);
}
ul {
  display: flex;
  gap: 6px;
  margin: 0;
  padding: 0;
  list-style: none;
}
li {
  display: grid;
  flex: 1 1 0;
  place-items: center;
  height: 36px;
  margin: 0;
  padding: 0 3px;
  border: 1px dashed var(--edge);
  border-radius: 6px;
  color: var(--soft);
  font-size: 13px;
  line-height: 1.1;
  text-align: center;
}
.dealt {
  border: 1.5px solid var(--ink);
  background: var(--card);
  box-shadow: 0 3px 0 var(--tile-side);
  color: var(--ink);
  font-weight: 700;
}
.new {
  background: var(--active);
  color: var(--on-active);
}
/* A phone needs the room for the text, and has each rule on the card of its win. */
@container (width < 680px) {
  .hand {
    display: none;
  }
}
</style>
