<script lang="ts">
import DataCell from '#drawing/DataCell.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Machine from '#drawing/Machine.svelte';
import { toPercent } from '#drawing/percent.ts';
import Shelf from '#drawing/Shelf.svelte';
import {
  countDataShards,
  DISK_COUNT,
  isLost,
  LAYOUTS,
  OBJECT_BYTES,
  type ObjectState,
  readObject,
} from './engine.ts';
import { encode, type Shard, toHex } from './reed-solomon.ts';

/** A client, the shards that the store encodes or decodes, and each shard's disk below it. */
interface Props {
  state: ObjectState;
  /** Whether this step is a request of the client's. */
  isRequest: boolean;
}
const { state: current, isRequest }: Props = $props();
const { config, clients, shards, access, etag } = $derived(current);
const dataShards = $derived(countDataShards(current));
const usedDisks = $derived(LAYOUTS[config.layout][1]);
const isReplicated = $derived(config.layout === 'replicas');
/** All shards, including those of failed disks; none while the object is missing. */
const complete = $derived(
  etag && !isLost(current) ? encode(readObject(current).text, dataShards, usedDisks) : [],
);

/** Number of bytes in one line of a disk. */
const LINE_BYTES = 2;
const lines = $derived(OBJECT_BYTES / dataShards / LINE_BYTES);

const isParity = (disk: number) => !isReplicated && disk >= dataShards;
const format = (disk: number, bytes: Shard) =>
  isParity(disk) ? bytes.map(toHex).join(' ') : String.fromCharCode(...bytes);
const getTone = (disk: number): 'plain' | 'data' => (isParity(disk) ? 'plain' : 'data');
const isRepaired = (disk: number) => !isRequest && access.written.includes(disk);

/** Tests whether this step has computed a shard, because its disk could not supply it. */
const isRebuilt = (disk: number) =>
  !isReplicated &&
  access.read.length > 0 &&
  (isRepaired(disk) || (disk < dataShards && !access.read.includes(disk)));

function describeClient(): string {
  const { copy, response } = clients[0]!;
  if (!isRequest) return 'no request';
  if (copy) return `GET returns ${copy.text}`;
  return response === 'written' ? 'PUT LOCKSTEP' : 'GET fails';
}

function describeDisk(disk: number): readonly string[] {
  if (disk >= usedDisks) return ['unused'];
  if (shards[disk] === null) return ['failed'];
  return isReplicated ? ['replica'] : [isParity(disk) ? 'parity' : 'data', 'shard'];
}

function listBlocks(disk: number) {
  const shard = shards[disk];
  if (!shard) return [];
  return Array.from({ length: lines }, (_, i) => ({
    id: `disk ${disk} line ${i}`,
    text: format(disk, shard.slice(i * LINE_BYTES, (i + 1) * LINE_BYTES)),
    tone: isRepaired(disk) ? ('done' as const) : getTone(disk),
    from: `shard ${isReplicated ? 0 : disk}`,
  }));
}

describePicture(() => ({
  Client: describeClient(),
  Object: isLost(current) && 'lost',
}));
</script>

<svg x="15%" y="1" overflow="visible">
  <rect class="card" width="70%" height="52" rx="5" />
  <g transform="translate(16 15)"><Machine width={17} isHeadOnly /></g>
  <text class="lane" x="30" y="20">Client</text>
  <text x="7" y="43">{describeClient()}</text>
</svg>

<text class="lane" y="80">Object</text>
{#if isLost(current)}
  <text class="lane wrong" x="100%" y="80" text-anchor="end">object lost</text>
{:else if !isReplicated}
  <text class="small" x="100%" y="80" text-anchor="end">parity: computed from the data</text>
{/if}
<g class="shards">
  {#each { length: isReplicated ? 1 : usedDisks }, disk (disk)}
    {const shard = $derived(
      isReplicated || shards[disk] || isRebuilt(disk) ? complete[disk] : null,
    )}
    <DataCell
      name="shard {disk}"
      left={disk / DISK_COUNT + 0.005}
      width={(isReplicated ? usedDisks : 1) / DISK_COUNT - 0.01}
      y={88}
      height={36}
      tone={!shard ? 'empty' : isRebuilt(disk) ? 'done' : getTone(disk)}
      text={!shard ? '' : isParity(disk) && lines > 1 ? 'parity' : format(disk, shard)}
    />
  {/each}
</g>

{#each { length: DISK_COUNT }, disk (disk)}
  {const x = $derived(toPercent((disk + 0.5) / DISK_COUNT))}
  {#if access.read.includes(disk)}
    <svg {x} y="146" overflow="visible"><path d="M0 16v-32m-7 8 7-8 7 8" /></svg>
  {:else if access.written.includes(disk)}
    <svg {x} y="146" overflow="visible"><path d="M0-16v32m-7-8 7 8 7-8" /></svg>
  {/if}
  <Shelf
    title="Disk {disk + 1}, {describeDisk(disk).join(' ')}"
    name={String(disk + 1)}
    left={disk / DISK_COUNT + 0.005}
    width={1 / DISK_COUNT - 0.01}
    y={168}
    height={102}
    columns={1}
    rows={lines}
    blocks={listBlocks(disk)}
    isCrashed={shards[disk] === null}
  />
  {#each describeDisk(disk) as word, line (line)}
    <text
      class={['small', { wrong: shards[disk] === null }]}
      {x}
      y={285 + 15 * line}
      text-anchor="middle"
    >
      {word}
    </text>
  {/each}
{/each}

<style>
.card {
  fill: var(--card);
  stroke: var(--edge);
}
path {
  fill: none;
  stroke: var(--accent);
  stroke-width: 3;
}
@container (max-width: 559px) {
  .shards {
    --stage-label: 13px;
  }
}
</style>
