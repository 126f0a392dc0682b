<!-- @component A second copy of a slide's figure with all its controls, so the slide stays as it is. -->
<script lang="ts">
import type { Position } from './positions.ts';
import type { Presentation } from './presentation.svelte.ts';
import TalkFigure from './TalkFigure.svelte';

interface Props {
  presentation: Presentation;
  /** Place in the talk at which it was last opened. */
  position: Position;
}
const { presentation, position }: Props = $props();
const figure = $derived(presentation.slides[position.slide]!.figure!);
let shown: TalkFigure;
let figureWindow = $state.raw<Window | null>(null);

/** A larger screen enlarges the figure, so that an audience can read it. */
let layoutWidth = $state(Infinity);
let width = $state(0);
const scale = $derived(Math.max(1, width / layoutWidth));

export const press = (dir: 'next' | 'prev'): void => shown.send({ type: 'talk:press', dir });

/** Escape leaves the figure, unless it closes one of its menus. */
function connect({ contentWindow }: HTMLIFrameElement): void {
  figureWindow = contentWindow;
  contentWindow!.addEventListener('keydown', (event) => {
    if (event.key === 'Escape' && !event.defaultPrevented) presentation.press(event);
  });
}

$effect(() => {
  if (presentation.isTrying) figureWindow?.focus();
});
</script>

<div class="cover" inert={!presentation.isTrying} bind:clientWidth={width}>
  <div class="scaled" style:--scale={scale}>
    <TalkFigure
      bind:this={shown}
      {figure}
      cue={{ frame: figure.stops[position.stop]! }}
      parameters={{ view: 'hall', ask: '0' }}
      title="The figure with its controls"
      onkey={presentation.press}
      onedge={presentation.settle}
      onwidth={(needed) => (layoutWidth = needed)}
      onready={connect}
    />
  </div>
</div>

<style>
.cover {
  position: absolute;
  inset: 0;
  z-index: 2;
  background: var(--board);

  &[inert] {
    visibility: hidden;
  }
}
.scaled {
  width: calc(100% / var(--scale));
  height: calc(100% / var(--scale));
  transform: scale(var(--scale));
  transform-origin: 0 0;
}
</style>
