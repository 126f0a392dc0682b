<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import Legend from '#drawing/Legend.svelte';
import LetterRow from '#drawing/LetterRow.svelte';
import Stage from '#drawing/Stage.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import { countDisrupted, type Table } from '../model.ts';
import { assign, countTaken, type maglevEngine, NAMES, SIZE } from './engine.ts';
import Preferences from './Preferences.svelte';

/** Preference lists at the top. Below, the server of each connection before and after the crash. */
const stage = getStage<typeof maglevEngine>();
const { frame } = $derived(stage);
const { config, table, previous, crashed, before } = $derived(frame.state);

type Slots = Table['slots'];
interface Method {
  readonly name: string;
  readonly first: Slots;
  readonly second: Slots | null;
}
const RIVALS = [
  ['modulo', 'Modulo hashing'],
  ['ring', 'Hash ring'],
] as const;
const ROW_HEIGHT = 28;

const maglev: Method = $derived({
  name: 'Maglev table',
  first: before ?? table.slots,
  second: before && table.slots,
});
const rivals: readonly Method[] = $derived(
  RIVALS.map(([rival, name]) => ({
    name,
    first: assign(rival, null),
    second: crashed === null ? null : assign(rival, crashed),
  })),
);

function toCells(slots: Slots, first: Slots) {
  return slots.map((server, i) => {
    if (server === null) return null;
    const text = NAMES[server]!;
    const isNew = slots === table.slots && previous.slots[i] === null && countTaken(table) < SIZE;
    if (isNew) return { text, tone: 'active' as const };
    if (server === first[i]) return { text, tone: 'data' as const };
    return { text, tone: first[i] === crashed ? ('b' as const) : ('lost' as const) };
  });
}

const getHighestLoad = (slots: Slots) =>
  Math.max(...NAMES.map((_, server) => slots.filter((each) => each === server).length));
</script>

{#snippet method({ name, first, second }: Method, titleY: number, y: number)}
  <text class="heading" y={titleY}>
    {name}{#if second}: before<tspan class="is-wide-only">&nbsp;the crash (upper row)</tspan> and after{/if}
  </text>
  {#if second}
    {const moved = $derived(countDisrupted(first, second, crashed))}
    <text class={['heading', { wrong: moved > 0 }]} x="100%" y={titleY} text-anchor="end">
      {second.includes(null) ? 'rebuilding' : `${moved} disrupted`}
    </text>
    <LetterRow
      title="{name}: server of each slot after the crash"
      cells={toCells(second, first)}
      y={y + ROW_HEIGHT + 3}
      height={ROW_HEIGHT}
    />
  {:else}
    <rect class="well" y={y + ROW_HEIGHT + 3} width="100%" height={ROW_HEIGHT} rx="3" />
    <text class="small" x="50%" y={y + ROW_HEIGHT + 21} text-anchor="middle">
      this row will show the servers after a crash
    </text>
  {/if}
{/snippet}

<Stage height={366}>
  {#snippet picture()}
    {const rival = $derived(rivals[RIVALS.findIndex(([id]) => id === config.rival)]!)}
    <Preferences maglev={frame.state} />
    <LetterRow
      title="Maglev table: server of each slot"
      cells={toCells(maglev.first, maglev.first)}
      y={211}
      height={ROW_HEIGHT}
      firstNumber={0}
    />
    {@render method(maglev, 188, 211)}
    <LetterRow
      title="{rival.name}: server of each slot"
      cells={toCells(rival.first, rival.first)}
      y={304}
      height={ROW_HEIGHT}
    />
    {@render method(rival, 296, 304)}
  {/snippet}
  {#snippet panel()}
    <Moves
      actions={NAMES.map(
        (name, server) => [{ type: 'crash', server }, `Crash server\u00a0${name}`] as const,
      )}
    />
    <ConfigMenus menus={{ rival: ['Compare with', RIVALS] }} />
    <StateTable
      columns={['Busiest', 'Disrupted']}
      rows={[maglev, ...rivals].map(({ name, first, second }) => [
        name,
        String(getHighestLoad(first)),
        second && !second.includes(null) ? String(countDisrupted(first, second, crashed)) : '–',
      ])}
    />
    <p>
      Busiest: most connections on one server before the crash. Disrupted: connections moved off a
      healthy server.
    </p>
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['card', 'not tried'],
        ['active', 'just taken'],
        ['calm', 'taken'],
        ['pink', 'had to move'],
        ['danger', 'disrupted'],
      ]}
      outlines={[['dashed', 'skipped']]}
    />
  {/snippet}
</Stage>
