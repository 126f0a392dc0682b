<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import LegendItem from '#drawing/LegendItem.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import PictureHint from '../../kit/PictureHint.svelte';
import { describeChannel, drawBanks, FLAG } from './draw.ts';
import { formatSum, nameMethod } from './draw-cut.ts';
import type { State, snapshotEngine } from './engine.ts';
import { A, B, BANKS, isComplete, NAMES, nameChannel, nameItem, sumSnapshot } from './model.ts';

/** Two banks and their channels, above the timelines of this snapshot and the one before. */
const stage = getStage<typeof snapshotEngine>();
const { frame, previous } = $derived(stage);
const { config, run, earlier } = $derived(frame.state);

const listRows = ({ run }: State): readonly (readonly [string, string])[] => [
  [
    'Recorded balances',
    run.records.map((record) => (record ? `$${record.balance}` : '?')).join(' + '),
  ],
  ['Recorded in flight', `$${run.noted[A]! + run.noted[B]!}`],
  ['Snapshot total', isComplete(run) ? `$${sumSnapshot(run)}` : '?'],
];

describePicture(() => ({
  Banks: BANKS.map((bank) => `${NAMES[bank]} has $${run.balances[bank]}`),
  Channels: [
    ['Channel', 'In flight', 'Snapshot'],
    ...BANKS.map((bank) => [
      nameChannel(bank),
      run.channels[bank]!.map((item) => nameItem(bank, item)).join(', then ') || 'nothing',
      describeChannel(run, bank),
    ]),
  ],
  'Earlier snapshot': earlier && `${nameMethod(earlier)}: ${formatSum(earlier)}`,
}));
</script>

<SketchStage
  draw={(canvas) => drawBanks(canvas, frame.state)}
  height={400}
  narrowHeight={460}
  isPanelBrief={config.isGame}
  keys={[
    { paint: 'done', meaning: 'recorded' },
    { paint: 'accent', outline: 'sheet', meaning: 'before the cut' },
    { paint: 'data', meaning: 'money' },
  ]}
>
  {#snippet panel()}
    <Moves
      columns={config.isGame ? 3 : 2}
      actions={[
        [{ type: 'send', bank: A }],
        [{ type: 'send', bank: B }],
        [{ type: 'record', bank: A }, run.hasMarkers ? 'Start snapshot' : 'A records'],
        ...(run.hasMarkers ? [] : [[{ type: 'record', bank: B }, 'B records'] as const]),
      ]}
    />
    <PictureHint>Press a coin or marker to deliver it.</PictureHint>
    {#if !config.isGame}
      <ConfigMenus
        menus={{
          method: [
            'Markers',
            [
              ['both', 'first off, then on'],
              ['plain', 'off'],
              ['markers', 'on'],
            ],
          ],
          isFifo: [
            'Channels',
            [
              [true, 'in order (FIFO)'],
              [false, 'in any order'],
            ],
          ],
        }}
        startNewRun={['method']}
      />
      <StateTable
        isOnSlide={false}
        rows={listRows(frame.state)}
        previous={listRows(previous.state)}
      />{/if}
  {/snippet}
  {#snippet moreKeys()}
    <LegendItem meaning="marker" width={36} drawnAs="line[stroke-dasharray]">
      <path d={FLAG} transform="translate(-11) scale(0.5)" style:fill="var(--ink)" />
      <path d="M0 0H18" style:stroke="var(--ink)" stroke-dasharray="3 4" />
    </LegendItem>
  {/snippet}
</SketchStage>
