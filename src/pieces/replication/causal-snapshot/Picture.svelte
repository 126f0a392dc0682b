<script lang="ts">
import type { EngineAction } from '#core/engine.ts';
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Moves from '#player/controls/Moves.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import PictureHint from '../../kit/PictureHint.svelte';
import { drawWithPreview } from '../../kit/preview.ts';
import { drawButtons, drawCuts, drawSliders } from './draw.ts';
import { cutEngine, evaluateRead, formatProgress, listProgress, SHARDS } from './engine.ts';
import { PREVIEW } from './preview.ts';

const stage = getStage<typeof cutEngine>();
const current = $derived(stage.frame.state);
let draft = $state<EngineAction<typeof cutEngine> | null>(null);
const shown = $derived(draft ? cutEngine.step(current, draft).state : current);
const progress = $derived(listProgress(current.events));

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

<SketchStage
  draw={(canvas) => [
    drawWithPreview(canvas, stage, PREVIEW, (frame) =>
      drawCuts(canvas, frame === stage.frame ? shown : frame.state),
    ),
    drawButtons(canvas, current),
    drawSliders(canvas, current),
  ]}
  bind:draft
  height={384}
  narrowHeight={430}
  keys={[
    { paint: 'data', meaning: 'old version' },
    { paint: 'a', meaning: 'T1' },
    { paint: 'b', meaning: 'T2' },
    { paint: 'active', meaning: 'read asked' },
    { paint: 'done', meaning: 'consistent' },
    { paint: 'failed', meaning: 'inconsistent' },
  ]}
>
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
</SketchStage>
