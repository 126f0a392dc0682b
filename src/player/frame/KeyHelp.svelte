<script lang="ts">
interface Props {
  /** Whether the figure is the only one of its page. */
  isAlone: boolean;
  framed: boolean;
}
const { isAlone, framed }: Props = $props();
const KEYS = [
  [['→'], 'step'],
  [['←'], 'step back'],
  [['Home'], 'first frame'],
  [['End'], 'last frame'],
  [['Space'], 'play or pause'],
  [['?'], 'show or hide these keys'],
  [['Esc'], 'close the open panel'],
] as const;
</script>

<div class="panel">
  <dl>
    {#each KEYS as [keys, meaning] (meaning)}
      <div>
        <dt>
          {#each keys as key (key)}<kbd>{key}</kbd>{/each}
        </dt>
        <dd>{meaning}</dd>
      </div>
    {/each}
  </dl>
  <p>
    {#if isAlone && !framed}
      ← and → work anywhere on this page, except in a field, menu or slider. The other keys work
      while the figure has the focus.
    {:else}
      The keys work while the figure has the focus.
    {/if}
    {#if framed}Esc returns the keyboard to the surrounding page.{/if}
  </p>
</div>

<style>
dl {
  margin: 0;
  display: flex;
  flex-wrap: wrap;
  gap: 8px 28px;
}
dl div {
  display: flex;
  gap: 8px;
  align-items: baseline;
}
dd {
  margin: 0;
}
kbd {
  font-family: var(--mono);
  font-size: 13px;
  border: 1px solid var(--rule);
  border-radius: 5px;
  padding: 2px 7px;
  background: var(--card);
}
p {
  margin: 10px 0 0;
  color: var(--soft);
  font-size: 14px;
}
.panel {
  padding: 16px 24px;
  background: var(--well);
  border-bottom: 1px solid var(--rule);
}
</style>
