<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import PictureHint from '../../kit/PictureHint.svelte';
import SceneStage from '../../kit/SceneStage.svelte';
import type { skewEngine } from './engine.ts';
import { layOutClocks, WEDGE_FILL } from './layout.ts';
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

<SceneStage layOut={(scene) => layOutClocks(scene, frame.state)}>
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
  {#snippet legend()}
    <Legend colours={[['active', 'this step']]}>
      <LegendItem meaning="a write here is lost">
        <path d="M-7-8V8H9z" style:fill={WEDGE_FILL} style:stroke="var(--danger)" />
      </LegendItem>
    </Legend>
  {/snippet}
</SceneStage>
