<script lang="ts">
import { formatInteger } from '#core/format.ts';
import Cells from '#drawing/Cells.svelte';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import BitRow from '../../kit/BitRow.svelte';
import KeyField from '../../kit/KeyField.svelte';
import Outcome from '../../kit/Outcome.svelte';
import { type avalancheEngine, EXAMPLE_BITS, GROUPS, USER_FORMAT } from './engine.ts';
import { hashText } from './hashes.ts';
import Matrix from './Matrix.svelte';
import { BITS, USERS } from './measures.ts';

/** Two hashes bit by bit, above the avalanche matrix and the users of each group. */
const stage = getStage<typeof avalancheEngine>();
const { frame, controller } = $derived(stage);
const { config, inputs, flipped, users, counts, rows } = $derived(frame.state);

const MENUS = {
  salt: [
    'Test 2’s salt',
    [
      ['c', 'c (same lowest bit as a)'],
      ['b', 'b (different lowest bit)'],
    ],
  ],
} as const;
const [TABLE_LEFT, TABLE_TOP, ROW_HEIGHT] = [0.68, 172, 58];

const hashes = $derived(inputs.map((text) => hashText(config.hash, text)));
const differs = (bit: number) => (((hashes[0]! ^ hashes[1]!) >>> bit) & 1) === 1;
const nextBit = $derived(
  EXAMPLE_BITS[(EXAMPLE_BITS.indexOf(flipped ?? -1) + 1) % EXAMPLE_BITS.length]!,
);
const isComplete = $derived(users.length >= USERS);
const table = $derived(
  [counts.slice(0, 2), counts.slice(2)].map((pair) =>
    pair.map((count) => ({
      text: formatInteger(count),
      ...(isComplete && { note: count === 1 ? 'user' : 'users' }),
      tone: count > 0 ? ('plain' as const) : ('dashed' as const),
    })),
  ),
);

function getNote(i: number): string {
  if (flipped === null) return `test ${i + 1}: group ${GROUPS[hashes[i]! % 2]}`;
  return i === 0 ? 'original input' : `input bit ${flipped} flipped`;
}
</script>

<Stage height={314} panelWidth={320}>
  {#snippet picture()}
    {#each inputs as text, i (i)}
      {const y = $derived(14 + 48 * i)}
      <text {y}>
        hash(“{text}”){#if flipped === null}<tspan class="small" dx="8">
            salt {text[0]}<tspan class="is-wide-only">, user {text.slice(2)}</tspan>
          </tspan>{/if}
      </text>
      <text class="lane" x="100%" {y} text-anchor="end">{getNote(i)}</text>
      <BitRow
        title="Hash of “{text}”, {getNote(i)}"
        value={hashes[i]!}
        count={BITS}
        y={y + 7}
        getTone={(bit) => (i === 1 && differs(bit) ? 'active' : 'plain')}
      />
      <rect
        class="lowest"
        x={toPercent(1 - 1 / BITS)}
        y={y + 7}
        width={toPercent(1 / BITS)}
        height="22"
      />
    {/each}
    <Matrix {rows} currentRow={frame.action?.type === 'flip' ? flipped : null} />
    <text class="lane" x="56%" y="124">Users by group</text>
    <text class="small" x={toPercent((1 + TABLE_LEFT) / 2)} y={TABLE_TOP - 25} text-anchor="middle">
      test 2
    </text>
    <text class="small" x="56%" y={TABLE_TOP + ROW_HEIGHT + 2}>test 1</text>
    {#each GROUPS as group, i (group)}
      <text
        class="small"
        x={toPercent(TABLE_LEFT)}
        dx="-4"
        y={TABLE_TOP + 32 + i * ROW_HEIGHT}
        text-anchor="end"
      >
        {group}
      </text>
    {/each}
    <Cells
      title="Users by their group in test 1 (rows) and test 2"
      rowNames={GROUPS}
      name="users"
      rows={table}
      headings={GROUPS}
      y={TABLE_TOP}
      rowHeight={ROW_HEIGHT}
      left={TABLE_LEFT}
    />
    {#if isComplete}
      {const isTied = $derived(counts.some((count) => count < 0.2 * USERS))}
      <Outcome
        y={308}
        isAtRight
        tone={isTied ? 'bad' : 'good'}
        text={isTied ? 'not independent' : 'about 25% each'}
      />
    {/if}
  {/snippet}
  {#snippet field()}
    <KeyField
      label="Your user ID"
      format={USER_FORMAT}
      example="42"
      isDisabled={!controller}
      buttons={[['Assign groups', (user) => controller?.act({ type: 'assign', user })]]}
    />
  {/snippet}
  {#snippet panel()}
    <Moves
      actions={[
        [{ type: 'assignAll' }, 'Add 10,000 users'],
        [{ type: 'flip', bit: nextBit }, 'Flip a bit'],
        [{ type: 'flipAll' }, 'Fill matrix'],
      ]}
    />
    <ConfigMenus menus={MENUS} />
  {/snippet}
  {#snippet legend()}
    <Legend colours={[['active', 'differing bit']]}>
      <LegendItem meaning="bit 0: group A if 0, B if 1">
        <rect class="lowest" x="-5" y="-7" width="10" height="14" />
      </LegendItem>
    </Legend>
    <p>In the matrix, the output bit changes:</p>
    <Legend
      colours={[
        ['tile', 'never'],
        ['danger', 'always'],
        ['calm', 'for 40–60% of inputs'],
        ['pink', 'for under 40% or over 60%'],
      ]}
    />
  {/snippet}
</Stage>

<style>
.lowest {
  fill: none;
  stroke: var(--accent);
  stroke-width: 2;
}
p {
  margin: 3px 0;
  font-size: 14px;
  line-height: 1.3;
}
/* The heading appears with its first entry. */
@media screen and (forced-colors: none) {
  p:global(:not(:has(+ ul > :not([data-undrawn], [hidden])))) {
    visibility: hidden;
  }
}
</style>
