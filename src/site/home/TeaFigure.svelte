<script lang="ts">
import { withBase } from '#core/base-path.ts';
import { getSimulatorPath } from '#core/topic.ts';
import Figure from '#player/Figure.svelte';
import { Player } from '#player/player.svelte.ts';
import PositionsStage from '#topics/crdt/figures/PositionsStage.svelte';
import { ARTICLE_PATH, OPENING_FRAME, problem, solution } from './tea.ts';

/** First figure of the home page: one step breaks a shared text, and the follow-up fixes it. */
const scenarios = [problem, solution];
const player = new Player({ scenario: problem, frame: OPENING_FRAME });
const spec = { title: problem.title, stage: PositionsStage, scenarios };
</script>

<Figure {spec} {player} {scenarios} topic="crdt" id="tea" title={player.scenario.title}>
  {#snippet tools()}
    <a class="wide" href={withBase(ARTICLE_PATH)}>Read</a>
    <a class="wide" href={withBase(getSimulatorPath('crdt'))}>Simulate</a>
    <a href={withBase(`/embed/crdt/${player.scenario.id}/?f=${player.index}&share=1`)}>Embed</a>
  {/snippet}
</Figure>

<style>
/* The title needs the room, and the article's card has both links. */
@container (max-width: 479px) {
  .wide {
    display: none;
  }
}
/* The bar is one row with Back, Step, the scrubber and the follow-up. */
:global {
  #tea {
    margin: 0;

    > header {
      min-height: 0;
      height: 40px;
    }
    > .caption {
      flex-basis: 100%;
    }
    .first,
    .play {
      display: none;
    }
    .transport {
      flex-basis: 0;
      flex-direction: row;
      order: 0;
      gap: 12px;
      padding-block: 8px 11px;
    }
    .actions {
      margin: 0;
      padding: 8px var(--inset) 11px 0;
    }
    .action {
      min-width: 110px;
    }
  }
  @media screen {
    [data-js] #tea > footer {
      display: flex;
    }
  }
  /* The follow-up takes the scrubber's place. */
  @container (max-width: 599px) {
    #tea :is(.phase, .offering .scrubber, footer:not(.offering) .actions) {
      display: none;
    }
    #tea :is(.step, .offering .transport) {
      flex: none;
    }
    #tea .scrubber {
      margin-block: 8px -8px;
    }
    #tea .actions {
      flex: 1;
      min-width: 0;
    }
  }
}
</style>
