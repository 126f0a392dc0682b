<script lang="ts">
import CompareBars from '#drawing/CompareBars.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Moves from '#player/controls/Moves.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import { drawWithPreview } from '../../kit/preview.ts';
import { drawView } from './draw.ts';
import { type blocksEngine, type Counts, findWrongTotal, getPackage } from './engine.ts';
import { PREVIEW } from './preview.ts';

/** The path of an inserted block into the source, and through the view into the target. */
const stage = getStage<typeof blocksEngine>();
const { state } = $derived(stage.frame);
const rows = $derived(state.source.flat());
const totals = $derived(state.totals.flatMap(({ counts }) => counts));
const spell = (counts: Counts): string => counts.map((row) => row.join(' ')).join(', ') || 'empty';

describePicture(() => ({
  'Source table': rows.map((id) => `${id} ${getPackage(id)}`).join(', ') || 'empty',
  'Target table': spell(totals),
  Dashboard: state.dashboard && spell(state.dashboard),
}));
</script>

<SketchStage
  draw={(canvas) => drawWithPreview(canvas, stage, PREVIEW, ({ state }) => drawView(canvas, state))}
  height={396}
  narrowHeight={532}
  keys={[
    { paint: 'active', meaning: 'this insert' },
    { paint: 'soft', meaning: 'stored earlier' },
    { paint: 'failed', meaning: 'wrong total' },
  ]}
>
  {#snippet panel()}
    <Moves
      columns={2}
      actions={[
        [{ type: 'insert' }, 'Insert a block'],
        [{ type: 'delete', id: rows.at(-2) ?? rows[0] ?? 1 }, 'Delete a row'],
      ]}
    />
    <CompareBars
      title="Rows that a dashboard must read"
      format={String}
      max={9}
      isPending={!state.dashboard}
      bars={[
        { name: 'From downloads', value: rows.length },
        { name: 'From totals', value: totals.length, isCurrent: true },
      ]}
    />
    <div style:visibility={findWrongTotal(state) ? undefined : 'hidden'}>
      <Moves columns={1} actions={[[{ type: 'backfill' }, 'Empty totals and backfill']]} />
    </div>
  {/snippet}
</SketchStage>
