<script lang="ts">
import DataCell from '#drawing/DataCell.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import type { Table } from './engine.ts';

/** One copy of the table under its name. Rows that differ from the previous frame are marked. */
interface Props {
  name: string;
  detail: string;
  /** Verdict that `detail` states, if any. */
  verdict?: 'right' | 'wrong' | undefined;
  left: number;
  rows: Table;
  previous: Table;
  wrong?: readonly number[];
  /** Rows that this step wrote, even if their version is the same. */
  written?: readonly number[];
  /** Text of an absent row. */
  describeAbsence?: (row: number) => string;
}
const {
  name,
  detail,
  verdict,
  left,
  rows,
  previous,
  wrong = [],
  written = [],
  describeAbsence = () => '',
}: Props = $props();
const WIDTH = 0.3;

function getTone(row: number) {
  if (wrong.includes(row)) return 'lost';
  if (rows[row] !== previous[row] || written.includes(row)) return 'active';
  return rows[row] ? 'data' : 'empty';
}

describePicture(() => ({
  [`${name} (${detail})`]: rows.map(
    (version, row) =>
      `row ${row + 1}: ${version ? `v${version}` : describeAbsence(row) || 'absent'}${wrong.includes(row) ? ', out of date' : ''}`,
  ),
}));
</script>

<text class="lane" x={toPercent(left)} y="14">{name}</text>
<text
  class={['small', { right: verdict === 'right', wrong: verdict === 'wrong' }]}
  x={toPercent(left)}
  y="30"
>
  {detail}
</text>
{#each rows as version, row (row)}
  <DataCell
    name="{name} {row}"
    {left}
    width={WIDTH}
    y={38 + 34 * row}
    tone={getTone(row)}
    text={version ? `row ${row + 1}: v${version}` : describeAbsence(row)}
  />
{/each}

<style>
text.small.right {
  fill: var(--fresh-ink);
  font-weight: 700;
}
</style>
