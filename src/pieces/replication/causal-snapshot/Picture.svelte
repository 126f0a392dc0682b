<script lang="ts">
import type { EngineAction } from '#core/engine.ts';
import StateTable from '#drawing/controls/StateTable.svelte';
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
import SketchHandles from '../../kit/SketchHandles.svelte';
import { layOutWithPreview } from '../../kit/sketch-preview.ts';
import { cutEngine, evaluateRead, formatProgress, listProgress, SHARDS } from './engine.ts';
import { layOutCuts, listHandles, listTargets } from './layout.ts';
import { PREVIEW } from './preview.ts';

const stage = getStage<typeof cutEngine>();
const current = $derived(stage.frame.state);
let draft = $state<EngineAction<typeof cutEngine> | null>(null);
const shown = $derived(draft ? cutEngine.step(current, draft).state : current);
const progress = $derived(listProgress(current.events));
const toAction = (_: number, change: number) =>
  ({ type: 'move', time: current.reads.at(-1)!.time + change }) as const;

describePicture(() => ({
  Versions: SHARDS.map(
    ({ item, versions }, shard) =>
      `${item}: ${current.events.includes(shard) ? versions.join(', then ') : versions[0]}`,
  ),
  Reads: current.reads.map((read) => {
    const { sum, order, faults } = evaluateRead(current, read);
    return `${read.mode}: ${sum}, order ${order}. ${faults.join(' ')}`;
  }),
}));
</script>

<Stage height={384} narrowHeight={430}>
  {#snippet picture()}
    <TwoLayouts>
      {#snippet children(layout)}
        <Sketch
          shapes={layOutWithPreview(stage, PREVIEW, layout, (frame) =>
            layOutCuts(frame === stage.frame ? shown : frame.state, layout),
          )}
          {layout}
        />
      {/snippet}
    </TwoLayouts>
  {/snippet}
  {#snippet overlay()}
    <SketchButtons listTargets={(layout) => listTargets(current, layout)} />
    <SketchHandles listHandles={(layout) => listHandles(current, layout)} {toAction} bind:draft />
  {/snippet}
  {#snippet panel()}
    <Moves
      columns={2}
      actions={[
        [{ type: 'read', mode: 'latest' }, 'Read latest'],
        [{ type: 'read', mode: 'snapshot' }, 'Read snapshot'],
      ]}
    />
    <StateTable
      columns={['complete up to']}
      rows={[
        ...SHARDS.map(
          ({ name }, shard) => [`Shard ${name}`, formatProgress(progress[shard]!)] as const,
        ),
        ['Snapshot: minimum', formatProgress(Math.min(...progress))],
      ]}
    />
    <PictureHint>
      Press a dashed write to deliver it. Drag the tag with arrows to move the last read.
    </PictureHint>
  {/snippet}
  {#snippet legend()}
    <Legend>
      <SketchKey paint="data" meaning="old version" />
      <SketchKey paint="a" meaning="T1" />
      <SketchKey paint="b" meaning="T2" />
      <SketchKey paint="active" meaning="read asked" />
      <SketchKey paint="done" meaning="consistent" />
      <SketchKey paint="failed" meaning="inconsistent" />
    </Legend>
  {/snippet}
</Stage>
