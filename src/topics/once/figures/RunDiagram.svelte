<script lang="ts">
import { toPercent } from '#drawing/percent.ts';
import SequenceDiagram from '#drawing/sequence/SequenceDiagram.svelte';
import { getPitch, layOutRun } from './run-scene.ts';
import { HEADER_HEIGHT, type SequenceView } from './sequence-view.ts';

/** The parties of a request with their counts, above a sequence diagram of its attempts. */
interface Props {
  view: SequenceView;
  height: number;
  /** Whether the latest step is highlighted. */
  isLive: boolean;
  showsPoints?: boolean;
}
const { view, height, isLive, showsPoints = true }: Props = $props();
const { lanes } = $derived(view);
</script>

<g class={['diagram', { dense: getPitch(view, height) < 21, crowded: lanes.length > 4 }]}>
  {#each lanes as { id, name, count, isWrong }, i (id)}
    {const centre = $derived(toPercent((i + 0.5) / lanes.length))}
    <g class={['party', { wrong: isWrong }]} data-lane={id}>
      <rect
        x={toPercent((i + 0.015) / lanes.length)}
        y="1"
        width={toPercent(0.97 / lanes.length)}
        height={HEADER_HEIGHT - 6}
        rx="4"
      />
      <text class="name" x={centre} y="18">
        {#if id === 'provider' && lanes.length < 5}<tspan class="long">
            Payment provider
          </tspan><tspan class="short">
            {name}
          </tspan>{:else}{name}{/if}
      </text>
      <text class="count" x={centre} y="37">{count}</text>
    </g>
  {/each}
  <g class="steps"><SequenceDiagram scene={layOutRun(view, { height, isLive, showsPoints })} /></g>
</g>

<style>
.diagram {
  --sequence-font: 14px;
  --halo: var(--well);
}
.diagram :global(.latest) {
  --halo: var(--active-wash);
}
.dense,
.crowded {
  --sequence-font: 12px;
}
.steps {
  display: var(--steps-display, inline);
}
/* A narrow figure may hide its steps, which must not appear while they are animated out. */
@container (width < 860px) {
  :global(.gone :is(.row, .band-name, .current)[data-shared-id]) {
    display: none;
  }
}
.party rect {
  fill: var(--card);
}
.party text {
  font-weight: 700;
  text-anchor: middle;
}
.name {
  font-size: 13px;
}
.count {
  font-size: 17px;
}
.wrong rect {
  fill: color-mix(in oklab, var(--danger) 16%, var(--card));
  stroke: var(--danger);
  stroke-width: 1.5;
}
.wrong .count {
  fill: var(--danger-ink);
}
.short {
  display: none;
}
@container (width < 500px) {
  .diagram {
    --sequence-font: 12px;
  }
  .count {
    font-size: 14px;
  }
  .crowded .count {
    font-size: 12px;
  }
  .long {
    display: none;
  }
  .short {
    display: inline;
  }
}
:global([data-min-font]) {
  .long {
    display: none;
  }
  .short {
    display: inline;
  }
}
/* Statements and results have to fit between the lifelines, and right of the last one. */
.diagram :global {
  .band-name,
  .point,
  .edge {
    --sequence-font: 12px;
  }
  .edge {
    letter-spacing: -0.02em;
  }
  text[data-kind='code'] {
    letter-spacing: normal;
  }
  @container (width < 700px) {
    text[data-kind='code'] {
      letter-spacing: -0.05em;
    }
    .edge {
      text-anchor: end;
      translate: calc(11cqw - 7px) -9px;
    }
  }
  @container (width < 500px) {
    text[data-kind='code'] {
      font-family: var(--sans);
      letter-spacing: -0.01em;
    }
    text[data-kind='code']:not(.light) {
      font-weight: 500;
    }
    .point:not(.failed) {
      display: none;
    }
  }
}
.crowded :global {
  text[data-kind='code'] {
    font-family: var(--sans);
    letter-spacing: normal;
  }
  .edge {
    text-anchor: end;
    translate: calc(9cqw - 7px) -9px;
  }
  .edge.relay {
    translate: calc(9cqw - 7px) 12px;
  }
}
:global([data-min-font]) .diagram :global {
  text[data-kind='code'] {
    font-family: var(--sans);
    letter-spacing: normal;
  }
  .point:not(.failed) {
    display: none;
  }
}
</style>
