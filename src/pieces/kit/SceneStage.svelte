<script lang="ts">
import type { StageParts } from '#drawing/panel-outlet.svelte.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import SequenceDiagram from '#drawing/sequence/SequenceDiagram.svelte';
import TwoLayouts from '#drawing/TwoLayouts.svelte';
import SceneControls from './SceneControls.svelte';
import { SceneBuilder } from './scene-builder.ts';

/** Stage whose picture a function lays out. */
interface Props extends StageParts {
  layOut: (scene: SceneBuilder) => void;
  /** Heights of the two layouts, in CSS pixels. */
  heights?: readonly [wide: number, narrow: number] | undefined;
  /** Handles the scene's buttons. Default: their actions go to the engine. */
  onpress?: ((action: object) => void) | undefined;
}
const { layOut, onpress, heights = [400, 460], ...parts }: Props = $props();

function createScene(isNarrow: boolean): SceneBuilder {
  const scene = new SceneBuilder(isNarrow);
  layOut(scene);
  return scene;
}
const scenes = $derived({ wide: createScene(false), narrow: createScene(true) });
</script>

<Stage height={heights[0]} {...parts}>
  {#snippet picture()}
    <TwoLayouts>
      {#snippet children(layout)}
        {@const scene = scenes[layout]}
        <g class="built-scene">
          <svg viewBox="0 0 100 {heights[0]}" height={heights[0]} preserveAspectRatio="none">
            {#each scene.backdrops as { path, fill } (path)}<path d={path} style:fill />{/each}
          </svg>
          <SequenceDiagram scene={scene.parts} />
          {#each scene.icons as { id, at, path, paint, text, from, to } (id)}
            <SharedElement
              name={scene.scope(id)}
              x="{at[0]}%"
              y={at[1]}
              from={from && scene.scope(from)}
              to={to && scene.scope(to)}
            >
              <path
                d={path}
                style:fill="var(--{paint.fill})"
                style:stroke="var(--{paint.outline ?? 'edge'})"
                stroke-width="1.5"
                stroke-linejoin="round"
              />
              {#if text}
                <text
                  class="heading"
                  y="5"
                  text-anchor="middle"
                  style:fill="var(--{paint.ink ?? 'ink'})"
                >
                  {text}
                </text>
              {/if}
            </SharedElement>
          {/each}
        </g>
      {/snippet}
    </TwoLayouts>
  {/snippet}
  {#snippet overlay()}
    <div class="spacer" style:height="{heights[1]}px"></div>
    <SceneControls {onpress} scene={scenes.wide} />
    <SceneControls {onpress} scene={scenes.narrow} />
  {/snippet}
</Stage>

<style>
.built-scene {
  --sequence-font: clamp(12px, 1.85cqw, 13.5px);
  --clear: transparent;
  --danger-wash: color-mix(in oklab, var(--danger) 16%, var(--card));
  --fresh-wash: light-dark(
    color-mix(in oklab, var(--green) 45%, var(--card)),
    color-mix(in oklab, var(--green) 24%, var(--card))
  );
}
.built-scene :global(text.large) {
  font-size: 18px;
}
/* Gives the picture its height on a phone. */
.spacer {
  display: none;
}
:global(.figure):has(.built-scene) {
  --min-slide-width: 940px;
}
@container (max-width: 699px) {
  .built-scene {
    --sequence-font: 12px;
  }
}
@container (max-width: 559px) {
  :global(.sheet):has(.built-scene) {
    height: auto !important;
  }
  :global(.sheet > .picture):has(.built-scene) {
    position: absolute;
  }
  .spacer {
    display: block;
  }
}
</style>
