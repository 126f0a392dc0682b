<script lang="ts">
import { formatList } from '#core/format.ts';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LogStrip from '#drawing/LogStrip.svelte';
import Machine from '#drawing/Machine.svelte';
import Stage from '#drawing/Stage.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import { formatPosition, isRunning, listLost, type slotEngine, WAL_CAPACITY } from './engine.ts';

/** The WAL with both positions, then the connector, then the Kafka topic. */
const stage = getStage<typeof slotEngine>();
const { frame, previous } = $derived(stage);
const { wal, offset, slot, connector, topic } = $derived(frame.state);
const lost = $derived(listLost(frame.state));

const isStreaming = $derived(topic.length > previous.state.topic.length);

const ACTIONS = [
  [{ type: 'writeCart' }, 'Change cart table'],
  [{ type: 'writeJobs' }, 'Change jobs table'],
  [{ type: 'keepalive' }, 'Keepalive'],
  [{ type: 'stream' }, 'Send to Kafka'],
  [{ type: 'storeOffset' }, 'Store offset'],
  [{ type: 'confirm' }, 'Confirm offset'],
  [{ type: 'crash' }, 'Crash'],
  [{ type: 'recreateSlot' }, 'Recreate slot'],
  [{ type: 'restart' }, 'Restart'],
] as const;
const MENUS = {
  flushMode: [
    'Keepalives',
    [
      ['connector_and_driver', 'may move the slot'],
      ['connector', 'never move the slot'],
    ],
  ],
  strategy: [
    'If the slot is ahead',
    [
      ['trust_offset', 'stop (trust_offset)'],
      ['trust_slot', 'resume (trust_slot)'],
    ],
  ],
} as const;

const status = $derived(
  {
    running: 'copies only the cart table',
    crashed: 'crashed',
    refused: 'error: slot is ahead of offset',
    restarted: 'restarted without an error',
  }[connector],
);

function getTone(record: number) {
  if (lost.includes(record)) return 'lost';
  const isJustSent = isStreaming && topic.at(-1) === record;
  if (isJustSent || record > previous.state.wal.length) return 'active';
  if (record <= slot) return 'empty';
  if (topic.includes(record)) return 'done';
  return wal[record - 1] === 'cart' ? 'data' : 'plain';
}

describePicture(() => ({
  Connector: status,
}));
</script>

<Stage height={308} panelWidth={350}>
  {#snippet picture()}
    <rect class="well" width="100%" height="132" rx="5" />
    <text class="lane" x="7" y="17">
      PostgreSQL’s WAL<tspan class="small" font-weight="400">{' '}changes, by table</tspan>
    </text>
    <LogStrip
      title="PostgreSQL’s WAL"
      name="record"
      left={0.015}
      width={0.97}
      y={42}
      height={44}
      capacity={WAL_CAPACITY}
      cells={wal.map((table, i) => ({ heading: table, text: i + 1, tone: getTone(i + 1) }))}
      pointers={[
        { name: 'slot', side: 'above', at: slot, text: `slot: ${formatPosition(slot)}` },
        { name: 'offset', side: 'below', at: offset, text: `offset: ${formatPosition(offset)}` },
      ]}
      brackets={[
        { side: 'below', distance: 16, from: 0, to: slot, text: slot > 1 ? 'removable' : '' },
        { side: 'below', distance: 16, from: slot, to: wal.length, text: 'retained' },
      ]}
      arrows={[
        { x: 0.7, from: 133, to: 152, text: 'read', isActive: isStreaming },
        { x: 0.7, from: 204, to: 234, text: 'send', isActive: isStreaming },
      ]}
    />

    <rect
      class={['card', { failed: connector === 'refused' }]}
      x="0.3%"
      y="154"
      width="99.4%"
      height="48"
      rx="5"
    />
    <g transform="translate(26 178)">
      <Machine width={32} isHeadOnly isSilent={!isRunning(frame.state)} />
    </g>
    <text class="lane" x="52" y="174">Debezium connector</text>
    <text class={['status', { wrong: connector === 'refused' }]} x="52" y="193">{status}</text>

    <text class="lane" y="230">
      Kafka<tspan class="small" font-weight="400">{' '}received</tspan>
    </text>
    <LogStrip
      title="Records that Kafka has received"
      name="message"
      left={0.015}
      width={0.97}
      y={238}
      height={44}
      capacity={Math.max(WAL_CAPACITY, topic.length)}
      cells={topic.map((record, i) => ({
        text: record,
        tone: i < previous.state.topic.length ? 'done' : 'active',
      }))}
    />
    {#if lost.length > 0}
      <text class="status wrong" x="1.9%" y="303">
        lost: {lost.length === 1 ? 'record' : 'records'}
        {formatList(lost.map(String))}
      </text>
    {:else if slot > offset}
      <text class="status right" x="1.9%" y="303">nothing lost: every cart change arrived</text>
    {/if}
  {/snippet}
  {#snippet panel()}
    <Moves actions={ACTIONS} />
    <ConfigMenus menus={MENUS} />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['calm', 'unsent'],
        ['fresh', 'sent'],
        ['card', 'ignored'],
        ['active', 'this step'],
        ['danger', 'lost'],
      ]}
    />
  {/snippet}
</Stage>

<style>
.card {
  fill: var(--card);
  stroke: var(--edge);
}
.failed {
  stroke: var(--danger);
  stroke-width: 2.5;
}
.status {
  font-size: var(--stage-small);
}
.right {
  fill: var(--fresh-ink);
  font-weight: 700;
}
</style>
