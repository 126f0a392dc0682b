<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import LegendItem from '#drawing/LegendItem.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import Glyph from '../Glyph.svelte';
import { formatValency } from '../valency-style.ts';
import { type DelayEngine, getDelayView } from './delay-view.ts';
import NodeSymbol from './NodeSymbol.svelte';
import { arrangeShapes, type Node } from './parts.ts';

/** Lemma 3: configurations reached without the event e, the results of e, and the two cases. */
const stage = getStage<DelayEngine>();
const view = $derived(getDelayView(stage.frame.state));

describePicture(() => ({ 'This frame is': view.source, 'The diagram shows': view.statements }));
</script>

<SketchStage draw={(canvas) => arrangeShapes(view.draw(canvas))} height={330} narrowHeight={356}>
  {#snippet symbol(node: Node)}<NodeSymbol {...node} />{/snippet}
  {#snippet moreKeys()}
    <LegendItem meaning="reached without e" shortMeaning="before e" drawnAs=".plain">
      <circle r="7" />
    </LegendItem>
    {#each ['zero', 'one', 'bivalent'] as const as valency (valency)}
      <LegendItem
        meaning="{formatValency(valency)} after e"
        shortMeaning={formatValency(valency)}
        drawnAs={valency === 'bivalent' ? '.half-zero' : `.${valency}`}
      >
        <Glyph {valency} x={0} y={0} r={8} />
      </LegendItem>
    {/each}
  {/snippet}
</SketchStage>

<style>
circle {
  fill: var(--card);
  stroke: var(--ink);
  stroke-width: 1.5;
}
</style>
