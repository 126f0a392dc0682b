<script lang="ts">
import type { Snippet } from 'svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import type { Drawing } from '#drawing/sketch/shapes.ts';
import SketchStage from '#player/sketch/SketchStage.svelte';
import Glyph from '../Glyph.svelte';
import { formatValency } from '../valency-style.ts';
import NodeSymbol from './NodeSymbol.svelte';
import { arrangeShapes, type Node } from './parts.ts';

/** Sketch of a lemma, with configurations as symbols and a legend of their valencies. */
interface Props {
  /** Height of the wide picture, in CSS pixels. */
  height: number;
  draw: (canvas: Canvas) => Drawing;
  overlay?: Snippet;
  /** Entry of the legend that precedes the valencies. */
  legendItem: Snippet;
  /** Words that follow each valency in a wide legend. */
  valencySuffix?: string;
}
const { height, draw, legendItem, valencySuffix = '', ...parts }: Props = $props();
</script>

<SketchStage draw={(canvas) => arrangeShapes(draw(canvas))} {height} narrowHeight={356} {...parts}>
  {#snippet symbol(node: Node)}<NodeSymbol {...node} />{/snippet}
  {#snippet moreKeys()}
    {@render legendItem()}
    {#each ['zero', 'one', 'bivalent'] as const as valency (valency)}
      <LegendItem
        meaning="{formatValency(valency)} {valencySuffix}"
        shortMeaning={formatValency(valency)}
        drawnAs={valency === 'bivalent' ? '.half-zero' : `.${valency}`}
      >
        <Glyph {valency} x={0} y={0} r={8} />
      </LegendItem>
    {/each}
  {/snippet}
</SketchStage>
