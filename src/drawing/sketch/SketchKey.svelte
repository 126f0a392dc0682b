<script lang="ts">
import LegendItem from '../LegendItem.svelte';
import { PAINTS } from '../paints.ts';
import type { Paint } from './sketch.ts';

/** Entry of a legend for the cards of one paint. */
interface Props {
  paint: Paint;
  meaning: string;
}
const { paint, meaning }: Props = $props();
</script>

<LegendItem {meaning}>
  <rect
    x="-7"
    y="-7"
    width="14"
    height="14"
    rx="3"
    style:stroke={PAINTS[paint].line}
    stroke-width="2"
    style:fill={PAINTS[paint].fill}
  />
</LegendItem>
