<script lang="ts">
import Cells from '#drawing/Cells.svelte';
import CompareBars from '#drawing/CompareBars.svelte';
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import { countReads, LIMIT, type Query, type topEngine } from './engine.ts';
import { canSkip, getThreshold } from './model.ts';
import { BLOCK_COUNT } from './table.ts';

/** A bar per block from its minimum to its maximum, crossed by the threshold. */
const stage = getStage<typeof topEngine>();
const { frame, previous, controller } = $derived(stage);
const query = $derived(frame.state);
const { config, blocks, read, best } = $derived(query);
const threshold = $derived(getThreshold(query));

const isGame = $derived(config.isGame === true);

const READS = Array.from(
  { length: BLOCK_COUNT },
  (_, block) => [{ type: 'read', block }, `Read ${block + 1}`] as const,
);
const LEFT = 0.115;
const PITCH = (1 - LEFT) / BLOCK_COUNT;
const BOTTOM = 258;
const getY = (price: number) => BOTTOM - 2 * price;
const getX = (block: number, offset: number) => toPercent(LEFT + (block + offset) * PITCH);

const ORDER_NAMES = [
  ['largest', 'highest maximum first'],
  ['stored', 'in storage order'],
] as const;

function getTone(block: number) {
  if (read.includes(block)) return previous.state.read.includes(block) ? 'data' : 'active';
  return canSkip(query, block) ? 'dashed' : 'plain';
}

const bars = $derived(
  ORDER_NAMES.map(([order, name]) => ({
    name,
    value: query.isFinished ? countReads(query, order) : 0,
    isCurrent: order === config.order,
  })),
);
const tabulate = (state: Query) =>
  [['Blocks read so far', `${state.read.length} of ${BLOCK_COUNT}`]] as const;

describePicture(() => ({
  'Top 3': best.join(', ') || 'none yet',
  Threshold: threshold ?? 'none yet',
  Blocks: [
    ['Block', 'Lowest price', 'Highest price', 'State'],
    ...blocks.map(({ min, max }, block) => [
      block + 1,
      min,
      max,
      read.includes(block) ? 'read' : canSkip(query, block) ? 'skipped' : 'unread',
    ]),
  ],
}));
</script>

<Stage height={318} panelWidth={345} isPanelBrief={isGame}>
  {#snippet picture()}
    <text class="sql" y="14">
      <tspan class="is-wide-only">SELECT * FROM products</tspan>
      {config.isFiltered ? 'WHERE sale' : ''} ORDER BY price DESC LIMIT 3
    </text>
    <text class="small" y="43">max</text>
    <Cells
      title={null}
      name="maximum"
      rows={[blocks.map(({ max }, block) => ({ tone: getTone(block), text: max }))]}
      y={26}
      rowHeight={29}
      left={LEFT}
    />
    <text class="small" y={getY(62)}>price</text>
    {#each [0, 40, 80] as price (price)}
      <text class="small" x={toPercent(LEFT)} dx="-5" y={getY(price) + 4} text-anchor="end">
        {price}
      </text>
      <line class="rule" x1={toPercent(LEFT)} x2="100%" y1={getY(price)} y2={getY(price)} />
    {/each}
    <text class="small" y={BOTTOM + 20}>block</text>
    {#each blocks as { min, max }, block (block)}
      <rect
        class="range is-{getTone(block)}"
        data-shared-id="block {block}"
        x={getX(block, 0.16)}
        y={getY(max)}
        width={toPercent(0.68 * PITCH)}
        height={getY(min) - getY(max)}
        rx="3"
      />
      <text class="small" x={getX(block, 0.5)} y={BOTTOM + 20} text-anchor="middle">
        {block + 1}
      </text>
    {/each}
    {#if threshold !== null}
      <line
        class="threshold"
        data-shared-id="threshold"
        x1={toPercent(LEFT)}
        x2="100%"
        y1={getY(threshold)}
        y2={getY(threshold)}
      />
    {/if}
    {#each read as block (block)}
      {const { values, matches } = $derived(blocks[block]!)}
      {#each values as price, row (price)}
        <circle
          class={{
            'on-active': getTone(block) === 'active',
            best: best.includes(price),
            rejected: !matches.includes(price),
          }}
          cx={getX(block, 0.29 + 0.06 * row)}
          cy={getY(price)}
          r={best.includes(price) ? 5.5 : 3}
        />
      {/each}
    {/each}

    <text class="lane" y="310">Top 3</text>
    <Cells
      title={null}
      name="best"
      rows={[
        Array.from({ length: LIMIT }, (_, rank) => {
          const price = best[rank];
          return price === undefined ? null : { tone: 'done', text: price, id: price };
        }),
      ]}
      y={291}
      rowHeight={31}
      left={0.17}
      right={0.5}
      hasHollowSlots
    />
    <SharedElement name="threshold note" x="50%" y={310}>
      <text class="label note" x="8">
        {threshold === null ? 'no threshold yet' : `← threshold: ${threshold}`}
      </text>
    </SharedElement>
  {/snippet}
  {#snippet overlay()}
    <div class="by-hand">
      {#each blocks as _, block (block)}
        {#if controller && getTone(block) === 'plain'}
          <button
            type="button"
            aria-label="Read block {block + 1}"
            style:left={getX(block, 0)}
            style:width={toPercent(PITCH)}
            style:top="24px"
            style:height="{BOTTOM - 22}px"
            onclick={() => controller.act({ type: 'read', block })}
          ></button>
        {/if}
      {/each}
    </div>
  {/snippet}
  {#snippet panel()}
    {#if isGame}
      <Moves actions={READS} columns={4} />
    {:else}
      <p class="by-hand">Select an unread block to read it yourself.</p>
      <StateTable rows={tabulate(query)} previous={tabulate(previous.state)} />
      <CompareBars
        title="Blocks read by the whole query"
        {bars}
        max={BLOCK_COUNT}
        format={(count) => String(count || '?')}
      />
    {/if}
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['card', 'unread'],
        ['active', 'this step'],
        ['calm', 'read'],
      ]}
    >
      <LegendItem meaning="skipped" drawnAs=".is-dashed">
        <rect class="range is-dashed" x="-7" y="-7" width="14" height="14" rx="3" />
      </LegendItem>
      <LegendItem meaning="row" width={8}><circle r="3" /></LegendItem>
      <LegendItem meaning="row in the top 3" width={12}><circle class="best" r="5.5" /></LegendItem>
      {#if config.isFiltered}
        <LegendItem meaning="not on sale" width={8}><circle class="rejected" r="3" /></LegendItem>
      {/if}
      <LegendItem meaning="threshold"><line class="threshold" x1="-9" x2="9" /></LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
.sql {
  font-weight: 700;
}
.range {
  stroke: var(--edge);
}
.is-plain {
  fill: var(--card);
}
.is-active {
  fill: var(--active);
}
.is-data {
  fill: var(--calm);
}
.is-dashed {
  fill: none;
  stroke-dasharray: 3 3;
}
circle {
  color: var(--ink);
  fill: currentcolor;
}
.on-active {
  color: var(--on-active);
}
.rejected {
  fill: none;
  stroke: currentcolor;
}
.best {
  fill: var(--fresh);
  stroke: var(--card);
}
.threshold {
  stroke: var(--accent);
  stroke-width: 2;
}
text.note {
  fill: var(--accent);
  font-weight: 700;
}
@container (max-width: 559px) {
  .sql {
    font-size: 12px;
  }
}
</style>
