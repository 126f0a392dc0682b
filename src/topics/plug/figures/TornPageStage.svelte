<script lang="ts">
import { formatInteger } from '#core/format.ts';
import Switch from '#drawing/controls/Switch.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import { getStage } from '#player/stage-context.ts';
import { HALVES, PROTECTIONS, type RedoSettings, sumAccounts } from '../engine/redo.ts';
import {
  getServer,
  HALF_NAMES,
  isCommitLost,
  PROTECTION_NAMES,
  type tornPageEngine,
} from '../engine/torn-page.ts';
import ControlRow from './ControlRow.svelte';
import SplitPage from './SplitPage.svelte';

const stage = getStage<typeof tornPageEngine>();
const { frame, controller } = $derived(stage);
const { settings } = $derived(frame.state);
const server = $derived(getServer(frame.state));
const { phase, memory, disk, committed, log, replays } = $derived(server);

const SHELF = { height: 112, diskTop: 122, pageTop: 30 };
const PAGE = { x: '22.5%', width: 0.41 };
/** The records share the width of the WAL. */
const recordWidth = $derived(0.52 / Math.max(1, log.length) - 0.01);
const getRecordX = (i: number) => toPercent(0.47 + recordWidth / 2 + i * (recordWidth + 0.01));
const newestLsn = $derived(committed.head.lsn);
const isCut = $derived(phase === 'cut');
const result = $derived(
  phase === 'failed' ? 'invalid page' : `found: ${formatInteger(sumAccounts(memory))} ¢`,
);
const isRight = $derived(phase === 'recovered' && !isCommitLost(server));

function change(changes: Partial<RedoSettings>): void {
  const next = { ...settings, ...changes };
  if (next.protection !== settings.protection || next.newHalf !== settings.newHalf)
    controller?.act({ type: 'settings', ...next });
}

const describePage = ({ head, rows }: typeof disk): string =>
  `header with LSN ${head.lsn}, rows of LSN ${rows.lsn}${head.lsn === rows.lsn ? '' : ': a torn page'}`;
describePicture(() => ({
  Committed: `${formatInteger(sumAccounts(committed))} ¢`,
  'Page in memory': isCut ? 'lost in the crash' : memory && describePage(memory),
  'Page on disk': describePage(disk),
  'Result of the recovery': (phase === 'recovered' || phase === 'failed') && result,
  'WAL on disk': log.map(({ lsn, balance, image }, i) =>
    [`record ${lsn}: ${image ? 'full-page image' : `set to ${balance} ¢`}`, replays[i]]
      .filter(Boolean)
      .join(', '),
  ),
}));
</script>

<Stage height={SHELF.diskTop + SHELF.height + 18} panelWidth={350} isPanelBrief>
  {#snippet picture()}
    {const y = $derived(SHELF.diskTop + SHELF.pageTop)}
    <rect class="well" width="100%" height={SHELF.height} rx="5" />
    <text class="bold" x="12" y="20">Page in memory</text>
    <rect class="well" y={SHELF.diskTop} width="100%" height={SHELF.height + 18} rx="5" />
    <text class="bold" x="12" y={SHELF.diskTop + 20}>Page on disk</text>
    <line class="wire" x1="45%" x2="45%" y1={SHELF.diskTop + 8} y2={y + 92} />
    <text class="bold" x="45%" dx="8" y={SHELF.diskTop + 20}>WAL on disk</text>
    <text class="bold middle" x="72.5%" y="52">
      committed: {formatInteger(sumAccounts(committed))} ¢
    </text>
    {#if isCut}
      <text class="bold middle bad" x={PAGE.x} y="70">lost in the crash</text>
    {:else}
      <SplitPage
        place="memory"
        page={memory}
        {newestLsn}
        {...PAGE}
        y={SHELF.pageTop}
        from={replays.length > 0 ? 'log' : 'disk'}
      />
    {/if}
    <SplitPage place="disk" page={disk} {newestLsn} {...PAGE} {y} from="memory" />
    {#if disk.head.lsn !== disk.rows.lsn}
      <text class="bold middle bad" data-shared-id="torn" x={PAGE.x} y={y + 93}>torn page</text>
    {/if}
    {#if log.length === 0}
      <text class="soft middle" x="72.5%" y={y + 42}>no new records</text>
    {/if}
    {#each log as { lsn, balance, image }, i (lsn)}
      {#if image}
        <SplitPage
          place="log"
          page={image}
          {newestLsn}
          x={getRecordX(i)}
          width={recordWidth}
          {y}
          from="memory"
        />
      {:else}
        <SharedElement name="log rows {lsn}" from="memory rows {lsn}" x={getRecordX(i)} y={y + 38}>
          <rect
            class="record"
            x={toPercent(-recordWidth / 2)}
            y="-38"
            width={toPercent(recordWidth)}
            height="74"
            rx="3"
          />
          <text class="bold middle" y="-5">record {lsn}</text>
          <text class="middle" y="16">set to {balance} ¢</text>
        </SharedElement>
      {/if}
      {#if replays[i]}
        <text class="bold middle" data-shared-id="{replays[i]} {i}" x={getRecordX(i)} y={y + 93}>
          {replays[i]}
        </text>
      {/if}
    {/each}
    {#if phase === 'recovered' || phase === 'failed'}
      <text
        class="strong middle {isRight ? 'good' : 'bad'}"
        data-shared-id="result"
        x="72.5%"
        y="82"
      >
        {result}
      </text>
    {/if}
  {/snippet}
  {#snippet panel()}
    <ControlRow>
      <Switch
        label="Protection"
        options={PROTECTIONS.map((id) => [id, PROTECTION_NAMES[id]] as const)}
        value={settings.protection}
        onchange={(protection) => change({ protection })}
      />
      <Switch
        label="Written before the crash"
        options={HALVES.map((id) => [id, HALF_NAMES[id]] as const)}
        value={settings.newHalf}
        onchange={(newHalf) => change({ newHalf })}
      />
    </ControlRow>
  {/snippet}
  {#snippet legend()}<Legend
      colours={[
        ['calm', 'before the update'],
        ['active', 'after the update'],
      ]}
    />{/snippet}
</Stage>

<style>
.middle {
  text-anchor: middle;
}
.good {
  fill: var(--fresh-ink);
}
.bad {
  fill: var(--danger-ink);
}
.record {
  fill: var(--active-wash);
  stroke: var(--active-line);
}
</style>
