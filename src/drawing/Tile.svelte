<script lang="ts">
/** Card for one outcome among many, with its upper left corner at the origin. */
interface Props {
  width: number | string;
  height: number;
  /** `flat`: an outcome that is not possible, or not yet known. */
  tone: 'neutral' | 'good' | 'bad' | 'flat';
  isSelected?: boolean;
  /** Whether the face has the tone's colour, instead of its outline alone. */
  isFilled?: boolean;
}
const { width, height, tone, isSelected = false, isFilled = false }: Props = $props();
const DEPTH_PX = 4;
</script>

<rect class="side {tone}" y={DEPTH_PX} {width} height={height - DEPTH_PX} rx="5" />
<rect
  class={['face', tone, { selected: isSelected, filled: isFilled }]}
  {width}
  height={height - DEPTH_PX}
  rx="5"
/>

<style>
.neutral {
  --line: var(--edge);
}
.good {
  --line: var(--fresh);
}
.bad {
  --line: var(--danger);
}
.side {
  fill: color-mix(in oklab, var(--line), black 35%);
}
.face {
  fill: var(--card);
  stroke: var(--line);
  stroke-width: 2.5;
}
.face.neutral {
  stroke-width: 1.2;
}
.face.filled:is(.good, .bad) {
  fill: var(--line);
  stroke: none;
}
.face.selected {
  fill: var(--accent-wash);
}
.side.flat {
  fill: none;
}
.face.flat {
  fill: var(--well);
  stroke: none;
}
</style>
