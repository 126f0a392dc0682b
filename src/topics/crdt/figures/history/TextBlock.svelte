<script lang="ts" module>
import { measureText } from '#drawing/text-width.ts';

const LETTER_WIDTH = measureText('0', 14, { isMono: true });
const PADDING = 10;

/** Returns the centre of a letter, in CSS pixels from the block's left edge. */
export const getLetterX = (letter: number): number => PADDING + (letter + 0.5) * LETTER_WIDTH;
</script>

<script lang="ts">
import Block from '#drawing/Block.svelte';

/** Text drawn as one block, centred on the origin or starting there. */
interface Props {
  name: string;
  text: string;
  isLeftAligned?: boolean;
}
const { name, text, isLeftAligned = false }: Props = $props();
const HEIGHT = 30;
const width = $derived([...text].length * LETTER_WIDTH + 2 * PADDING);
</script>

<Block {name} x={isLeftAligned ? 0 : -width / 2} y={-HEIGHT / 2} {width} height={HEIGHT} />
<text
  class="mono"
  text-anchor="middle"
  x={isLeftAligned ? width / 2 : 0}
  y="5"
  data-shared-id="{name} text"
  data-motion-phase="2"
>
  {text}
</text>

<style>
text {
  font-size: 14px;
  font-weight: 700;
  fill: var(--on-calm);
}
</style>
