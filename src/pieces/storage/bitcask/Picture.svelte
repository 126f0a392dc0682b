<script lang="ts">
import { formatInteger } from '#core/format.ts';
import StateTable from '#drawing/controls/StateTable.svelte';
import Switch from '#drawing/controls/Switch.svelte';
import DataCell from '#drawing/DataCell.svelte';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import {
  type BitcaskState,
  type bitcaskEngine,
  countDeadBytes,
  countFileBytes,
  KEYS,
} from './engine.ts';
import Files from './Files.svelte';
import { getEntryBox, getRecordBox, HINT } from './layout.ts';
import type { Location } from './store.ts';

/** The key directory in memory, above the files on disk. */
const stage = getStage<typeof bitcaskEngine>();
const { frame, previous } = $derived(stage);
const { store, unloaded } = $derived(frame.state);

/** Key that the reader's buttons use. */
let key = $state(0);

const formatLocation = (location: Location | undefined) =>
  location ? `file ${location.file}, #${location.position + 1}` : 'no entry';

/** Entry and record of the key that this step reads or writes. */
const pointer = $derived.by(() => {
  if (!frame.action || !('key' in frame.action)) return null;
  const location = store.keydir[KEYS[frame.action.key]!];
  if (!location) return null;
  const row = store.files.findIndex(({ id }) => id === location.file);
  return {
    from: getEntryBox(frame.action.key),
    to: getRecordBox(store.files[row]!, row, location.position),
  };
});

function getTone(name: string) {
  const [now, before] = [store.keydir[name], previous.state.store.keydir[name]];
  if (formatLocation(now) === formatLocation(before)) return now ? 'data' : 'empty';
  return frame.action?.type === 'crash' ? 'lost' : 'active';
}

const getRows = ({ store, restartBytes }: BitcaskState) =>
  [
    ['Bytes in data files', formatInteger(countFileBytes(store))],
    ['Bytes a merge would free', formatInteger(countDeadBytes(store))],
    ['Bytes read by the restart', formatInteger(restartBytes)],
  ] as const;
</script>

<Stage height={306}>
  {#snippet picture()}
    <text class="lane" y="16">
      Key directory <tspan class="small" font-weight="400">in memory</tspan>
    </text>
    <g class="entries">
      {#each KEYS as name, i (name)}
        {const tone = $derived(getTone(name))}
        <DataCell
          title="Key directory, key {name}"
          name="entry {name}"
          {...getEntryBox(i)}
          {tone}
          heading="key {name}"
          text={tone === 'lost' ? 'lost' : formatLocation(store.keydir[name])}
        />
      {/each}
    </g>
    {#if unloaded.length > 0}
      <text class="lane wrong" x="50%" y="96" text-anchor="middle">
        No requests until all files are loaded
      </text>
    {/if}
    <text class="lane" y="119">
      Disk <tspan class="small" font-weight="400">1,015 bytes per record with a value</tspan>
    </text>
    <text class="lane" x={toPercent(HINT.left + HINT.width / 2)} y="119" text-anchor="middle">
      Hint files
    </text>

    <Files state={frame.state} previous={previous.state} />
    {#if pointer}
      {const { from, to } = $derived(pointer)}
      {const [start, end] = $derived([
        toPercent(from.left + from.width / 2),
        toPercent(to.left + to.width / 2),
      ])}
      {const [lane, above] = $derived([toPercent(HINT.left - 0.006), to.y - 9])}
      <g class="pointer">
        <line x1={start} x2={start} y1={from.y + from.height} y2="92" />
        <line x1={start} x2={lane} y1="92" y2="92" />
        <line x1={lane} x2={lane} y1="92" y2={above} />
        <line x1={lane} x2={end} y1={above} y2={above} />
        <svg x={end} y={above} overflow="visible"><path d="M0 0v8m-5-5 5 5 5-5" /></svg>
        <rect
          x={toPercent(to.left)}
          y={to.y}
          width={toPercent(to.width)}
          height={to.height}
          rx="4"
        />
      </g>
    {/if}
  {/snippet}
  {#snippet panel()}
    <div class="by-hand">
      <Switch
        label="Key"
        options={KEYS.map((name, i) => [i, name] as const)}
        value={key}
        onchange={(chosen) => (key = chosen)}
      />
    </div>
    <Moves
      actions={[
        [{ type: 'put', key }, `Write ${KEYS[key]}`],
        [{ type: 'get', key }, `Read ${KEYS[key]}`],
        [{ type: 'delete', key }, `Delete ${KEYS[key]}`],
        [{ type: 'merge' }, 'Merge files'],
        [{ type: 'crash' }, 'Crash'],
        [{ type: 'load' }, 'Load a file'],
      ]}
    />
    <StateTable rows={getRows(frame.state)} previous={getRows(previous.state)} />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['calm', 'in use'],
        ['card', 'dead'],
        ['danger', 'tombstone', '[data-shared-id^=tombstone]'],
        ['active', 'changed'],
      ]}
    >
      <LegendItem meaning="access"><line class="pointer" x1="-9" x2="9" /></LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
div {
  margin: -3px 0 4px;
}

.pointer {
  fill: none;
  stroke: var(--accent);
  stroke-linecap: round;
  stroke-width: 3;
}
@container (max-width: 559px) {
  .entries {
    --stage-label: 13px;
  }
}
</style>
