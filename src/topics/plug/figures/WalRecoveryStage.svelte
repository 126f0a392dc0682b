<script lang="ts">
import Switch from '#drawing/controls/Switch.svelte';
import Toggle from '#drawing/controls/Toggle.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import { provideFacts } from '#drawing/panel-outlet.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import { getStage } from '#player/stage-context.ts';
import {
  countImages,
  countRedoRecords,
  INTERVALS,
  PAGES,
  UPDATES,
  type WalConfig,
  type walEngine,
} from '../engine/wal-recovery.ts';

/** Four pages in memory and on the disk, above the WAL with its redo point. */
const stage = getStage<typeof walEngine>();
const { frame, controller } = $derived(stage);
const wal = $derived(frame.state);

const ZONE = { pitch: 77, height: 72, pageTop: 24, pageHeight: 42 };
const LOG = { top: 154, height: 122, base: 250, image: 50, record: 24 };
const RECORD_WIDTH = 0.97 / UPDATES.length;
const getRecordX = (position: number) => toPercent(0.015 + position * RECORD_WIDTH);
const zones = $derived([
  { id: 'memory', title: 'Pages in memory', lsns: wal.memory },
  { id: 'disk', title: 'Pages on the disk', lsns: wal.disk },
]);
/** LSN of the record that this step has written or replayed. */
const currentLsn = $derived(
  { update: wal.records.length, replay: wal.redoPoint + wal.replays.length }[
    frame.events[0]?.kind as string
  ],
);

function change(changes: Partial<WalConfig>): void {
  controller?.configure?.({ ...wal.config, ...changes });
}

provideFacts(() => [
  { name: 'Full-page images logged', value: `${countImages(wal)}` },
  { name: 'Records after the redo point', value: `${countRedoRecords(wal)}` },
]);

describePicture(() => ({
  'Redo point': `after LSN ${wal.redoPoint}`,
  Pages: [
    ['Page', 'In memory', 'On the disk'],
    ...PAGES.map((page) => [
      page,
      wal.phase === 'crashed'
        ? 'lost'
        : `LSN ${wal.memory[page]}${wal.memory[page] > wal.disk[page] ? ', dirty' : ''}`,
      `LSN ${wal.disk[page]}`,
    ]),
  ],
  WAL: wal.records.map(
    ({ page, hasImage }, i) =>
      `LSN ${i + 1}: page ${page}${hasImage ? ', full-page image' : ''}${wal.replays[i - wal.redoPoint] ? ', replayed' : ''}`,
  ),
}));
</script>

<Stage height={LOG.top + LOG.height} panelWidth={290}>
  {#snippet picture()}
    {#each zones as { id, title, lsns }, row (id)}
      {const y = $derived(row * ZONE.pitch)}
      {const isLost = $derived(id === 'memory' && wal.phase === 'crashed')}
      <rect class="well" {y} width="100%" height={ZONE.height} rx="5" />
      <text class="title" x="1.5%" y={y + 17}>{title}</text>
      {#each PAGES as page, i (`${page} ${isLost || lsns[page]}`)}
        <SharedElement
          name="{id} {page} {isLost ? 'lost' : lsns[page]}"
          x={toPercent(0.015 + i * 0.245)}
          y={y + ZONE.pageTop}
          from={isLost
            ? undefined
            : id === 'disk'
              ? `memory ${page} ${lsns[page]}`
              : `record ${lsns[page]}`}
        >
          <g class={isLost ? 'lost' : lsns[page] > wal.disk[page] ? 'dirty' : 'durable'}>
            <rect width="23.5%" height={ZONE.pageHeight} rx="4" />
            <text class="title middle" x="11.75%" y="17">page {page}</text>
            <text class="middle" x="11.75%" y="35">{isLost ? 'lost' : `LSN ${lsns[page]}`}</text>
          </g>
        </SharedElement>
      {/each}
    {/each}
    <rect class="well" y={LOG.top} width="100%" height={LOG.height} rx="5" />
    <text class="title" x="1.5%" y={LOG.top + 17}>WAL on the disk, by LSN</text>
    {#each UPDATES as _, i (i)}
      {const record = $derived(wal.records[i])}
      {const height = $derived(record?.hasImage ? LOG.image : LOG.record)}
      {const box = $derived({ width: toPercent(RECORD_WIDTH * 0.86), height, rx: 3 })}
      {#if record}
        <SharedElement name="record {i + 1}" x={getRecordX(i + 0.07)} y={LOG.base - height}>
          <g
            class={[
              i < wal.redoPoint
                ? 'obsolete'
                : wal.replays[i - wal.redoPoint]
                  ? 'replayed'
                  : 'durable',
              { current: i + 1 === currentLsn },
            ]}
          >
            <rect {...box} />
            <text class="title middle" x={toPercent(RECORD_WIDTH * 0.43)} y={height - 7}>
              {record.page}
            </text>
          </g>
        </SharedElement>
      {:else}
        <rect class="vacant" x={getRecordX(i + 0.07)} y={LOG.base - height} {...box} />
      {/if}
      <text class="small middle" x={getRecordX(i + 0.5)} y={LOG.base + 18}>{i + 1}</text>
    {/each}
    <SharedElement name="redo point" x={getRecordX(wal.redoPoint)} y={LOG.top + 26}>
      <line class="redo" y2={LOG.base - LOG.top - 22} />
      <text class={['redo', { end: wal.redoPoint > 8 }]} x={wal.redoPoint > 8 ? -5 : 5} y="12">
        redo point
      </text>
    </SharedElement>
  {/snippet}
  {#snippet panel()}
    <table>
      <tbody>
        <tr>
          <th scope="row">Full-page images logged</th><td data-name="images">{countImages(wal)}</td>
        </tr>
        <tr>
          <th scope="row">Records after the redo point</th><td data-name="redo">
            {countRedoRecords(wal)}
          </td>
        </tr>
      </tbody>
    </table>
    {#if controller}
      <div class="by-hand">
        <Switch
          label="Updates between checkpoints"
          options={INTERVALS.map((interval) => [interval, String(interval)] as const)}
          value={wal.config.interval}
          onchange={(interval) => change({ interval })}
        />
        <Toggle
          isOn={wal.config.fullPageWrites}
          ontoggle={() => change({ fullPageWrites: !wal.config.fullPageWrites })}
        >
          full_page_writes
        </Toggle>
      </div>
    {/if}
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['active', 'dirty page'],
        ['calm', 'durable'],
        ['fresh', 'replayed'],
        ['card', 'no longer needed'],
      ]}
    >
      <LegendItem meaning="record with a full-page image" width={14}>
        <rect class="key" x="-5" y="-9" width="10" height="18" rx="2" />
      </LegendItem>
      <LegendItem meaning="small record" width={14}>
        <rect class="key" x="-5" y="-1" width="10" height="8" rx="2" />
      </LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
.title {
  font-size: 14px;
  font-weight: 700;
}
.middle {
  text-anchor: middle;
}
g > rect,
.vacant,
.key {
  fill: var(--face, none);
  stroke: var(--line, var(--edge));
}
g > text {
  fill: var(--text);
}
.dirty {
  --face: var(--active);
  --text: var(--on-active);
}
.durable {
  --face: var(--calm);
  --text: var(--on-calm);
}
.replayed {
  --face: var(--fresh);
  --text: var(--on-fresh);
}
.obsolete {
  --face: var(--card);
  --text: var(--soft);
}
.lost {
  --face: var(--card);
  --line: var(--danger);
  --text: var(--danger-ink);
}
.lost rect,
.vacant {
  stroke-dasharray: 4 3;
}
.current rect {
  stroke: var(--accent);
  stroke-width: 3;
}
line.redo {
  stroke: var(--accent);
  stroke-width: 2.5;
}
text.redo {
  fill: var(--accent);
  font-size: 13px;
  font-weight: 700;
}
.end {
  text-anchor: end;
}
td {
  border: 0;
  font-size: 17px;
  font-weight: 700;
  text-align: end;
}
.by-hand {
  display: grid;
  gap: 6px;
  margin-top: 4px;
}
@container (width < 560px) {
  :global(.teaching) :is(th, td) {
    padding-block: 0;
    line-height: 1.15;
  }
  :global(.teaching) .by-hand {
    gap: 0;
  }
}
</style>
