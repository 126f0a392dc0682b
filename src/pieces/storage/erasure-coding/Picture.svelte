<script lang="ts">
import CompareBars from '#drawing/CompareBars.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Moves from '#player/controls/Moves.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import PictureHint from '../../kit/PictureHint.svelte';
import { drawParity } from './draw.ts';
import { listMissing, type parityEngine } from './engine.ts';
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

<SketchStage
  draw={(canvas) => drawParity(canvas, frame.state)}
  height={384}
  keys={[
    { paint: 'data', meaning: 'data' },
    { paint: 'plain', meaning: 'parity' },
    { paint: 'bad', meaning: 'lost' },
    { paint: 'done', meaning: 'rebuilt' },
  ]}
>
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
</SketchStage>
