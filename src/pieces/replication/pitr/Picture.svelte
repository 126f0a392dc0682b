<script lang="ts">
import Slider from '#drawing/controls/Slider.svelte';
import Switch from '#drawing/controls/Switch.svelte';
import DataArrow from '#drawing/DataArrow.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import LogStrip from '#drawing/LogStrip.svelte';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import {
  DELETE_ID,
  isRecovered,
  type PitrConfig,
  type pitrEngine,
  TRANSACTIONS,
} from './engine.ts';
import Rows from './Rows.svelte';

/** Production at the top, the WAL archive in the middle, and the recovery at the bottom. */
const stage = getStage<typeof pitrEngine>();
const { frame, previous, scenario, controller } = $derived(stage);
const { config, primary, backup, restored, outcome } = $derived(frame.state);

const RIGHT = 0.615;
const PITCH = 1 / TRANSACTIONS.length;
const ACTIONS = [
  [{ type: 'commit' }, 'Commit next'],
  [{ type: 'backup' }, 'Take backup'],
] as const;
const STOPS = [
  [false, 'before target'],
  [true, 'after target'],
] as const;

/** Number of transactions left of the line at which recovery stops. */
const stop = $derived(config.target - (config.isInclusive ? 0 : 1));

/** Result of the recovery, or the reason why it cannot start. */
const [note, noteClass] = $derived.by((): readonly [text: string | null, className: string] => {
  if (!restored) return [scenario.engine.refusalReason(frame.state, { type: 'restore' }), 'small'];
  if (!outcome) return [null, 'small'];
  if (outcome === 'failed') return ['recovery failed: target not found', 'label wrong'];
  if (isRecovered(frame.state)) return ['success: all deleted rows are back', 'label right'];
  return restored.position < DELETE_ID
    ? ['stopped too early: rows are missing', 'label wrong']
    : ['stopped too late: the DELETE was replayed', 'label wrong'];
});

function getTone(id: number) {
  if (id > primary.position) return 'empty';
  if (id === DELETE_ID) return 'lost';
  if (id > previous.state.primary.position) return 'active';
  if (restored && id > backup!.position && id <= restored.position) return 'done';
  return backup && id <= backup.position ? 'data' : 'plain';
}

function getStatus(id: number): string {
  if (backup && id <= backup.position) return 'in backup';
  if (restored && id <= restored.position) return 'replayed';
  return outcome ? 'left out' : '';
}

const records = $derived(
  TRANSACTIONS.map((row, i) => {
    const isLogged = i < primary.position;
    return {
      tone: getTone(i + 1),
      heading: isLogged ? (row ? 'INSERT' : 'DELETE') : '',
      text: isLogged ? `${i + 1}: ${row ?? 'all'}` : i + 1,
      note: getStatus(i + 1),
    } as const;
  }),
);

const configure = (change: Partial<PitrConfig>) =>
  controller?.configure?.({ ...config, ...change });

describePicture(() => ({
  'Recovery target': `stop ${config.isInclusive ? 'after' : 'before'} transaction ${config.target}`,
  Recovery: note,
}));
</script>

<Stage height={308} panelWidth={350} isPanelBrief>
  {#snippet picture()}
    <Rows
      name="Primary"
      left={0.003}
      y={0}
      rows={primary.rows}
      previous={previous.state.primary.rows}
      isServer
    />
    <DataArrow from={0.41} to={0.59} y={53} label="replication" />
    <Rows
      name="Replica"
      left={RIGHT}
      y={0}
      rows={primary.rows}
      previous={previous.state.primary.rows}
      isServer
    />
    {#if primary.position >= DELETE_ID}
      <text class="label wrong" x="100%" y="84" text-anchor="end">also copied the DELETE</text>
    {/if}

    <text class="lane" y="104">WAL archive, by transaction</text>
    <LogStrip
      title="WAL archive, by transaction"
      name="transaction"
      y={136}
      height={48}
      gap={0.012}
      cells={records}
    />
    <rect
      class="outline"
      data-shared-id="target record"
      x={toPercent((config.target - 1) * PITCH + 0.006)}
      y="136"
      width={toPercent(PITCH - 0.012)}
      height="48"
      rx="4"
    />
    <SharedElement
      name="target"
      x={toPercent(Math.min(0.995, Math.max(0.005, stop * PITCH)))}
      y={112}
    >
      <g transform="translate({stop === 0 ? 54 : stop === TRANSACTIONS.length ? -54 : 0} 0)">
        <rect class="target" x="-55" width="110" height="20" rx="3" />
        <text class="label on-target" y="14.5" text-anchor="middle">
          stop {config.isInclusive ? 'after' : 'before'}
          {config.target}
        </text>
      </g>
      <rect class="target" x="-1.5" y="18" width="3" height="58" />
    </SharedElement>

    <Rows
      name="Base backup"
      left={0.003}
      y={216}
      rows={backup?.rows}
      previous={previous.state.backup?.rows}
    />
    <DataArrow from={0.41} to={0.59} y={269} label="restore" />
    <Rows
      name="New server"
      left={RIGHT}
      y={216}
      rows={restored?.rows}
      previous={previous.state.restored?.rows}
      isRecovered={isRecovered(frame.state)}
      isServer
    />
    {#if note}<text class={noteClass} x="100%" y="302" text-anchor="end">{note}</text>{/if}
  {/snippet}
  {#snippet panel()}
    <Moves actions={ACTIONS} columns={2} />
    <div class="by-hand">
      <Slider
        label="Target transaction"
        min={1}
        max={TRANSACTIONS.length}
        value={config.target}
        format={String}
        isStacked
        onchange={(target) => configure({ target: target as PitrConfig['target'] })}
      />
      <Switch
        label="Stop"
        options={STOPS}
        value={config.isInclusive}
        onchange={(isInclusive) => configure({ isInclusive })}
      />
    </div>
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['calm', 'stored'],
        ['card', 'in the archive only'],
        ['active', 'just added'],
        ['fresh', 'recovered'],
        ['danger', 'mistake'],
      ]}
    >
      <LegendItem meaning="recovery target">
        <rect class="outline" x="-7" y="-6" width="14" height="12" rx="2" />
      </LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
div {
  display: grid;
  gap: 4px;
  margin-top: 8px;
}
text.right {
  fill: var(--fresh-ink);
  font-weight: 700;
}
.outline {
  fill: none;
  stroke: var(--accent);
  stroke-width: 3;
}
.target {
  fill: var(--accent);
}
text.on-target {
  fill: var(--on-accent);
}
</style>
