<script lang="ts">
import DataCell from '#drawing/DataCell.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Machine from '#drawing/Machine.svelte';
import { toPercent } from '#drawing/percent.ts';
import { CLIENTS, type ObjectState, readObject } from './engine.ts';

/** The latest requests of two clients, above the counter that both increment. */
interface Props {
  /** States from the first frame to the current one. */
  history: readonly ObjectState[];
}
const { history }: Props = $props();
const current = $derived(history.at(-1)!);
const previous = $derived(history.at(-2) ?? current);

const MAX_REQUESTS = 4;

/** Lists a client's requests, each of which has replaced that client's state. */
const listRequests = (client: number) =>
  history.slice(1).flatMap(({ clients, config }, i) => {
    const [before, { copy, response }] = [history[i]!.clients[client]!, clients[client]!];
    if (before === clients[client]) return [];
    if (copy) return [{ request: 'GET', reply: `${Number(copy.text)}, ETag ${copy.etag}` }];
    const condition = config.isConditional ? `, If-Match ${before.copy!.etag}` : '';
    const request = `PUT ${Number(before.copy!.text) + 1}${condition}`;
    return [{ request, reply: response === 'rejected' ? '412, rejected' : '200 OK' }];
  });

const value = $derived(Number(readObject(current).text));
const increments = $derived(history.filter(({ access }) => access.written.length > 0).length);
const tone = $derived(current.etag === previous.etag ? 'data' : 'active');

describePicture(() => ({
  ...Object.fromEntries(
    CLIENTS.map((name, client) => [
      `Requests of client ${name}`,
      listRequests(client).map(({ request, reply }) => `${request}: ${reply}`),
    ]),
  ),
}));
</script>

{#each CLIENTS as name, client (name)}
  {const isActive = $derived(current.clients[client] !== previous.clients[client])}
  <svg x={toPercent(client * 0.51)} y="1" overflow="visible">
    <rect class={['card', { active: isActive }]} width="49%" height="176" rx="5" />
    <g transform="translate(16 15)"><Machine width={17} isHeadOnly /></g>
    <text class="lane" x="30" y="20">Client {name}</text>
    {#each listRequests(client).slice(-MAX_REQUESTS) as { request, reply }, i (i)}
      <text class="message" x="6" y={44 + 36 * i} font-weight="700">{request}</text>
      <text class="message" x="6" y={60 + 36 * i}>→ {reply}</text>
    {:else}
      <text class="message" x="6" y="44">wants to add 1</text>
    {/each}
  </svg>
  {#if isActive}
    <svg x={toPercent(client * 0.51 + 0.245)} y="196" overflow="visible">
      <path
        d={current.clients[client]!.copy ? 'M0 14v-28m-7 8 7-8 7 8' : 'M0-14v28m-7-8 7 8 7-8'}
      />
    </svg>
  {/if}
{/each}

<rect class="well" y="214" width="100%" height="88" rx="5" />
<text class="lane" x="8" y="234">In the store</text>
{#if value < increments}
  <text class="lane wrong" x="100%" dx="-8" y="234" text-anchor="end">should be {increments}</text>
{/if}
<DataCell
  title
  name="counter"
  left={0.02}
  width={0.47}
  y={243}
  height={50}
  tone={value < increments ? 'lost' : tone}
  heading="counter"
  text={value}
/>
<DataCell
  title
  name="etag"
  left={0.51}
  width={0.47}
  y={243}
  height={50}
  {tone}
  heading="ETag (version tag)"
  text={current.etag!}
/>

<style>
.card {
  fill: var(--card);
  stroke: var(--edge);
}
.active {
  fill: var(--active-wash);
  stroke: var(--active-line);
  stroke-width: 2;
}
path {
  fill: none;
  stroke: var(--accent);
  stroke-width: 3;
}
@container (max-width: 559px) {
  .message {
    font-size: var(--stage-small);
    font-weight: 400;
  }
}
</style>
