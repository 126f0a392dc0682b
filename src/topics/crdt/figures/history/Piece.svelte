<script lang="ts" module>
const LETTER = 8.4;
const PADDING = 10;

/** The middle of one of its letters, from its left edge. */
export const middleOf = (letter: number): number => PADDING + (letter + 0.5) * LETTER;
</script>

<script lang="ts">
import Block from '../../../../drawing/Block.svelte';

/** A text in one piece, about the point 0, 0, or from there on to the right. */
interface Props {
  name: string;
  text: string;
  left?: boolean;
}
const { name, text, left = false }: Props = $props();
const HEIGHT = 30;
const width = $derived([...text].length * LETTER + 2 * PADDING);
</script>

<Block {name} x={left ? 0 : -width / 2} y={-HEIGHT / 2} {width} height={HEIGHT} />
<text class="mono" text-anchor="middle" x={left ? width / 2 : 0} y="5" data-shared-id="{name} text" data-motion-phase="2">{text}</text>

<style>
  text {
    font-size: 14px;
    font-weight: 700;
    fill: var(--on-calm);
  }
</style>
