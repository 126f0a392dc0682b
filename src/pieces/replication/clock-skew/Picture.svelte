<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import PictureHint from '../../kit/PictureHint.svelte';
import { drawClocks, WEDGE } from './draw.ts';
import type { skewEngine } from './engine.ts';
import {
  A,
  B,
  describeSkew,
  findStored,
  getSkew,
  getStamp,
  INTERVAL,
  isLost,
  measureByWallClock,
  NAMES,
  nameWrite,
  OUTWARD_DELAYS,
  ROUND_TRIP,
  SKEWS,
  type State,
} from './model.ts';

/** Two clocks as rulers along real time, with the writes that they stamp. */
const stage = getStage<typeof skewEngine>();
const { frame, previous } = $derived(stage);

function listRows(state: State): readonly (readonly [string, string])[] {
  const stored = findStored(state);
  return [
    ['Both nodes store', stored ? nameWrite(state, stored) : 'nothing'],
    ['Lost writes', `${state.writes.filter((write) => isLost(state, write)).length}`],
    [
      `A ${INTERVAL} ms task, by wall clock`,
      state.isMeasured ? `${measureByWallClock(state)} ms` : '–',
    ],
    ['By monotonic clock', state.isMeasured ? `${INTERVAL} ms` : '–'],
  ];
}

describePicture(() => {
  const { state } = frame;
  return {
    'B’s clock': describeSkew(getSkew(state)),
    Writes: state.writes.length > 0 && [
      ['Write', 'Node', 'Real time', 'Timestamp', 'Result'],
      ...state.writes.map((write) => [
        nameWrite(state, write),
        NAMES[write.node]!,
        `${write.time}`,
        `${getStamp(state, write)}`,
        isLost(state, write) ? 'lost' : 'kept',
      ]),
    ],
  };
});
</script>

<SketchStage
  draw={(canvas) => drawClocks(canvas, frame.state)}
  height={400}
  narrowHeight={460}
  keys={[
    { paint: 'active', meaning: 'this step' },
    { ...WEDGE, sample: 'shade', meaning: 'a write here is lost' },
  ]}
>
  {#snippet panel()}
    <Moves
      actions={[
        [{ type: 'write', node: A }, 'Write at A'],
        [{ type: 'write', node: B }, 'Write at B'],
        [{ type: 'sync' }, 'Run NTP'],
      ]}
    />
    <PictureHint>Drag a write along its ruler.</PictureHint>
    <ConfigMenus
      menus={{
        skew: ['B’s clock', SKEWS.map((skew) => [skew, describeSkew(skew)] as const)],
        outward: [
          'NTP delays',
          OUTWARD_DELAYS.map(
            (delay) => [delay, `${delay} ms out, ${ROUND_TRIP - delay} back`] as const,
          ),
        ],
      }}
    />
    <StateTable rows={listRows(frame.state)} previous={listRows(previous.state)} />
  {/snippet}
</SketchStage>
