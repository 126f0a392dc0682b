<script lang="ts">
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import type { Valency } from '../../engine/valency.ts';
import Glyph from '../Glyph.svelte';
import { formatValency } from '../valency-style.ts';

interface Props {
  /** Valencies that the run can show; empty if it hides them. */
  valencies: readonly Valency[];
  /** Whether each valency comes with its definition. */
  explainsTerms: boolean;
  isGame: boolean;
}
const { valencies, explainsTerms, isGame }: Props = $props();

const DEFINITIONS: Partial<Record<Valency, string>> = {
  zero: 'only 0 can be decided',
  one: 'only 1',
  bivalent: 'still 0 or 1',
};
</script>

<Legend>
  {#each valencies as valency (valency)}
    {const name = $derived(formatValency(valency))}
    <LegendItem
      meaning={explainsTerms ? `${name}: ${DEFINITIONS[valency]}` : name}
      shortMeaning={explainsTerms ? name : undefined}
      drawnAs={valency === 'bivalent' ? '.rim' : `.${valency}`}
    >
      <Glyph {valency} x={0} y={0} r={7.5} />
    </LegendItem>
  {/each}
  <LegendItem
    meaning="late, ignored"
    shortMeaning={valencies.length > 0 ? 'late' : undefined}
    drawnAs="[data-kind=reply]"
  >
    <path d="M-9 0h18M0-5v10" />
  </LegendItem>
  {#if isGame}
    <LegendItem meaning="out of turn" drawnAs=".bold[data-kind=request]">
      <path class="early" d="M-9 0h17m-5-4l5 4l-5 4" />
    </LegendItem>
  {/if}
</Legend>

<style>
path {
  fill: none;
  stroke: var(--field-line);
}
.early {
  stroke: var(--accent);
  stroke-width: 2.5;
}
</style>
