<script lang="ts">
import { formatInteger } from '#core/format.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import Switch from '#drawing/Switch.svelte';
import type { StageProps } from '#player/stage.ts';
import { HALVES, PROTECTIONS, type RedoSettings, sumAccounts } from '../engine/redo.ts';
import {
  getServer,
  HALF_NAMES,
  isCommitLost,
  PROTECTION_NAMES,
  type tornPageEngine,
} from '../engine/torn-page.ts';
import ControlRow from './ControlRow.svelte';
import PagesLegend from './PagesLegend.svelte';
import SplitPage from './SplitPage.svelte';

const { frame, controller }: StageProps<typeof tornPageEngine> = $props();
const { settings } = $derived(frame.state);
const server = $derived(getServer(frame.state));
const { phase, memory, disk, committed, log, replays } = $derived(server);

const SHELF = { height: 112, diskTop: 122, pageTop: 30 };
const PAGE_X = '21%';
const RECORD_X = ['59%', '88%'];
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
</script>

<Stage height={SHELF.diskTop + SHELF.height + 18} panelWidth={350} isPanelBrief>
  {#snippet picture()}
    {@const y = SHELF.diskTop + SHELF.pageTop}
    <rect
      class="well"
      data-shared-id="memory shelf"
      y={isCut ? SHELF.height - 5 : 0}
      width="100%"
      height={isCut ? 5 : SHELF.height}
      rx="5"
    />
    <rect class="well" y={SHELF.diskTop} width="100%" height={SHELF.height + 18} rx="5" />
    <text class="heading" x="12" y={SHELF.diskTop + 20}>On the disk</text>
    <line class="wire" x1="41%" x2="41%" y1={SHELF.diskTop + 30} y2={y + 92} />
    <text class="soft" x="41%" dx="12" y={SHELF.diskTop + 20}>log since checkpoint</text>
    <text class="heading middle" x="70%" y="52">
      committed: {formatInteger(sumAccounts(committed))} ¢
    </text>
    {#if !isCut}
      <text class="heading" data-shared-id="memory label" x="12" y="20">In memory</text>
      <SplitPage
        place="memory"
        page={memory}
        {newestLsn}
        x={PAGE_X}
        y={SHELF.pageTop}
        from={replays.length > 0 ? 'log' : 'disk'}
      />
    {/if}
    <SplitPage place="disk" page={disk} {newestLsn} x={PAGE_X} {y} from="memory" />
    {#if disk.head.lsn !== disk.rows.lsn}
      <text class="heading middle bad" data-shared-id="torn" x={PAGE_X} y={y + 93}>torn</text>
    {/if}
    {#each log as { lsn, balance, image }, i (lsn)}
      {#if image}
        <SplitPage place="log" page={image} {newestLsn} x={RECORD_X[i]!} {y} from="memory" />
      {:else}
        <SharedElement name="log rows {lsn}" from="memory rows {lsn}" x={RECORD_X[i]!} y={y + 38}>
          <rect class="record" x="-1.9em" y="-24" width="3.8em" height="48" rx="3" />
          <text class="heading middle" y="-5">no. {lsn}</text>
          <text class="middle" y="16">to {balance}</text>
        </SharedElement>
      {/if}
      {#if replays[i]}
        <text class="heading middle" data-shared-id="{replays[i]} {i}" x={RECORD_X[i]} y={y + 93}>
          {replays[i]}
        </text>
      {/if}
    {/each}
    {#if phase === 'recovered' || phase === 'failed'}
      <text class="strong middle {isRight ? 'good' : 'bad'}" data-shared-id="result" x="70%" y="82">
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
        label="Arrives"
        options={HALVES.map((id) => [id, HALF_NAMES[id]] as const)}
        value={settings.newHalf}
        onchange={(newHalf) => change({ newHalf })}
      />
    </ControlRow>
  {/snippet}
  {#snippet legend()}<PagesLegend />{/snippet}
</Stage>

<style>
.heading {
  font-weight: 700;
}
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
