<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import { drawWal } from './draw.ts';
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

<SketchStage
  draw={(canvas) => drawWal(canvas, frame.state)}
  height={384}
  narrowHeight={config.isIdle ? 384 : 464}
  keys={[
    { paint: config.isIdle ? 'plain' : 'data', meaning: 'WAL file' },
    config.isIdle && { paint: 'dark', meaning: 'one small write' },
    { paint: 'soft', meaning: 'removed' },
    { paint: 'active', meaning: 'slot' },
  ]}
>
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
</SketchStage>
