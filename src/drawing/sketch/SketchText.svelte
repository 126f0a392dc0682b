<script lang="ts">
import { PAINTS } from '../paints.ts';
import { centre } from './boxes.ts';
import { type Layout, stretch } from './layouts.ts';
import { placeText, type TextBlock } from './text.ts';

/** The lines of a label or card. */
interface Props {
  block: TextBlock;
  layout: Layout;
  /** CSS colour of the lines that have no paint of their own. */
  colour: string;
}
const { block, layout, colour }: Props = $props();
</script>

{#each placeText(block, layout) as line, row (row)}
  <text
    class={{ bold: line.isBold, mono: line.isMono, large: block.isLarge, halo: block.hasHalo }}
    x={stretch(line.x, layout)}
    y={centre(line.bounds)[1]}
    dy="0.35em"
    text-anchor={block.anchor ?? 'middle'}
    text-decoration={block.isStruck ? 'line-through' : undefined}
    style:fill={line.paint ? PAINTS[line.paint].label : colour}
  >
    {line.text}
  </text>
{/each}

<style>
text {
  font-size: 13px;
}
@container (max-width: 679px) {
  text {
    font-size: 12px;
  }
}
.large {
  font-size: 16px;
}
.halo {
  paint-order: stroke;
  stroke: var(--board);
  stroke-width: 4px;
  stroke-linejoin: round;
}
</style>
