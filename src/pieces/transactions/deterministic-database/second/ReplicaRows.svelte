<script lang="ts">
import DataCell from '#drawing/DataCell.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Machine from '#drawing/Machine.svelte';
import { toPercent } from '#drawing/percent.ts';
import { type CalvinState, getName, listDifferentRows } from './engine.ts';
import {
  findBlocker,
  findHolder,
  getNextRow,
  isDeadlocked,
  isFinished,
  listUsers,
  ROWS,
} from './replica.ts';

/** One replica. In each row, a transaction moves from the queue to the lock, and then into the value. */
interface Props {
  now: CalvinState;
  replica: number;
  top: number;
  /** Transaction that took this frame's step on this replica. */
  active: number | undefined;
}
const { now, replica, top, active }: Props = $props();
const own = $derived(now.replicas[replica]!);
const { locking } = $derived(now.config);
const isStuck = $derived(isDeadlocked(own, locking));
const different = $derived(listDifferentRows(now));

const QUEUE = { heading: 'Needs the lock', left: 0.135, pitch: 0.2, cells: 2 };
const LOCK = { heading: 'Holds it', left: 0.565, pitch: 0.135, cells: 1 };
const VALUE = { heading: 'Written by', left: 0.73, pitch: 0.132, cells: 2 };
const getCell = ({ left, pitch }: typeof QUEUE, place: number) => ({
  left: left + place * pitch + 0.004,
  width: pitch - 0.008,
});

const status = $derived.by(() => {
  if (isStuck) return 'Deadlock: all three wait';
  if (replica === 0 || !now.replicas.every(isFinished)) return '';
  return different.length > 0 ? 'Differs from replica 1' : 'Same as replica 1';
});

function listCells(row: number) {
  const holder = findHolder(own, row);
  const waiting = listUsers(own, row).filter((each) => each !== holder);
  const queued = waiting.map((transaction, place) => {
    const isBlocked =
      getNextRow(own, transaction) === row && findBlocker(own, locking, transaction) !== undefined;
    const text = `${getName(transaction)}${isBlocked ? ' waits' : ''}`;
    const tone = isBlocked && isStuck ? 'lost' : 'plain';
    return { transaction, ...getCell(QUEUE, place), text, tone } as const;
  });
  const held = (holder === undefined ? [] : [holder]).map((transaction) => {
    const tone = transaction === active ? 'active' : 'data';
    return { transaction, ...getCell(LOCK, 0), text: getName(transaction), tone } as const;
  });
  const written = own.rows[row]!.map((transaction, place) => {
    const tone = replica === 1 && different.includes(row) ? 'lost' : 'done';
    return { transaction, ...getCell(VALUE, place), text: getName(transaction), tone } as const;
  });
  return [...queued, ...held, ...written];
}

describePicture(() => ({
  [`Replica ${replica + 1}${status && `: ${status}`}`]: [
    ['Row', 'Need the lock', 'Holds it', 'Written by'],
    ...ROWS.map((name, row) => {
      const holder = findHolder(own, row);
      const groups = [
        listUsers(own, row).filter((each) => each !== holder),
        holder === undefined ? [] : [holder],
        own.rows[row]!,
      ];
      return [name, ...groups.map((group) => group.map(getName).join(', ') || 'none')];
    }),
  ],
}));
</script>

<svg x="13" y={top + 12} overflow="visible"><Machine width={22} isHeadOnly /></svg>
<text class="lane" x="32" y={top + 17}>Replica {replica + 1}</text>
{#if status}
  <text
    class={['lane', { wrong: isStuck || different.length > 0 }]}
    x="100%"
    y={top + 17}
    text-anchor="end"
  >
    {status}
  </text>
{/if}
{#each [QUEUE, LOCK, VALUE] as { heading, left, pitch, cells } (heading)}
  <text class="small" x={toPercent(left + (cells * pitch) / 2)} y={top + 37} text-anchor="middle">
    {heading}
  </text>
  <rect
    class="well"
    x={toPercent(left - 0.005)}
    y={top + 43}
    width={toPercent(cells * pitch + 0.01)}
    height="89"
    rx="5"
  />
{/each}
{#each ROWS as name, row (name)}
  {const y = $derived(top + 46 + row * 28.5)}
  <text class="label" y={y + 19}>row {name}</text>
  <g class="cells">
    {#each listCells(row) as { transaction, ...cell } (transaction)}
      <DataCell name="{replica} {name} {transaction}" {y} height={26} {...cell} />
    {/each}
  </g>
{/each}

<style>
@container (max-width: 559px) {
  .cells {
    --stage-label: 13px;
  }
}
</style>
