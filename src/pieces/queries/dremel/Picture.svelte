<script lang="ts">
import Cells from '#drawing/Cells.svelte';
import Legend from '#drawing/Legend.svelte';
import Stage from '#drawing/Stage.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import { getStage } from '#player/stage-context.ts';
import KeyField from '../../kit/KeyField.svelte';
import Band from './Band.svelte';
import { type columnEngine, getOrders } from './engine.ts';
import { COLUMNS, ORDERS_FORMAT, type Order } from './orders.ts';
import { listAssembled, listOriginal, listPath, listStored } from './view.ts';

/** The original orders, the stored column, and the orders that the reader assembles from it. */
const stage = getStage<typeof columnEngine>();
const { frame, controller } = $derived(stage);
const column = $derived(frame.state);
const { config, entries, writtenCount, readCount } = $derived(column);
const written = $derived(frame.action?.type === 'write' ? writtenCount - 1 : null);
const read = $derived(frame.action?.type === 'read' ? readCount - 1 : null);
const current = $derived(written ?? read);
const currentOrder = $derived(
  entries.slice(0, (current ?? -1) + 1).filter(({ repetition }) => repetition === 0).length - 1,
);

const counted = $derived(
  current === null || config.omitted === 'definition' ? undefined : entries[current],
);

const MENUS = {
  column: ['Column', COLUMNS.map((name) => [name, `items.${name}`] as const)],
} as const;

function formatOrder({ items }: Order): string {
  const lines = items?.map(({ sku, tags }) => `\n {sku: ${sku}, tags: ${formatList(tags)}}`);
  return `{items: ${formatList(lines ?? null)}}`;
}
const formatList = (list: readonly string[] | null) => (list ? `[${list.join(', ')}]` : 'null');
</script>

<Stage height={384} panelWidth={310} hasLaneNames>
  {#snippet picture()}
    {const entryCount = $derived(entries.length)}
    <g class="bands">
      <Band title="Original orders" y={0} rows={listOriginal(column, written)} {entryCount} />
      <text class="title" x="-44" y="120">
        {#if counted}Path of entry {current! + 1}: d = {counted.definition}<tspan
            class="is-wide-only"
          >
            , the number of parts that exist
          </tspan>
        {:else}d counts the parts of a path that exist{/if}
      </text>
      <Cells
        title={null}
        name="path"
        rows={[listPath(column, counted)]}
        y={127}
        rowHeight={42}
        hasHollowSlots
      />
      <Band
        title="Stored column: {config.column}"
        y={174}
        rows={listStored(column, current)}
        {entryCount}
      />
      <Band title="Orders read back" y={282} rows={listAssembled(column, read)} {entryCount} />
    </g>
  {/snippet}
  {#snippet field()}
    <KeyField
      label="Your orders"
      format={ORDERS_FORMAT}
      example={config.orders ?? '[[a, b], [], [c]], null'}
      isDisabled={!controller}
      buttons={[
        [
          'Store',
          (orders) =>
            controller?.configure?.({ ...config, orders }, { startsNewRun: true, pace: 'end' }),
        ],
      ]}
    />
  {/snippet}
  {#snippet panel()}
    <ConfigMenus menus={MENUS} />
    <strong>The original orders</strong>
    {#each getOrders(config) as order, i (i)}
      <code class={{ current: i === currentOrder }}>{formatOrder(order)}</code>
    {/each}
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['active', 'this step'],
        ['calm', 'stored'],
        ['fresh', 'restored'],
        ['danger', 'wrong'],
      ]}
    />
  {/snippet}
</Stage>

<style>
/* The names of the rows are short, and the boxes need the width. */
:global(.sheet.names):has(.bands) {
  --names: max(44px, 3.4 * var(--min-font, 0px));
}
.title {
  font-size: 14px;
  font-weight: 700;
}
strong {
  display: block;
  margin: 8px 0 2px;
}
code {
  display: block;
  padding: 1px 3px;
  background: none;
  font: 12.5px / 1.35 var(--mono);
  white-space: pre-wrap;
}
.current {
  background: var(--active-wash);
}
</style>
