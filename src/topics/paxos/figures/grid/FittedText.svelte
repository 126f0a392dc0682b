<script lang="ts">
import type { FittedWording } from './grid-layout.ts';

/** Content of an SVG text, or with `isHtml` of an HTML element, that depends on the stage's width. */
const { wordings, isHtml = false }: { wordings: readonly FittedWording[]; isHtml?: boolean } =
  $props();
const getClass = ({ from, under }: FittedWording): string =>
  under === 0 ? `from-${from}` : `from-${from} limited under-${under}`;
</script>

<!-- prettier-ignore -->
{#each wordings as wording, i (i)}{#if isHtml}<span class={getClass(wording)}>{wording.text}</span>{:else}<tspan class={getClass(wording)}>{wording.text}</tspan>{/if}{/each}

<style>
.limited {
  display: none;
}
@container (width < 350px) {
  .under-350 {
    display: inline;
  }
  .from-350.from-350 {
    display: none;
  }
}
@container (width < 440px) {
  .under-440 {
    display: inline;
  }
  .from-440.from-440 {
    display: none;
  }
}
@container (width < 560px) {
  .under-560 {
    display: inline;
  }
  .from-560.from-560 {
    display: none;
  }
}
@container (width < 680px) {
  .under-680 {
    display: inline;
  }
  .from-680.from-680 {
    display: none;
  }
}
@container (width < 860px) {
  .under-860 {
    display: inline;
  }
  .from-860.from-860 {
    display: none;
  }
}
</style>
