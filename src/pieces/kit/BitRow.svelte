<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import { TONES, type Tone } from '#drawing/paints.ts';
import { toPercent } from '#drawing/percent.ts';

/** The lowest bits of a hash across the picture, with bit 0 on the right. */
interface Props {
  /** Title for screen readers. */
  title: string;
  value: number;
  count: number;
  y: number;
  getTone: (bit: number) => Tone;
}
const { title, value, count, y, getTone }: Props = $props();

describePicture(() => ({
  [title]: Array.from({ length: count }, (_, i) => (value >>> (count - 1 - i)) & 1).join(' '),
}));
</script>

{#each { length: count }, column (column)}
  {const bit = $derived(count - 1 - column)}
  {const { fill, ink } = $derived(TONES[getTone(bit)])}
  <rect x={toPercent(column / count)} {y} width={toPercent(1 / count)} height="22" {fill} />
  <text x={toPercent((column + 0.5) / count)} y={y + 16} style:fill={ink}>
    {(value >>> bit) & 1}
  </text>
{/each}

<style>
rect {
  stroke: var(--rule);
  stroke-width: 0.75;
}
text {
  font-size: var(--stage-small);
  text-anchor: middle;
}
</style>
