<script lang="ts">
import type { Box } from '#drawing/sketch/boxes.ts';
import type { Sketch } from '#drawing/sketch/canvas.ts';
import { stretch } from '#drawing/sketch/layouts.ts';
import { ungroup } from '#drawing/sketch/shapes.ts';
import { getStage } from '../stage-context.ts';
import SketchSlider from './SketchSlider.svelte';

/** The buttons and sliders over one layout of a sketch. */
interface Props {
  sketch: Sketch;
  onaction: (action: object) => void;
  ondraft: (action: object | null) => void;
}
const { sketch, onaction, ondraft }: Props = $props();
const stage = getStage();
const { layout } = $derived(sketch.canvas);
const shapes = $derived(ungroup(sketch.shapes));
/** Keyed by action, so that no button becomes another. An action may have several buttons. */
const buttons = $derived.by(() => {
  const counts: Record<string, number> = {};
  return shapes
    .filter((shape) => shape.kind === 'button')
    .map((shape) => {
      const action = JSON.stringify(shape.action);
      counts[action] = (counts[action] ?? 0) + 1;
      return { ...shape, key: action + counts[action] };
    });
});

const toStyle = ({ x, y, width, height }: Box): string =>
  `left:${stretch(x, layout)};top:${y}px;width:${stretch(width, layout)};height:${height}px`;
</script>

<div class="by-hand for-{layout}">
  {#each buttons as { box, action, name, isPressed, key } (key)}
    <button
      type="button"
      aria-label={name ?? stage.scenario.engine.describe(stage.frame.state, action)}
      aria-pressed={isPressed}
      title={name}
      style={toStyle(box)}
      onclick={() => onaction(action)}
    ></button>
  {/each}
  {#each shapes.filter((shape) => shape.kind === 'slider') as slider (slider.name)}
    <SketchSlider {slider} {toStyle} {onaction} {ondraft} />
  {/each}
</div>

<style>
@container (width >= 560px) {
  .for-narrow {
    display: none;
  }
}
@container (width < 560px) {
  .for-wide {
    display: none;
  }
}
</style>
