<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import PictureHint from '../../kit/PictureHint.svelte';
import { drawWithPreview } from '../../kit/preview.ts';
import { drawButtons, drawRace, TITLES } from './draw.ts';
import { getQuorums, isLearned, MODES, type raceEngine } from './engine.ts';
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

<SketchStage
  draw={(canvas) => [
    drawWithPreview(canvas, stage, PREVIEW, ({ state }) => drawRace(canvas, state)),
    drawButtons(canvas, state),
  ]}
  height={384}
  keys={[
    { paint: 'good', meaning: 'g: green' },
    { paint: 'a', meaning: 'b: blue' },
    { paint: 'done', meaning: 'filled: learned' },
    { paint: 'active', meaning: 'recovery' },
  ]}
>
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
</SketchStage>
