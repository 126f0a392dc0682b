<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import Stage from '#drawing/Stage.svelte';
import Sketch from '#drawing/sketch/Sketch.svelte';
import SketchKey from '#drawing/sketch/SketchKey.svelte';
import TwoLayouts from '#drawing/TwoLayouts.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import {
  DISK_FILES,
  FILE_MB,
  getConsumerName,
  getLagMb,
  getWalStatus,
  TIMEOUT_MINUTES,
  type WalState,
  type walEngine,
} from './engine.ts';
import { layOutWal } from './layout.ts';

/** The files of the write-ahead log, the slot that retains them, and their number over time. */
const stage = getStage<typeof walEngine>();
const { frame } = $derived(stage);
const { config, disk, isConsuming, lags } = $derived(frame.state);
const consumer = $derived(getConsumerName(frame.state));

const listRows = (wal: WalState): [string, string][] => [
  ['active', `${wal.isConsuming}`],
  ['restart_lsn', wal.disk.slot === null ? 'none' : `in file ${wal.disk.slot}`],
  ['wal_status', getWalStatus(wal)],
  wal.config.isIdle
    ? ['Lag', `${getLagMb(wal)} MB`]
    : ['WAL on disk', `${wal.disk.counts.at(-1)! * FILE_MB} MB`],
];

describePicture(() => ({
  'Files on the disk': `${disk.oldest} to ${disk.newest}; the disk holds ${DISK_FILES}`,
  'Number of files over time': !config.isIdle && disk.counts.join(', '),
  'Lag after each timeout': lags
    .map(({ files, status }) => `${files * FILE_MB} MB, ${status}`)
    .join('; '),
  PostgreSQL: disk.hasCrashed ? 'stopped' : 'running',
}));
</script>

<Stage height={384} narrowHeight={config.isIdle ? 384 : 464}>
  {#snippet picture()}
    <TwoLayouts>
      {#snippet children(layout)}
        <Sketch shapes={layOutWal(frame.state, layout)} {layout} />
      {/snippet}
    </TwoLayouts>
  {/snippet}
  {#snippet panel()}
    <Moves
      columns={2}
      actions={[
        config.isIdle
          ? [{ type: 'timeout' }, `Wait ${TIMEOUT_MINUTES} minutes`]
          : [{ type: 'write', files: 1 }, 'Write 16 MB'],
        isConsuming
          ? [{ type: 'stop' }, `Stop ${consumer}`]
          : [{ type: 'start' }, `Start ${consumer}`],
      ]}
    />
    {#if !config.isIdle}<ConfigMenus
        menus={{
          hasCap: [
            'WAL cap',
            [
              [false, 'none'],
              [true, '96 MB'],
            ],
          ],
        }}
      />{/if}
    <StateTable rows={listRows(frame.state)} previous={listRows(stage.previous.state)} />
  {/snippet}
  {#snippet legend()}
    <Legend>
      {#if config.isIdle}
        <SketchKey paint="plain" meaning="WAL file" />
        <SketchKey paint="dark" meaning="one small write" />
      {:else}
        <SketchKey paint="data" meaning="WAL file" />
      {/if}
      <SketchKey paint="soft" meaning="removed" />
      <SketchKey paint="active" meaning="slot" />
    </Legend>
  {/snippet}
</Stage>
