<script lang="ts">
import CompareBars from '#drawing/CompareBars.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import Stage from '#drawing/Stage.svelte';
import Sketch from '#drawing/sketch/Sketch.svelte';
import SketchKey from '#drawing/sketch/SketchKey.svelte';
import TwoLayouts from '#drawing/TwoLayouts.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import PictureHint from '../../kit/PictureHint.svelte';
import SketchButtons from '../../kit/SketchButtons.svelte';
import { listMissing, type parityEngine } from './engine.ts';
import { layOutParity, listTargets } from './layout.ts';
import { DATA, DISK_NAMES, SUM_SHARDS, XOR_SHARDS } from './model.ts';

/** Four data disks, their parity, and the calculation that rebuilds lost shards. */
const stage = getStage<typeof parityEngine>();
const { frame } = $derived(stage);
const { stripe } = $derived(frame.state);
const { parityCount } = $derived(stripe);
const shards = $derived(
  (parityCount < 2 ? XOR_SHARDS : SUM_SHARDS).slice(0, DATA.length + parityCount),
);

const compare = (coded: number, copied: number) => [
  { name: 'With parity', value: coded, isCurrent: true },
  { name: 'With full copies', value: copied },
];

describePicture(() => ({
  Disks: [
    ['Disk', 'Value'],
    ...shards.map((value, disk) => [
      DISK_NAMES[disk]!,
      listMissing(stripe).includes(disk) ? 'lost' : `${value}`,
    ]),
  ],
}));
</script>

<Stage height={384}>
  {#snippet picture()}
    <g>
      <TwoLayouts>
        {#snippet children(layout)}
          <Sketch shapes={layOutParity(frame.state, layout)} {layout} />
        {/snippet}
      </TwoLayouts>
    </g>
  {/snippet}
  {#snippet overlay()}
    <SketchButtons listTargets={(layout) => listTargets(frame.state, layout)} />
  {/snippet}
  {#snippet panel()}
    <Moves
      columns={2}
      actions={[
        [{ type: 'encode', parityCount: 1 }, '1 parity'],
        [{ type: 'encode', parityCount: 2 }, '2 parities'],
      ]}
    />
    <PictureHint>Press a disk to make it fail.</PictureHint>
    <CompareBars
      title="Space to survive {parityCount < 2 ? 'one failure' : 'two failures'}"
      bars={compare(shards.length / DATA.length, parityCount + 1)}
      format={(factor) => `${factor} ×`}
      isPending={parityCount === 0}
    />
    <CompareBars
      title="Shards read to rebuild one"
      bars={compare(DATA.length, 1)}
      format={String}
      isPending={stripe.progress === 0 && !frame.state.earlier}
    />
  {/snippet}
  {#snippet legend()}
    <Legend>
      <SketchKey paint="data" meaning="data" />
      <SketchKey paint="plain" meaning="parity" />
      <SketchKey paint="bad" meaning="lost" />
      <SketchKey paint="done" meaning="rebuilt" />
    </Legend>
  {/snippet}
</Stage>
