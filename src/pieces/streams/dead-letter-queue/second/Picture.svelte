<script lang="ts">
import { formatCount } from '#core/format.ts';
import DataCell from '#drawing/DataCell.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import LogStrip from '#drawing/LogStrip.svelte';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import {
  type consumerEngine,
  countRepeats,
  findNext,
  getKey,
  getStored,
  isBlocked,
  KEYS,
  listWrites,
  MAX_ATTEMPTS,
  OFFSETS,
  POISON,
} from './engine.ts';
import { isAcknowledged, isInWindow } from './tracker.ts';

/** The partition at the top. Below it, the poison message's path and the database. */
const stage = getStage<typeof consumerEngine>();
const { frame } = $derived(stage);
const { config, tracker, failures, poison, writes } = $derived(frame.state);

const X = { leftEnd: 0.3, database: 0.32, writes: 0.39, writesEnd: 0.86 };
const MENUS = {
  window: ['Window', ([3, 6, 9] as const).map((size) => [size, `${size} messages`] as const)],
  checksVersion: [
    'Database',
    [
      [false, 'accepts every write'],
      [true, 'checks versions'],
    ],
  ],
} as const;
const actions = $derived([
  [{ type: 'process', offset: findNext(frame.state) ?? OFFSETS.length - 1 }, 'Process next'],
  [{ type: 'process', offset: POISON }, `Try message ${POISON}`],
  [{ type: 'deadLetter' }, 'Move to DLQ'],
  [{ type: 'redrive' }, 'Redrive'],
  [{ type: 'crash' }, 'Crash'],
] as const);

const processedNow = $derived(frame.action?.type === 'process' ? frame.action.offset : null);

function getTone(offset: number) {
  if (offset === POISON && failures > 0 && poison === 'in partition') return 'lost';
  if (offset === processedNow) return 'active';
  if (isAcknowledged(tracker, offset)) return 'done';
  return isInWindow(tracker, config.window, offset) ? 'data' : 'plain';
}

function getWriteCells(key: string) {
  const tones = { applied: 'done', stale: 'lost', rejected: 'empty' } as const;
  return listWrites(frame.state, key).map((write) => {
    const isNew = write === writes.at(-1) && write.version === processedNow;
    return {
      tone: isNew && write.outcome === 'applied' ? 'active' : tones[write.outcome],
      heading: write.outcome === 'rejected' ? '✕' : '',
      text: `v${write.version}`,
    } as const;
  });
}

const staleKey = $derived(KEYS.find((key) => getStored(frame.state, key)?.outcome === 'stale'));
const rejected = $derived(writes.findLast(({ outcome }) => outcome === 'rejected'));
const note = $derived.by(() => {
  if (staleKey) return `key ${staleKey} has an old version`;
  const repeats = countRepeats(frame.state);
  if (rejected && (repeats === 0 || rejected.version === POISON))
    return `v${rejected.version} rejected: not newer`;
  if (repeats === 0) return '';
  return rejected
    ? `crash: ${formatCount(repeats, 'repeat')} rejected`
    : `crash: ${formatCount(repeats, 'write')} repeated`;
});
const capacity = $derived(Math.max(4, ...KEYS.map((key) => listWrites(frame.state, key).length)));

describePicture(() => ({
  [`Message ${POISON}`]: `${poison}, after ${formatCount(failures, 'failure')}`,
  Note: note,
  Database: [
    ['Key', 'Writes', 'Current version'],
    ...KEYS.map((key) => [
      key,
      listWrites(frame.state, key)
        .map(({ version, outcome }) => `v${version} ${outcome}`)
        .join(', ') || 'none',
      getStored(frame.state, key)?.version ?? 'none',
    ]),
  ],
}));
</script>

<Stage height={308} panelWidth={350}>
  {#snippet picture()}
    <text class="lane" y="14">
      Messages<tspan class="small" font-weight="400">{' '}key and offset</tspan>
    </text>
    <LogStrip
      title="Messages, with key and offset"
      name="message"
      y={48}
      height={46}
      cells={OFFSETS.map((offset) => ({
        tone: getTone(offset),
        heading: getKey(offset),
        text: offset,
      }))}
      brackets={[
        {
          side: 'above',
          from: tracker.committed,
          to: Math.min(OFFSETS.length, tracker.committed + config.window),
          text: isBlocked(frame.state) ? 'window cannot move' : 'window',
          isWrong: isBlocked(frame.state),
        },
      ]}
      pointers={[
        {
          name: 'committed',
          side: 'below',
          at: tracker.committed,
          text: `committed offset ${tracker.committed}`,
        },
      ]}
    />

    <rect class="well" y="122" width={toPercent(X.leftEnd)} height="82" rx="5" />
    <text class="lane" x="7" y="141">Message {POISON}</text>
    <text class="small" x="7" y="157">failures</text>
    <LogStrip
      title={null}
      name="attempt"
      left={0.015}
      width={X.leftEnd - 0.03}
      y={166}
      capacity={MAX_ATTEMPTS}
      cells={Array.from({ length: failures }, (_, i) => ({ tone: 'lost', text: i + 1 }) as const)}
    />
    <rect class="well" y="210" width={toPercent(X.leftEnd)} height="98" rx="5" />
    <text class="lane" x="7" y="229">
      DLQ<tspan class="small is-wide-only" font-weight="400">{' '}dead-letter queue</tspan>
    </text>
    <DataCell
      name="dead letter"
      left={0.019}
      width={X.leftEnd - 0.038}
      y={242}
      height={54}
      tone={poison === 'in DLQ' ? 'lost' : 'empty'}
      heading={poison === 'in DLQ' ? getKey(POISON) : ''}
      text={{ 'in partition': 'empty', 'in DLQ': POISON, redriven: 'empty' }[poison]}
    />

    <rect
      class="well"
      x={toPercent(X.database)}
      y="122"
      width={toPercent(1 - X.database)}
      height="186"
      rx="5"
    />
    <text class="lane" x={toPercent(X.database)} dx="7" y="141">Database</text>
    <text class="small" x={toPercent(X.writes)} y="159">writes</text>
    <text class="small" x="100%" dx="-6" y="159" text-anchor="end">current</text>
    {#each KEYS as key, i (key)}
      {const y = $derived(166 + 39 * i)}
      {const stored = $derived(getStored(frame.state, key))}
      <text class="lane" x={toPercent((X.database + X.writes) / 2)} y={y + 22} text-anchor="middle">
        {key}
      </text>
      <LogStrip
        title={null}
        name="write {key}"
        left={X.writes}
        width={X.writesEnd - X.writes}
        {y}
        height={36}
        {capacity}
        cells={getWriteCells(key)}
      />
      <text
        class={['strong', { wrong: key === staleKey }]}
        x="100%"
        dx="-6"
        y={y + 23}
        text-anchor="end"
      >
        {stored ? `v${stored.version}` : '–'}
      </text>
    {/each}
    <text class={['note', { wrong: staleKey }]} x="100%" dx="-6" y="298" text-anchor="end">
      {note}
    </text>
  {/snippet}
  {#snippet panel()}
    <Moves {actions} />
    <ConfigMenus menus={MENUS} />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['calm', 'ready'],
        ['card', 'waiting'],
        ['fresh', 'finished'],
        ['active', 'this step'],
        ['danger', 'failed or stale'],
      ]}
    >
      {#if config.checksVersion}
        <LegendItem meaning="rejected write" width={12} drawnAs=".is-empty .heading">
          <path d="M-4-4 4 4M4-4-4 4" stroke="var(--soft)" stroke-width="1.5" />
        </LegendItem>
      {/if}
    </Legend>
  {/snippet}
</Stage>

<style>
.note {
  font-size: var(--stage-small);
  font-weight: 700;
}
</style>
