<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Stage from '#drawing/Stage.svelte';
import Sketch from '#drawing/sketch/Sketch.svelte';
import SketchKey from '#drawing/sketch/SketchKey.svelte';
import TwoLayouts from '#drawing/TwoLayouts.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import PictureHint from '../../kit/PictureHint.svelte';
import SketchHandles from '../../kit/SketchHandles.svelte';
import { formatDistance, nameEdge, searchEngine } from './engine.ts';
import { HEIGHT, layOutSearch, listHandles } from './layout.ts';
import { EDGES, NODES } from './search.ts';

/** A graph above its priority queue, which is drawn as an axis of distances. */
const stage = getStage<typeof searchEngine>();
const { frame } = $derived(stage);

function toAction(index: number, change: number) {
  const edge = EDGES[index]!;
  return { type: 'weigh', edge, weight: frame.state.weights[edge]! + change } as const;
}
let draft = $state.raw<ReturnType<typeof toAction> | null>(null);
const shown = $derived(draft ? searchEngine.step(frame.state, draft).state : frame.state);
const step = $derived(shown.steps[shown.at]!);

describePicture(() => ({
  Distances: NODES.map((node) => `${node}: ${formatDistance(step.distances[node])}`),
  Settled: step.settled.join(', '),
  Edges: EDGES.map((edge) => `${nameEdge(edge)}: ${shown.weights[edge]}`),
}));
</script>

<Stage height={HEIGHT.wide} narrowHeight={HEIGHT.narrow}>
  {#snippet picture()}
    <TwoLayouts>
      {#snippet children(layout)}
        <Sketch shapes={layOutSearch(shown, layout)} {layout} />
      {/snippet}
    </TwoLayouts>
  {/snippet}
  {#snippet overlay()}
    <SketchHandles
      listHandles={(layout) => listHandles(frame.state, layout)}
      {toAction}
      bind:draft
    />
  {/snippet}
  {#snippet panel()}
    <PictureHint>Drag a weight sideways to change it.</PictureHint>
    <Moves actions={[[{ type: 'weigh', edge: 'ED', weight: -5 }, 'Set E → D to −5']]} columns={1} />
    <ConfigMenus
      menus={{
        algorithm: [
          'Algorithm',
          [
            ['dijkstra', 'Dijkstra'],
            ['bellman-ford', 'Bellman–Ford'],
          ],
        ],
      }}
    />
    <div style:margin-top="8px">
      <b>Why Dijkstra settles the nearest node:</b> any other path to it passes through a queued node
      that is no nearer. Only a negative edge could make that path shorter.
    </div>
  {/snippet}
  {#snippet legend()}
    <Legend>
      <SketchKey paint="done" meaning="settled" />
      <SketchKey paint="data" meaning="reached" />
      <SketchKey paint="plain" meaning="not reached" />
      <SketchKey paint="active" meaning="this step" />
      <LegendItem meaning="best path so far">
        <path d="M-8 0H8" style:stroke="var(--ink)" stroke-width="2" />
      </LegendItem>
    </Legend>
  {/snippet}
</Stage>
