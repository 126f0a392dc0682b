<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import { drawWithPreview } from '../../kit/preview.ts';
import RoundMoves from '../../kit/RoundMoves.svelte';
import { listRoundFrames } from '../../kit/rounds.ts';
import { getSum, type WalState } from './database.ts';
import { drawNarrow } from './draw-narrow.ts';
import { drawWide } from './draw-wide.ts';
import type { walEngine } from './engine.ts';
import { formatRecord, hasCommitted, PAGES } from './log.ts';
import { PREVIEW } from './preview.ts';
import { HEIGHT } from './view.ts';

const stage = getStage<typeof walEngine>();
const { frame, frames, previous } = $derived(stage);
const { config, memory, disk, log, forced, visits } = $derived(frame.state);

function listRows(state: WalState) {
  const committed = ['T1', 'T2'].filter((_, i) => hasCommitted(state.log, i + 1));
  return [
    ['Committed', committed.join(', ') || 'none'],
    ['Log on disk', state.forced > 0 ? `up to LSN ${state.forced}` : 'empty'],
    ['LSNs of A, B, C on disk', state.disk.map(({ lsn }) => lsn).join(', ')],
    ['A + B + C', `${getSum(state.memory)}`],
  ] as const;
}

describePicture(() => ({
  Pages: [
    ['Page', 'Current value', 'On disk'],
    ...PAGES.map((name, page) => [name, `${memory[page]!.value}`, `${disk[page]!.value}`]),
  ],
  Log: log.map(
    (record) =>
      `LSN ${record.lsn}, ${formatRecord(record).join(' ')}${record.lsn > forced ? ' (only in memory)' : ''}`,
  ),
  Recovery: visits.map(({ outcome, record }) => `${outcome} LSN ${record.lsn}`),
}));
</script>

<SketchStage
  draw={(canvas) =>
    drawWithPreview(canvas, stage, PREVIEW, ({ index }) =>
      canvas.pick(drawWide, drawNarrow)(canvas, listRoundFrames(frames, index)),
    )}
  height={HEIGHT}
  panelWidth={280}
  isPanelBrief={config.isGame}
  keys={[
    { paint: 'blue', meaning: 'T1' },
    { paint: 'pink', meaning: 'T2' },
    { paint: 'bad', meaning: 'wrong or lost' },
    { outline: 'soft', isDashed: true, meaning: 'record not on disk' },
  ]}
>
  {#snippet panel()}
    <Moves
      columns={2}
      actions={[
        [{ type: 'run' }, 'Run a statement'],
        [{ type: 'crash' }, 'Crash now'],
      ]}
    />
    <Moves
      actions={PAGES.map((name, page) => [{ type: 'flush', page }, `Flush ${name}`] as const)}
    />
    <RoundMoves />
    {#if !config.isGame}
      <ConfigMenus
        menus={{
          logsFirst: [
            'A flush',
            [
              [true, 'writes the log first'],
              [false, 'ignores the log'],
            ],
          ],
          hasCheckpoint: [
            'Checkpoint',
            [
              [true, 'after T1'],
              [false, 'never'],
            ],
          ],
        }}
      />
      <StateTable rows={listRows(frame.state)} previous={listRows(previous.state)} />
    {/if}
  {/snippet}
</SketchStage>
