<script lang="ts">
import { type Component, onMount, untrack } from 'svelte';
import type { AnyScenario } from '../lab/engine.ts';
import { type AnyFrame, continuesGroup } from '../lab/timeline.ts';
import { provideInterpolation } from './interpolation.svelte.ts';
import { Motion } from './motion.ts';
import type { StageController, StageProps } from './stage.ts';

interface Props {
  stage: Component<StageProps>;
  frame: AnyFrame;
  frames: readonly AnyFrame[];
  scenario: AnyScenario;
  play?: StageController | undefined;
  /** How fast a step is shown; at 0 the new frame simply stands. */
  speed?: number;
}
const { stage: Stage, frame, frames, scenario, play, speed = 1 }: Props = $props();
let element: HTMLElement;
/** Over more steps than these at once, nobody could follow what went where. */
const FOLLOWED = 3;
const between = provideInterpolation();
let motion: Motion | undefined;
let last = untrack(() => ({ frame, scenario }));
$effect.pre(() => {
  const [from, next] = [last, { frame, scenario }];
  if (from.frame === next.frame && from.scenario === next.scenario) return;
  last = next;
  untrack(() => {
    motion?.finish();
    const [first, last] = [from.frame.index, next.frame.index].toSorted((a, b) => a - b);
    // What a run leads to has the same board, which goes back to where the two part.
    const onward = from.scenario.next;
    const led = onward?.scenario === next.scenario.id && onward.from === next.frame.index;
    if ((next.scenario !== from.scenario && !led) || first === last) return;
    const way = frames.slice(first! + 1, last! + 1);
    const steps = way.filter((frame, i) => !continuesGroup(scenario, frame, way[i + 1])).length;
    if ((steps > FOLLOWED && !led) || speed === 0) return;
    motion?.prepare({ speed, back: next.frame.index < from.frame.index });
  });
});
$effect(() => {
  void frame;
  motion?.play();
});
onMount(() => {
  motion = new Motion(element, between);
  return () => motion?.finish();
});
</script>

<div class="stage" bind:this={element}>
  <Stage {frame} {frames} {scenario} controller={play} />
</div>

<style>
  .stage {
    position: relative;
    padding: 18px 30px 8px;
    container-type: inline-size;
  }
  :global(:where(.stage svg.picture)) {
    display: block;
    width: 100%;
    height: auto;
    overflow: visible;
    font-family: var(--sans);
  }
  /* As weak as can be: a picture's own classes say what else a text may be. */
  :global(:where(svg.picture, .gone svg) text) {
    fill: var(--ink);
  }
  /*
   * State is in the class of a thing, and shows when it has arrived: after `ARRIVED` of a step.
   * Not of groups and spans, whose parts inherit it and would wait twice.
   */
  :global(.stage :is([data-turning], [data-turning] *):not(g, tspan)) {
    transition: 60ms linear 390ms allow-discrete;
    transition-property:
      fill, fill-opacity, stroke, stroke-width, stroke-dasharray, opacity, background-color,
      border-color;
  }
  .stage :global(.gone),
  .stage :global(.gone > svg),
  .stage :global(.gone > div) {
    position: absolute;
    overflow: visible;
    pointer-events: none;
  }
  .stage :global(.gone),
  .stage :global(.gone > svg) {
    inset: 0;
    width: 100%;
    height: 100%;
  }
  .stage :global(.gone > div > *) {
    margin: 0;
  }
  @media (max-width: 600px) {
    .stage {
      padding: 12px 18px 4px;
    }
  }
  @media print {
    .stage {
      padding: 8px;
    }
  }
</style>
