<script lang="ts">
import { extent } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import { line } from 'd3-shape';

/** Running total with its label, current value and history. */
interface Props {
  label: string;
  value: string;
  /** Values in chronological order, ending with the current one. */
  points: readonly number[];
}
const { label, value, points }: Props = $props();
const path = $derived.by(() => {
  const [min = 0, max = 0] = extent(points);
  const x = scaleLinear([0, Math.max(1, points.length - 1)], [0, 100]);
  const y = scaleLinear([min, max > min ? max : min + 1], [22, 2]);
  return line<number>((_, i) => x(i), y)(points as number[]) ?? '';
});
</script>

<div class="sparkline">
  <span>{label}</span>
  <strong>{value}</strong>
  <svg viewBox="0 0 100 24" preserveAspectRatio="none" aria-hidden="true"><path d={path} /></svg>
</div>

<style>
.sparkline {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  justify-content: space-between;
  gap: 0 8px;
  min-width: 0;
}
strong {
  font: 700 17px var(--mono);
}
svg {
  width: 100%;
  height: 24px;
  overflow: visible;
}
path {
  fill: none;
  stroke: var(--accent);
  stroke-width: 1.6;
  vector-effect: non-scaling-stroke;
}
</style>
