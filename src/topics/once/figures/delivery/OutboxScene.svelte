<script lang="ts" module>
import { POLL } from '../../engine/delivery/outbox.ts';
import type { Area } from './ScheduleBoard.svelte';

export const SCENE_HEIGHT = 196;
export const STEP_AREAS: Readonly<Record<string, Area>> = {
  A: [0, 28, 0.14, 76],
  B: [0, 108, 0.14, 76],
  [POLL]: [0.38, 24, 0.14, 168],
};
</script>

<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import Machine from '#drawing/Machine.svelte';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import {
  type LateCommitState,
  listSkippedRows,
  WRITERS,
} from '../../engine/delivery/late-commit.ts';
import { getHighestSent, listDiscarded, runOutbox } from '../../engine/delivery/outbox.ts';
import EventCard from './EventCard.svelte';

/** Writers, outbox table, relay, log and sent events, from left to right. */
interface Props {
  board: LateCommitState;
  /** Whether each machine shows the step that a press on it takes. */
  showsCommands?: boolean;
}
const { board, showsCommands = false }: Props = $props();
const outbox = $derived(runOutbox(board.mode, board.steps));
const sent = $derived(outbox.polls.flat());
const skipped = $derived(listSkippedRows(board));
const discarded = $derived(board.config.keepsHighestId ? listDiscarded(outbox) : []);
const readsLog = $derived(board.mode === 'log');

const COLUMNS = { Outbox: 0.15, Log: 0.52, Sent: 0.77 };
const COLUMN_WIDTH = 0.23;
const RELAY_X = 0.45;
const getSlotY = (slot: number): number => 50 + slot * 64;
/** Number of rows above the relay's cursor. A relay that marks rows has none. */
const cursor = $derived(
  readsLog ? sent.length : board.mode === 'mark' ? 0 : getHighestSent(outbox),
);

const getCard = (id: number, column: keyof typeof COLUMNS, slot: number) => ({
  name: `${column} ${id}`,
  text: `ID ${id} (${outbox.writers[id - 1]})`,
  x: COLUMNS[column] + 0.012,
  y: getSlotY(slot),
  width: COLUMN_WIDTH - 0.024,
});
function getRowStatus(id: number) {
  if (!outbox.log.includes(id)) return { tone: 'unfinished', note: 'invisible' } as const;
  if (skipped.includes(id)) return { tone: 'bad', note: 'lost' } as const;
  return {
    tone: 'plain',
    note: board.mode === 'mark' && sent.includes(id) ? 'marked' : undefined,
  } as const;
}

describePicture(() => ({
  Outbox: outbox.writers.map((writer, i) =>
    [`ID ${i + 1} by ${writer}`, getRowStatus(i + 1).note].filter(Boolean).join(', '),
  ),
  'Log, in commit order': readsLog && outbox.log.map((id) => `ID ${id}`),
  'Sent by the relay': sent.map((id) => `ID ${id}${discarded.includes(id) ? ', discarded' : ''}`),
}));
</script>

{#each Object.entries(COLUMNS) as [heading, x] (heading)}
  {const isUnused = $derived(heading === 'Log' && !readsLog)}
  <text class={['lane', { soft: isUnused }]} x={toPercent(x + COLUMN_WIDTH / 2)} y="16">
    {heading}
  </text>
  <rect class="well" x={toPercent(x)} y="26" width={toPercent(COLUMN_WIDTH)} height="158" rx="6" />
  {#each WRITERS.keys() as slot (slot)}
    <rect
      class="slot"
      x={toPercent(x + 0.012)}
      y={getSlotY(slot)}
      width={toPercent(COLUMN_WIDTH - 0.024)}
      height="48"
      rx="5"
    />
  {/each}
{/each}
<text class="lane" x={toPercent(RELAY_X)} y="16">Relay</text>
{#each WRITERS as writer, i (writer)}
  {const id = $derived(outbox.writers.indexOf(writer) + 1)}
  <SharedElement name="writer {writer}" x="7%" y={56 + i * 80}>
    <Machine width={28} gaze={[1, 0]}><text class="lane" dy="0.35em">{writer}</text></Machine>
  </SharedElement>
  {#if showsCommands && !outbox.log.includes(id)}<text class="command" x="7%" y={100 + i * 80}>
      {id ? 'commit' : 'insert'}
    </text>{/if}
{/each}
{#each outbox.writers as writer, i (writer)}
  <EventCard {...getCard(i + 1, 'Outbox', i)} {...getRowStatus(i + 1)} from="writer {writer}" />
{/each}
{#each outbox.log as id, i (id)}<EventCard
    {...getCard(id, 'Log', i)}
    tone="plain"
    from="Outbox {id}"
  />{/each}
{#each sent as id, i (id)}
  {const isDiscarded = $derived(discarded.includes(id))}
  <EventCard
    {...getCard(id, 'Sent', i)}
    tone={isDiscarded ? 'bad' : 'done'}
    note={isDiscarded ? 'discarded' : undefined}
    from="{readsLog ? 'Log' : 'Outbox'} {id}"
  />
{/each}
{#if board.mode !== 'mark'}
  <rect
    class="cursor"
    data-shared-id="cursor"
    x={toPercent(readsLog ? RELAY_X : COLUMNS.Outbox)}
    y={getSlotY(cursor) - 11}
    width="30%"
    height="6"
    rx="3"
  />
{/if}
<SharedElement name="relay" x={toPercent(RELAY_X)} y={getSlotY(cursor) - 8}>
  <Machine width={28} isHeadOnly gaze={[readsLog ? 1 : -1, 0.5]} />
  {#if showsCommands && !board.steps.endsWith(POLL)}<text
      class="command"
      y={cursor < WRITERS.length ? 32 : -21}
    >
      poll
    </text>{/if}
</SharedElement>

<style>
text {
  text-anchor: middle;
}
.slot {
  fill: none;
  stroke: var(--rule);
}
.cursor {
  fill: var(--accent);
}
</style>
