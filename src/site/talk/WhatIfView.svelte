<!-- @component A second copy of the slide's figure with all its controls, so the slide stays as it is. -->
<script lang="ts">
import type { SlideFigure } from '#player/talk/talk.ts';
import TalkFigure from './TalkFigure.svelte';

interface Props {
  figure: SlideFigure;
  frame: string;
  onkey: (key: string) => void;
  /** Called when the figure runs, and takes the keys. */
  onready: () => void;
}
const { figure, frame, onkey, onready }: Props = $props();

/** A larger screen enlarges a figure of this size, so that an audience can read it. */
const LAYOUT_PX = { width: 1100, height: 640 };
let width = $state(0);
let height = $state(0);
const scale = $derived(Math.max(1, Math.min(width / LAYOUT_PX.width, height / LAYOUT_PX.height)));

/** The clicker now steps this figure, and Escape leaves it unless that closes one of its menus. */
function connect({ contentWindow }: HTMLIFrameElement): void {
  onready();
  contentWindow!.focus();
  contentWindow!.addEventListener('keydown', ({ key, defaultPrevented }) => {
    if (key === 'Escape' && !defaultPrevented) onkey(key);
  });
}
</script>

<div class="cover" bind:clientWidth={width} bind:clientHeight={height}>
  <div class="scaled" style:--scale={scale}>
    <TalkFigure
      {figure}
      {frame}
      parameters={{ view: 'fit', ask: '0' }}
      title="The figure with its controls"
      {onkey}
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
}
.scaled {
  width: calc(100% / var(--scale));
  height: calc(100% / var(--scale));
  transform: scale(var(--scale));
  transform-origin: 0 0;
}
</style>
