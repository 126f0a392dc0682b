<script lang="ts">
import { attachArrowKeys } from '#drawing/arrow-keys.ts';
import type { ListElement } from '../../engine/algorithm.ts';
import { formatCharacter } from '../../engine/session/step-captions.ts';
import { getColumns, type PanelBox } from './panel-view.ts';
import { formatId, type TreeSource } from './source.ts';

/**
 * Layer over the panels: a button for each drawn character, in a box that scrolls sideways. Only the
 * visible columns are drawn, so scrolling changes the first column instead of moving the picture.
 */
interface Props {
  sources: readonly TreeSource[];
  boxes: readonly PanelBox[];
  onpick: ((element: ListElement) => void) | undefined;
  onscroll: (first: number) => void;
}
const { sources, boxes, onpick, onscroll }: Props = $props();
const columns = $derived(boxes[0]!.columns);
const length = $derived(Math.max(columns, ...sources.map(({ doc }) => doc.length)));
const first = $derived(Math.max(...boxes.map(({ span }) => span.first)));
let scroller: HTMLElement;
/** Column that the reader has scrolled to; `null` while the picture follows the current character. */
let scrolledTo: number | null = null;

const moveScrollbar = (): void => {
  scroller.scrollLeft = (first * scroller.clientWidth) / columns;
};

$effect(() => {
  if (first === scrolledTo) return;
  scrolledTo = null;
  // Reading the width forces a layout, which can wait for the next paint.
  const request = requestAnimationFrame(moveScrollbar);
  return () => cancelAnimationFrame(request);
});

/** Programmatic scrolling fires the same events, so they count only after pointer or focus input. */
function startScrolling(): void {
  if (scrolledTo !== null) return;
  moveScrollbar();
  scrolledTo = first;
}

function readScrollPosition(): void {
  // The event of a programmatic scroll can arrive after the buttons were removed.
  if (scrolledTo === null || !scroller) return;
  const column = Math.round((scroller.scrollLeft * columns) / scroller.clientWidth);
  if (column === scrolledTo) return;
  scrolledTo = column;
  onscroll(column);
}
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex: a scrolling box has to be reachable by keyboard -->
<div
  class="scroller"
  role="group"
  aria-label="Characters"
  tabindex={length > columns ? 0 : undefined}
  data-arrows=""
  bind:this={scroller}
  onscroll={readScrollPosition}
  onpointerenter={startScrolling}
  onpointermove={startScrolling}
  onfocusin={startScrolling}
>
  <div class="track" style:width="{(100 * length) / columns}%">
    <div class="window">
      {#each onpick ? sources : [] as { doc, authors, algorithm }, i (i)}
        {const { top, height, span } = $derived(boxes[i]!)}
        {const { left, columnWidth } = $derived(getColumns(boxes[i]!))}
        <div role="group" aria-label={algorithm.title} {@attach attachArrowKeys(1)}>
          {#each doc.slice(span.first, span.end) as element, column (column)}
            <button
              type="button"
              aria-label="{element.deleted ? 'Tombstone of ' : ''}{formatCharacter(
                element.value,
              )}, ID {formatId(element, authors)}"
              style:left="{left + column * columnWidth}%"
              style:width="{columnWidth}%"
              style:top="{top + 22}px"
              style:height="{height - 24}px"
              onclick={() => onpick!(element)}
            ></button>
          {/each}
        </div>
      {/each}
    </div>
  </div>
</div>

<style>
.scroller {
  position: absolute;
  inset: 0;
  overflow: auto hidden;
  scrollbar-width: thin;
  overscroll-behavior-x: contain;
}
.track {
  height: 100%;
}
.window {
  position: sticky;
  left: 0;
  width: 100cqw;
  height: 100%;
}
</style>
