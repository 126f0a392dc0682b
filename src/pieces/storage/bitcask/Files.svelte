<script lang="ts">
import { formatCount, formatInteger } from '#core/format.ts';
import DataCell from '#drawing/DataCell.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import {
  type BitcaskState,
  countLoadBytes,
  hasHintFile,
  isHintMissing,
  MAX_FILES,
} from './engine.ts';
import { FILE_HEIGHT, getFileTop, getFileWidth, getRecordBox, HINT, RECORDS } from './layout.ts';
import { type DataFile, getActiveFile, isLive } from './store.ts';

/** The data files, one to a row, each with its hint file. */
interface Props {
  state: BitcaskState;
  previous: BitcaskState;
}
const { state: current, previous }: Props = $props();
const { store, unloaded } = $derived(current);
/** File that the restart has loaded in this step. */
const loaded = $derived(unloaded.length < previous.unloaded.length ? previous.unloaded[0] : null);

const isMerged = $derived(store.files[0]?.id !== previous.store.files[0]?.id);

function getTone(file: DataFile, position: number) {
  const before = previous.store.files.find(({ id }) => id === file.id);
  if (position >= (before?.records.length ?? 0)) return 'active';
  if (unloaded.includes(file)) return 'empty';
  if (file.records[position]!.value === null) return 'lost';
  return isLive(store, file, position) ? 'data' : 'plain';
}

function describeSpace(row: number): string {
  if (row === store.files.length && !store.hasActiveFile) return 'next write starts a file';
  return isMerged && row < previous.store.files.length ? 'freed by the merge' : 'free disk space';
}

function describeFile(file: DataFile): string {
  if (unloaded.includes(file)) return 'unread';
  return file === getActiveFile(store) ? 'active' : 'closed';
}

describePicture((mark) => ({
  'Files on disk': [
    ['File', 'State', 'Records', 'Hint file'],
    ...store.files.map((file) => [
      file.id,
      describeFile(file),
      file.records
        .map(({ key, value }, i) =>
          value === null ? `tombstone of ${key}` : mark(`${key} = ${value}`, getTone(file, i)),
        )
        .join(', '),
      hasHintFile(current, file) ? 'yes' : 'no',
    ]),
  ],
}));
</script>

{#each { length: MAX_FILES }, row (row)}
  {const file = $derived(store.files[row])}
  {const y = $derived(getFileTop(row))}
  {const isRead = $derived(file !== undefined && file === loaded)}
  {const hasHint = $derived(file !== undefined && hasHintFile(current, file))}
  <rect
    class={[file ? 'well' : 'unused', { read: isRead && !hasHint }]}
    x={toPercent(RECORDS.left)}
    {y}
    width={toPercent(file ? getFileWidth(file, file === getActiveFile(store)) : RECORDS.width)}
    height={FILE_HEIGHT}
    rx="5"
  />
  {#if file}
    {const x = $derived(toPercent(HINT.left + HINT.width / 2))}
    <text class="lane" y={y + 24}>File {file.id}</text>
    <text data-shared-id="status of file {file.id}" class="small" y={y + 42}>
      {describeFile(file)}
    </text>
    {#each file.records as { key, value }, position (position)}
      {const tone = $derived(getTone(file, position))}
      <DataCell
        name={value === null ? `tombstone ${file.id} ${position}` : `value ${value}`}
        {...getRecordBox(file, row, position)}
        {tone}
        heading="#{position + 1}"
        text={value === null ? `✕${key}` : `${key}=${value}`}
      />
    {/each}
    <rect
      class={[hasHint ? 'hint' : 'unused', { read: isRead && hasHint }]}
      x={toPercent(HINT.left)}
      {y}
      width={toPercent(HINT.width)}
      height={FILE_HEIGHT}
      rx="5"
    />
    {#if hasHint}
      <text class="keys" {x} y={y + 24}>
        {formatCount(file.records.length, 'key')}
      </text>
      <text class="small" {x} y={y + 42} text-anchor="middle">
        {formatInteger(countLoadBytes(current, file))} bytes
      </text>
    {:else if isHintMissing(current, file)}
      <text class="small" {x} y={y + 32} text-anchor="middle">missing</text>
    {:else}
      <g data-shared-id="hints of file {file.id}">
        <text class="small" {x} y={y + 24} text-anchor="middle">not</text>
        <text class="small" {x} y={y + 40} text-anchor="middle">complete</text>
      </g>
    {/if}
  {:else}
    <text
      class="small"
      x={toPercent(RECORDS.left + RECORDS.width / 2)}
      y={y + 32}
      text-anchor="middle"
    >
      {describeSpace(row)}
    </text>
  {/if}
{/each}

<style>
.unused {
  fill: none;
  stroke: var(--edge);
  stroke-dasharray: 3 3;
}
.hint {
  fill: var(--well);
}
.read {
  stroke: var(--accent);
  stroke-width: 3;
}
.keys {
  font-size: var(--stage-small);
  font-weight: 700;
  text-anchor: middle;
}
</style>
