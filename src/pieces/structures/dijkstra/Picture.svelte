<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import PictureHint from '../../kit/PictureHint.svelte';
import { drawSearch } from './draw.ts';
import { formatDistance, nameEdge, searchEngine } from './engine.ts';
import { EDGES, NODES } from './search.ts';

/** A graph above its priority queue, which is drawn as an axis of distances. */
const stage = getStage<typeof searchEngine>();
const { frame } = $derived(stage);

let draft = $state.raw<typeof frame.action>(null);
const shown = $derived(draft ? searchEngine.step(frame.state, draft).state : frame.state);
const step = $derived(shown.steps[shown.at]!);

describePicture(() => ({
  Distances: NODES.map((node) => `${node}: ${formatDistance(step.distances[node])}`),
  Settled: step.settled.join(', '),
  Edges: EDGES.map((edge) => `${nameEdge(edge)}: ${shown.weights[edge]}`),
}));
</script>

<SketchStage
  draw={(canvas) => drawSearch(canvas, shown)}
  height={396}
  narrowHeight={520}
  keys={[
    { paint: 'done', meaning: 'settled' },
    { paint: 'data', meaning: 'reached' },
    { paint: 'plain', meaning: 'not reached' },
    { paint: 'active', meaning: 'this step' },
    { sample: 'line', meaning: 'best path so far' },
  ]}
  bind:draft
>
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
</SketchStage>
