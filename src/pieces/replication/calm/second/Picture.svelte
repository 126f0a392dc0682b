<script lang="ts">
import Switch from '#drawing/controls/Switch.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import OrderGrid from '#drawing/OrderGrid.svelte';
import { beginsWith, listOrders, type OrderTile } from '#drawing/order-grid.ts';
import Stage from '#drawing/Stage.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import {
  abbreviate,
  type CalmConfig,
  type calmEngine,
  configSchema,
  getAnswer,
  getName,
  MESSAGES,
  QUERIES,
} from './engine.ts';
import Replica from './Replica.svelte';

/** The query, both replicas, and the outcome of every order of arrival. */
const stage = getStage<typeof calmEngine>();
const { frame, controller } = $derived(stage);
const { config, received } = $derived(frame.state);

const ORDERS = listOrders([...MESSAGES.keys()]);
const TONES = { none: 'neutral', no: 'neutral', yes: 'good', retracted: 'bad' } as const;
const QUERY_NAMES = { added: 'Ever added 2?', contains: 'Has item x?', three: 'Has 3 items?' };
const getKind = (query: CalmConfig['query']): string =>
  QUERIES[query].isMonotonic ? 'monotonic' : 'not monotonic';
const QUERY_OPTIONS = configSchema.entries.query.options.map(
  (query) => [query, `${QUERY_NAMES[query]}\n${getKind(query)}`] as const,
);
const MANIFEST_OPTIONS = [
  [false, 'off'],
  [true, 'on'],
] as const;
const ACTIONS = [0, 1].flatMap((replica) =>
  MESSAGES.map(
    (_, message) =>
      [
        { type: 'deliver', replica, message },
        `${abbreviate(message)} to\u00a0${getName(replica)}`,
      ] as const,
  ),
);

/** Replica whose possible orders are outlined: the last one to receive a message. */
const outlined = $derived(frame.action?.replica ?? 0);
const tiles: readonly OrderTile[] = $derived(
  ORDERS.map((order) => ({
    text: order.map(abbreviate).join(' '),
    tone: TONES[getAnswer(config, order)],
    isCurrent: beginsWith(order, received[outlined]!),
  })),
);
const retractions = $derived(tiles.filter(({ tone }) => tone === 'bad').length);

const configure = (change: Partial<CalmConfig>) =>
  controller?.configure?.({ ...config, ...change });

describePicture(() => ({
  Query: QUERIES[config.query].text,
}));
</script>

<Stage height={302} panelWidth={350} isPanelBrief>
  {#snippet picture()}
    <text class="lane" y="14">Query: {QUERIES[config.query].text}</text>
    {#each received as messages, replica (replica)}
      <Replica
        {config}
        {replica}
        received={messages}
        isActive={frame.action?.replica === replica}
      />
    {/each}
    <OrderGrid
      title="{retractions} of the 24 orders of arrival need a retraction"
      {tiles}
      y={163}
    />
  {/snippet}
  {#snippet panel()}
    <Moves actions={ACTIONS} columns={4} />
    <div class="by-hand">
      <Switch
        label="Query"
        labelPlace="hidden"
        isStretched
        options={QUERY_OPTIONS}
        value={config.query}
        onchange={(query) => configure({ query })}
      />
      <Switch
        label="Wait for a manifest"
        options={MANIFEST_OPTIONS}
        value={config.hasManifest}
        onchange={(hasManifest) => configure({ hasManifest })}
      />
    </div>
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['fresh', 'yes'],
        ['danger', 'retracted'],
        ['card', 'never yes'],
      ]}
      outlines={[['bold', `orders still possible at replica ${getName(outlined)}`]]}
    />
  {/snippet}
</Stage>

<style>
div {
  display: grid;
  gap: 4px;
  margin-top: 6px;
}
</style>
