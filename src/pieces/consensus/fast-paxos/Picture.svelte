<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import Stage from '#drawing/Stage.svelte';
import Sketch from '#drawing/sketch/Sketch.svelte';
import SketchKey from '#drawing/sketch/SketchKey.svelte';
import TwoLayouts from '#drawing/TwoLayouts.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import PictureHint from '../../kit/PictureHint.svelte';
import SketchButtons from '../../kit/SketchButtons.svelte';
import { layOutWithPreview } from '../../kit/sketch-preview.ts';
import { getQuorums, isLearned, MODES, type raceEngine } from './engine.ts';
import { layOutRace, listTargets, TITLES } from './layout.ts';
import { PREVIEW } from './preview.ts';

const stage = getStage<typeof raceEngine>();
const { state } = $derived(stage.frame);
const { classic, fast } = $derived(getQuorums(state.config));

describePicture(() => ({
  'Message delays': MODES.map(
    (mode) =>
      `${TITLES[mode]}: ${state.delays[mode]}${isLearned(state, mode) ? ', value learned' : ' so far'}`,
  ),
  'Votes with two clients': state.delays.race > 0 && state.votes.join(', '),
}));
</script>

<Stage height={384}>
  {#snippet picture()}
    <TwoLayouts>
      {#snippet children(layout)}
        <Sketch
          shapes={layOutWithPreview(stage, PREVIEW, layout, ({ state }) =>
            layOutRace(state, layout),
          )}
          {layout}
        />
      {/snippet}
    </TwoLayouts>
  {/snippet}
  {#snippet overlay()}
    <SketchButtons listTargets={(layout) => listTargets(state, layout)} />
  {/snippet}
  {#snippet panel()}
    <Moves
      columns={2}
      actions={[
        [{ type: 'start', mode: 'fast' }, 'One client'],
        [{ type: 'start', mode: 'race' }, 'Two at once'],
      ]}
    />
    <ConfigMenus
      menus={{ acceptors: ['Acceptors', [3, 4, 5].map((count) => [count, `${count}`] as const)] }}
    />
    <StateTable
      columns={['classic', 'fast']}
      rows={[
        ['Votes needed', `${classic}`, `${fast}`],
        ['May be down', `${state.votes.length - classic}`, `${state.votes.length - fast}`],
      ]}
    />
    <PictureHint isHidden={state.delays.race === 0}>
      Press an acceptor’s first vote in the run with two clients to change it.
    </PictureHint>
  {/snippet}
  {#snippet legend()}
    <Legend>
      <SketchKey paint="good" meaning="g: green" />
      <SketchKey paint="a" meaning="b: blue" />
      <SketchKey paint="done" meaning="filled: learned" />
      <SketchKey paint="active" meaning="recovery" />
    </Legend>
  {/snippet}
</Stage>
