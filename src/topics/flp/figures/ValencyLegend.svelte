<script lang="ts">
import type { Snippet } from 'svelte';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Glyph from './Glyph.svelte';

/** Legend of the valencies, followed by further entries. */
interface Props {
  /** Valency that the figure cannot reach. */
  without?: 'zero' | 'one';
  children?: Snippet;
}
const { without, children }: Props = $props();
const MEANINGS = [
  ['zero', '0-valent: only 0 is reachable'],
  ['one', '1-valent: only 1'],
  ['bivalent', 'bivalent: 0 and 1'],
] as const;
</script>

<Legend>
  {#each MEANINGS.filter(([valency]) => valency !== without) as [valency, meaning] (valency)}
    <LegendItem {meaning} drawnAs={valency === 'bivalent' ? '.half-zero' : `.${valency}`}>
      <Glyph {valency} x={0} y={0} r={8} />
    </LegendItem>
  {/each}
  {@render children?.()}
</Legend>
