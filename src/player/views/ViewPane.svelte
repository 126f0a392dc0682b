<script lang="ts">
import type { Component } from 'svelte';
import { getStage } from '../stage-context.ts';
import { isQuestionOpen } from './open-question.ts';
import { takePlace } from './take-place.ts';
import type { ViewProps } from './view.ts';

/**
 * A view on a page. It lies over the stage, which stays mounted with its keys and settings. In a
 * wide figure the stage is narrowed to its phone layout, and the view lies beside the picture.
 */
interface Props extends Pick<ViewProps, 'onrange'> {
  view: Component<ViewProps>;
  /** Whether the view replaces only the picture, at every width. */
  keepsPanel: boolean;
}
const { view: View, keepsPanel, onrange }: Props = $props();
const stage = getStage();
let element = $state<HTMLElement>();

const figureId = $derived(element?.closest('.figure')?.id);
const scenarioId = $derived(stage.scenario.id);
const hidesLaterFrames = $derived(figureId === undefined || isQuestionOpen(figureId, scenarioId));
</script>

<div class="view" bind:this={element} {@attach (view) => takePlace(view, keepsPanel)}>
  <div class="content">
    <View isStatic={false} {hidesLaterFrames} {onrange} />
  </div>
</div>

<style>
.view {
  position: absolute;
  z-index: 1;
  inset: 0 0 0 var(--view-left, 0);
  max-height: var(--view-height, none);
  padding: var(--stage-padding);
  background: var(--board);
}
.content {
  container-type: size;
  height: 100%;
}
:global {
  .figure[data-viewing] > .stage {
    /* Firefox misses a container's new padding unless its outer width changes too. */
    --nudge: 0.1px;
    min-height: max(var(--kept-height, 0px), var(--least-height, 0px));
  }
  /* A simulator has the window to itself. */
  .figure[data-viewing].simulator {
    --room: calc(100dvh - 289px);
    --least-height: min(432px, var(--room));
  }
  /* On its own page a low picture gives way to a higher view, as far as caption and bar still fit. */
  .figure[data-viewing='with-panel'].on-page:not(.teaching, .comparing) > .stage {
    min-height: min(max(var(--kept-height, 0px), 340px), 100svh - 260px);

    @container (max-width: 599px) {
      min-height: min(max(var(--kept-height, 0px), 440px), 100svh - 260px);
    }
  }
  .figure[data-viewing] .stage > :not(.view) {
    visibility: var(--picture-visibility, hidden);
  }
  .figure[data-viewing] > .side > .legend,
  .figure[data-viewing=''] > .side > .brief,
  .figure[data-viewing].teaching > .side > :is(.field, .state) {
    display: none;
  }
  [data-js] .figure[data-viewing].on-page.teaching > .stage {
    flex-grow: 1;
  }
  /* A simulator that is played in its picture keeps the picture below the view. */
  @container (max-width: 999px) {
    .figure[data-viewing=''].simulator:not(.comparing, .sharing) > .stage {
      --picture-visibility: visible;
      --view-height: clamp(280px, 38svh, 432px);
      padding-top: calc(var(--view-height) + 8px);
    }
  }
  @container (min-width: 1100px) {
    .figure[data-viewing='with-commands']:not(.comparing) > .side > .legend {
      display: block;
    }
    .figure[data-viewing='with-commands']:not(.comparing, .sharing) > .stage {
      --picture-visibility: visible;
      --view-left: calc(366px + var(--inset));
      --view-height: max(300px, var(--room) + 36px);
      --panel-width: 300px;
      margin-right: var(--nudge);
      padding-right: calc(100cqw - var(--view-left) - var(--panel-width) - var(--inset));
    }
  }
  @container (max-width: 899px) {
    .figure[data-viewing='with-commands'] > .stage {
      --least-height: 280px;
    }
    .figure[data-viewing='with-panel'] > .side > .state.brief {
      order: 2;
      margin-block: 12px;
    }
  }
  @container (min-width: 900px) {
    .figure[data-viewing=''][role] > .side.side.beside {
      display: contents;

      & > :not(.legend) {
        display: none;
      }
    }
  }
  @container (min-width: 1000px) {
    .figure[data-viewing='']:not(.teaching, .comparing, .sharing) {
      & > .stage {
        --picture-visibility: visible;
        --view-left: calc(366px + var(--inset));
        margin-right: var(--nudge);
        padding-right: calc(100cqw - var(--view-left));
      }
      /* The picture's phone layout may be higher than the window has room for. */
      &.simulator > .stage {
        --view-height: max(300px, var(--room) + 36px);
      }
      &[role] > .side.side > .legend {
        display: block;
        width: 100%;
        max-width: calc(100cqw - 2 * var(--inset));
        margin: 6px var(--inset) 0;
      }
    }
  }
}
</style>
