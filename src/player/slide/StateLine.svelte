<script lang="ts">
import type { PanelOutlet } from '#drawing/panel-outlet.svelte.ts';
import { selectFacts } from './facts.ts';

/** A figure's state in one line, for a slide that has no room for its panel. */
const { outlet, caption }: { outlet: PanelOutlet; caption: string } = $props();
const facts = $derived(
  selectFacts(
    outlet.factSources.flatMap((getFacts) => getFacts()),
    caption,
  ),
);
</script>

{#if outlet.factSources.length > 0}
  <dl class={['state-line', { mentioned: facts.some(({ isMentioned }) => isMentioned) }]}>
    {#each facts as { name, value, isCurrent }, i (i)}
      <div class={{ current: isCurrent }}>
        <dt>{name}:</dt>
        <dd>{value}</dd>
      </div>
    {/each}
  </dl>
{/if}

<style>
/* The height is fixed, so that a step does not change the scale of the slide. */
dl {
  display: flex;
  flex-wrap: wrap;
  gap: 4px 6px;
  height: 1.4em;
  margin: 6px 0 0;
  overflow: hidden;
  font-size: max(13px, var(--min-font, 0px));
  line-height: 1.4;
}
div {
  display: flex;
  gap: 0.3em;
  padding: 0 0.4em;
  border-radius: 4px;
  background: var(--card);
  white-space: nowrap;
}
.current {
  background: var(--active-wash);
}
dd {
  margin: 0;
  font-weight: 700;
}
@container (max-width: 479px) {
  dl {
    align-content: start;
    height: calc(4.2em + 8px);
  }
  div {
    display: block;
    white-space: normal;
  }
  dt,
  dd {
    display: inline;
  }
}
</style>
