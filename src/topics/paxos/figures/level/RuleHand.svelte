<script lang="ts">
import { LEVELS, type Level } from '../../games/levels.ts';

/** The rules of the earlier levels, which are in force, and a place for each later one. */
interface Props {
  current: Level;
  isWon: boolean;
  /** Whether each card spells out its rule, for a page without the article's text. */
  hasTexts?: boolean;
}
const { current, isWon, hasTexts = false }: Props = $props();
const position = $derived(LEVELS.indexOf(current));
</script>

<div class="hand" class:spelled={hasTexts}>
  <b>Your rules</b>
  <ul aria-label="Rules so far">
    {#each LEVELS as { rule }, index (index)}
      {#if rule && (index < position || (index === position && isWon))}
        <li class="dealt" class:new={index === position} title={hasTexts ? undefined : rule.text}>
          {rule.name}{#if hasTexts}<span>{rule.text}</span>{/if}
        </li>
      {:else if rule}
        <li>{index === position && !hasTexts ? 'Win this level' : `Level ${index + 1}`}</li>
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
.spelled {
  gap: 6px;
  grid-template-columns: minmax(0, 1fr);
  margin: 0;

  b {
    font-size: 16px;
  }
  ul {
    flex-wrap: wrap;
    gap: 8px 6px;
  }
  .dealt {
    flex-basis: 100%;
    place-items: start;
    gap: 2px;
    height: auto;
    padding: 6px 10px;
    font-size: 14px;
    text-align: left;
  }
  span {
    font-weight: 400;
    line-height: 1.25;
  }
}
/* A phone needs the room for the text, and has each rule on the card of its win. */
@container (width < 680px) {
  .hand:not(.spelled) {
    display: none;
  }
}
</style>
