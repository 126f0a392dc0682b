<script lang="ts">
import type { Box } from '#drawing/sketch/boxes.ts';
import { getCentre, toAttributes } from './layout.ts';

/** Drawing of a button. The button itself is in the overlay of `PhonesPicture`. */
const { box, text }: { box: Box; text: string } = $props();
</script>

<rect {...toAttributes(box)} rx="6" />
<text class="title centred" x={getCentre(box)} y={box.y + box.height / 2 + 4.5}>{text}</text>

<style>
rect {
  fill: var(--paper);
  stroke: var(--edge);
}
</style>
