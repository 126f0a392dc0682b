<script lang="ts">
import { formatCount } from '#core/format.ts';
import CompareBars from '#drawing/CompareBars.svelte';
import DataCell from '#drawing/DataCell.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import { TONES } from '#drawing/paints.ts';
import { toPercent } from '#drawing/percent.ts';
import Shelf from '#drawing/Shelf.svelte';
import Stage from '#drawing/Stage.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import { BATCH_ROWS, listNextKeys, MAX_BATCHES, type tabletEngine } from './engine.ts';
import { countByServer, findTablet, SERVERS, type Tablet } from './table.ts';

/** The latest batch, above the tablets in key order and the servers that they are assigned to. */
const stage = getStage<typeof tabletEngine>();
const { frame, previous } = $derived(stage);
const { table, batch, loads, durations, scans } = $derived(frame.state);

const [TOP, HEIGHT] = [76, 232];
const [TABLET_WIDTH, SERVER_LEFT, SERVER_WIDTH] = [0.5, 0.56, 0.436];
const [SERVER_PITCH, SERVER_HEIGHT] = [HEIGHT / SERVERS.length, 74];
const MENUS = {
  buckets: [
    'Key prefix',
    [
      [1, 'none'],
      [2, 'ID mod 2'],
      [3, 'ID mod 3'],
      [6, 'ID mod 6'],
    ],
  ],
} as const;
const ACTIONS = [[{ type: 'read' }, 'Read the six newest rows']] as const;

const pitch = $derived(HEIGHT / table.length);
const isInsert = $derived(frame.action?.type === 'insert');
const accessed = $derived(isInsert ? batch : scans.flat());
const accessTone = $derived(isInsert ? 'active' : 'done');
const isRead = $derived(scans.length > 0);
/** Writes of this step, or else those that the next batch would make. */
const written = $derived(isInsert ? batch : isRead ? [] : listNextKeys(frame.state));
const shownLoads = $derived(isInsert ? loads : countByServer(table, written));
const bars = $derived(
  Array.from({ length: MAX_BATCHES }, (_, i) => ({
    name: `IDs ${i * BATCH_ROWS} to ${(i + 1) * BATCH_ROWS - 1}`,
    value: durations[i] ?? 0,
    isCurrent: i === durations.length - 1,
  })),
);

const countAccessed = ({ keys }: Tablet) => keys.filter((key) => accessed.includes(key)).length;

const countWritten = (index: number) =>
  written.filter((key) => findTablet(table, key) === index).length;

function describeRange(index: number) {
  const [start, end] = [table[index]!.start, table[index + 1]?.start];
  if (!end) return start ? `${start} and above` : 'all keys';
  return start ? `from ${start}` : `below ${end}`;
}

function describeLoad(server: number) {
  if (isRead) {
    const count = countByServer(table, accessed)[server]!;
    return count > 0 ? `reads ${formatCount(count, 'row')}` : '';
  }
  const load = shownLoads[server]!;
  return `${formatCount(load, 'write')} ${isInsert ? 'now' : 'next'}`;
}

const getServerTop = (server: number) => TOP + server * SERVER_PITCH;

function getTone(tablet: Tablet) {
  if (countAccessed(tablet) > 0) return accessTone;
  return previous.state.table.some(({ name }) => name === tablet.name) ? 'data' : 'active';
}

const listBlocks = (server: number) =>
  table
    .filter((tablet) => tablet.server === server)
    .map(
      (tablet) =>
        ({ id: `served ${tablet.name}`, text: tablet.name, tone: getTone(tablet) }) as const,
    );

describePicture(() => ({
  'Keys of the latest batch': batch.join(', '),
  Tablets: [
    ['Tablet', 'Keys', 'Rows', 'Server'],
    ...table.map(({ name, keys, server }, i) => [name, describeRange(i), keys.length, server + 1]),
  ],
  'Load of the servers': SERVERS.map(
    (server) => `server ${server + 1}: ${describeLoad(server) || 'idle'}`,
  ),
}));
</script>

<Stage height={TOP + HEIGHT}>
  {#snippet picture()}
    <text class="lane" y="14">Keys of the latest batch</text>
    {#each { length: BATCH_ROWS }, i (i)}
      <DataCell
        name="batch {i}"
        left={i / BATCH_ROWS + 0.003}
        width={1 / BATCH_ROWS - 0.006}
        y={21}
        height={26}
        tone={batch.length === 0 ? 'empty' : accessed.length > 0 ? accessTone : 'data'}
        text={batch[i] ?? ''}
      />
    {/each}

    <text class="lane" y="68">Tablets, by key</text>
    <text class="lane" x={toPercent(SERVER_LEFT)} y="68">Tablet servers</text>
    {#each table as tablet, i (tablet.name)}
      {const { name, keys, server } = $derived(tablet)}
      {const { fill, ink } = $derived(TONES[getTone(tablet)])}
      {const middle = $derived(TOP + (i + 0.5) * pitch - 1)}
      {const count = $derived(isRead ? countAccessed(tablet) : countWritten(i))}
      {#if count > 0}
        <line
          class={{ next: !isInsert && !isRead }}
          x1={toPercent(TABLET_WIDTH)}
          x2={toPercent(SERVER_LEFT)}
          y1={middle}
          y2={getServerTop(server) + SERVER_HEIGHT / 2}
        />
      {/if}
      <g class="tablet" data-shared-id="tablet {name}">
        <rect
          x="1"
          y={TOP + i * pitch}
          width={toPercent(TABLET_WIDTH)}
          height={pitch - 2}
          rx="4"
          style:fill
        />
        <text x="7" y={middle + 5} style:fill={ink}>
          <tspan font-weight="700">{name}</tspan>
          <tspan dx="4">{describeRange(i)}</tspan>
          <tspan class="is-wide-only">({keys.length} rows)</tspan>
        </text>
        {#if count > 0 && isInsert}
          <text
            x={toPercent(TABLET_WIDTH)}
            dx="-4"
            y={middle + 5}
            text-anchor="end"
            font-weight="700"
            style:fill={ink}
          >
            +{count}
          </text>
        {/if}
      </g>
    {/each}

    {#each SERVERS as server (server)}
      {const y = $derived(getServerTop(server))}
      {const isHot = $derived(table.length > 1 && shownLoads[server] === BATCH_ROWS)}
      <Shelf
        title={null}
        name="Server {server + 1}"
        left={SERVER_LEFT}
        width={SERVER_WIDTH}
        {y}
        height={SERVER_HEIGHT}
        columns={3}
        rows={2}
        blocks={listBlocks(server)}
      />
      <text
        class={['load', { wrong: isHot }]}
        dx="6"
        x={toPercent(SERVER_LEFT)}
        y={y + SERVER_HEIGHT - 7}
      >
        {describeLoad(server)}{#if isHot}<tspan class="is-wide-only">, hotspot</tspan>{/if}
      </text>
    {/each}
  {/snippet}
  {#snippet panel()}
    <Moves actions={ACTIONS} columns={1} />
    <ConfigMenus menus={MENUS} />
    <CompareBars
      title="Time to insert each batch"
      {bars}
      max={BATCH_ROWS}
      format={(ms) => (ms === 0 ? '–' : `${ms} ms`)}
      isCompact
    />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['calm', 'stored'],
        ['active', 'this step'],
        ['fresh', 'read'],
      ]}
    />
  {/snippet}
</Stage>

<style>
.tablet rect {
  stroke: var(--edge);
}
line {
  stroke: var(--ink);
  stroke-width: 3;
}
.next {
  stroke-width: 1.5;
  stroke-dasharray: 3 3;
}
.load {
  font-size: var(--stage-small);
}
@container (max-width: 559px) {
  .tablet text {
    font-size: var(--stage-small);
  }
}
</style>
