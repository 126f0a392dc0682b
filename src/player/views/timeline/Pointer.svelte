<script lang="ts" module>
import type { Stroke } from './arrows.ts';
import type { Column } from './columns.ts';
import type { Point } from './plot.ts';

/** What the reader points at or has focused. */
export interface Target {
  readonly column: Column;
  readonly stroke: Stroke | null;
  /** Position of the pointer; `null` for the keyboard's focus. */
  readonly point: Point | null;
}
</script>

<script lang="ts">
import SequenceDiagram from '#drawing/sequence/SequenceDiagram.svelte';
import type { Scene } from '#drawing/sequence/scene.ts';
import { getColour } from './arrows.ts';
import { toStrip } from './plot.ts';
import type { Viewport } from './viewport.ts';

/** Highlights a target in the picture, and shows its description beside it. */
interface Props {
  view: Viewport;
  target: Target;
  lines: readonly string[];
}
const { view, target, lines }: Props = $props();
const { plot, origin } = $derived(view);
const { column, stroke, point } = $derived(target);

const DISTANCE_PX = 14;

const box = $derived(toStrip(plot, origin + column.start, origin + column.start + column.size));
const scene = $derived.by((): Scene => {
  const outline = { type: 'area', key: 'column', kind: 'focus', ...box } as const;
  if (!point) return [outline];
  const faint = { type: 'group', key: 'faint', isFaint: true, parts: [outline] } as const;
  if (!stroke) return [faint];
  const { from, via, to, message } = stroke;
  const look = { colour: getColour(message), hasHead: false, isBold: true };
  return [faint, { type: 'arrow', key: 'arrow', kind: 'request', from, via, to, ...look }];
});
const { x, y } = $derived(point ?? { x: box.x + box.width / 2, y: box.y + box.height / 2 });
/** The description goes to the side of the column that has more room. */
const place = $derived.by(() => {
  const toSide = (at: number, size: number, near: string, far: string) =>
    at < size / 2 ? `${near}:${at + DISTANCE_PX}px;` : `${far}:${size - at + DISTANCE_PX}px;`;
  const vertical = toSide(y, plot.height, 'top', 'bottom');
  return vertical + (plot.isDown ? 'left:8px;right:8px' : toSide(x, plot.width, 'left', 'right'));
});
</script>

<svg aria-hidden="true"><SequenceDiagram {scene} /></svg>
<p class="description" style={place} aria-hidden="true">
  {#each lines as line, i (i)}<span>{line}</span>{/each}
</p>

<style>
svg,
p {
  position: absolute;
  pointer-events: none;
}
svg {
  inset: 0;
  width: 100%;
  height: 100%;
}
p {
  display: grid;
  max-width: 32em;
  margin: 0;
  padding: 5px 9px;
  border-radius: 4px;
  background: var(--tile);
  color: var(--eye);
  font-size: 14px;
  line-height: 1.35;
}
span:first-child {
  font-weight: 700;
}
</style>
