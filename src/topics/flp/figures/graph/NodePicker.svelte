<script lang="ts">
import { minIndex } from 'd3-array';
import { locatePointer } from '#drawing/pointer.ts';
import type { GraphNode } from './graph-view.ts';

/**
 * One button over a graph, whose nodes are too close for a finger. A mouse, a first tap or an arrow
 * key points at a node. A click, a second tap or Enter chooses it.
 */
interface Props {
  nodes: readonly GraphNode[];
  /** Indexes of nodes. */
  current: number;
  pointed: number | null;
  onpoint: (node: number | null) => void;
  onchoose: () => void;
}
const { nodes, current, pointed, onpoint, onchoose }: Props = $props();

/** CSS pixels. */
const MAX_DISTANCE = 24;
const KEY_OFFSETS: Readonly<Record<string, number>> = {
  ArrowLeft: -1,
  ArrowUp: -1,
  ArrowRight: 1,
  ArrowDown: 1,
};
let button: HTMLButtonElement;

function findNearest(event: MouseEvent): number | null {
  const [pointerX, pointerY] = locatePointer(event);
  const { left, top, width, height } = button.getBoundingClientRect();
  const distances = nodes.map(({ x, y }) =>
    Math.hypot(left + x * width - pointerX, top + y * height - pointerY),
  );
  const nearest = minIndex(distances);
  return distances[nearest]! <= MAX_DISTANCE ? nearest : null;
}

function press(event: MouseEvent): void {
  const node = event.detail === 0 ? (pointed ?? current) : findNearest(event);
  if (node !== null && node === pointed) onchoose();
  else onpoint(node);
}

function handleKey(event: KeyboardEvent): void {
  if (event.key === 'Escape') onpoint(null);
  const offset = KEY_OFFSETS[event.key];
  if (!offset) return;
  event.preventDefault();
  const order = nodes.toSorted((a, b) => a.x - b.x || a.y - b.y);
  const next = order[order.indexOf(nodes[pointed ?? current]!) + offset];
  if (next) onpoint(nodes.indexOf(next));
}

/** Keeps the focus on the figure after a click, so that arrow keys still step it. */
function focusFigure(event: MouseEvent): void {
  event.preventDefault();
  button.closest<HTMLElement>('section[tabindex]')?.focus({ preventScroll: true });
}
</script>

<div data-arrows="">
  <button
    bind:this={button}
    type="button"
    class="picker"
    style:cursor={pointed === null ? 'default' : 'pointer'}
    data-name="configurations"
    aria-label="Go to a configuration, which the arrow keys select"
    onpointermove={(event) => event.pointerType === 'mouse' && onpoint(findNearest(event))}
    onpointerleave={(event) => event.pointerType === 'mouse' && onpoint(null)}
    onmousedown={focusFigure}
    onfocus={() => onpoint(current)}
    onblur={() => onpoint(null)}
    onkeydown={handleKey}
    onclick={press}
  ></button>
</div>

<style>
.picker {
  inset: 0;
  width: 100%;
  -webkit-tap-highlight-color: transparent;
}
[data-arrows] > button.picker.picker:hover {
  box-shadow: none;
}
</style>
