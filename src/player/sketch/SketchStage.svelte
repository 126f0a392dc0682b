<script lang="ts" generics="Action extends object, Data">
import { type ComponentProps, getContext, type Snippet } from 'svelte';
import Legend from '#drawing/Legend.svelte';
import type { StageParts } from '#drawing/panel-outlet.svelte.ts';
import Stage from '#drawing/Stage.svelte';
import { type Canvas, createSketch } from '#drawing/sketch/canvas.ts';
import LegendKey from '#drawing/sketch/LegendKey.svelte';
import SketchShapes from '#drawing/sketch/SketchShapes.svelte';
import type { Drawing } from '#drawing/sketch/shapes.ts';
import TwoLayouts from '#drawing/TwoLayouts.svelte';
import { getStage } from '../stage-context.ts';
import { INSPECTOR, type Inspector } from './inspector.ts';
import SketchControls from './SketchControls.svelte';

/** Stage whose picture a function draws, once for wide figures and once for phones. */
interface Props extends StageParts {
  draw: (canvas: Canvas) => Drawing;
  /** Height of the picture, in CSS pixels. */
  height: number;
  /** Height on a phone. Default: `height`. */
  narrowHeight?: number;
  /** Name of the picture for screen readers. Default: the titles of its description. */
  label?: string | undefined;
  /** Entries of the legend. `false` leaves one out. */
  keys?: readonly (ComponentProps<typeof LegendKey> | false | undefined)[];
  /** Further entries of the legend, each a `LegendItem`. */
  moreKeys?: Snippet;
  /** Handles the actions of buttons and sliders. Default: they go to the engine. */
  onaction?: ((action: Action) => void) | undefined;
  /** Action that the current drag will take on release. Bind it to draw a preview. */
  draft?: Action | null;
  /** Draws the data of a `symbol` shape around the origin. */
  symbol?: Snippet<[data: Data]>;
  /** SVG behind the shapes, such as a drawing component. */
  backdrop?: Snippet<[canvas: Canvas]>;
  /** HTML over the picture. */
  overlay?: Snippet;
}
let {
  draw,
  height,
  narrowHeight = height,
  keys,
  moreKeys,
  onaction,
  draft = $bindable(null),
  symbol,
  backdrop,
  overlay: ownOverlay,
  ...parts
}: Props = $props();
const stage = getStage();
const inspect = getContext<Inspector | undefined>(INSPECTOR);

const wide = $derived(createSketch(draw, 'wide', height));
const narrow = $derived(createSketch(draw, 'narrow', narrowHeight));

function act(action: object): void {
  if (onaction) onaction(action as Action);
  else stage.controller?.act(action);
}
</script>

{#snippet legend()}
  <Legend>
    {#each (keys ?? []).filter((key) => !!key) as key (key.meaning)}<LegendKey {...key} />{/each}
    {@render moreKeys?.()}
  </Legend>
{/snippet}

{#if inspect}
  {inspect([wide, narrow])}
{:else}
  <Stage {height} {narrowHeight} legend={keys || moreKeys ? legend : undefined} {...parts}>
    {#snippet picture()}
      <TwoLayouts>
        {#snippet children(layout)}
          {const { canvas, shapes } = $derived(layout === 'wide' ? wide : narrow)}
          {@render backdrop?.(canvas)}
          <SketchShapes {shapes} {layout} {symbol} />
        {/snippet}
      </TwoLayouts>
    {/snippet}
    {#snippet overlay()}
      {#each stage.controller ? [wide, narrow] : [] as sketch (sketch.canvas.layout)}
        <SketchControls
          {sketch}
          onaction={act}
          ondraft={(action) => (draft = action as Action | null)}
        />
      {/each}
      {@render ownOverlay?.()}
    {/snippet}
  </Stage>
{/if}
