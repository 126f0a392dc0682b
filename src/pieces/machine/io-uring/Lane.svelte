<script lang="ts">
import type { Snippet } from 'svelte';
import { formatCount } from '#core/format.ts';
import Cells from '#drawing/Cells.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import type { Operation, Server } from './model.ts';

/** One server: user space above, the kernel below, and an arrow for each system call of the batch. */
interface Props {
  name: string;
  server: Server;
  /** The server in the previous frame. */
  before: Server;
  sockets: readonly number[];
  /** Position of each system call in the batch, as a fraction of the width. */
  arrows: readonly number[];
  /** Distance from the top of user space to the kernel's operations, in CSS pixels. */
  depth: number;
  /** Whether the first call performs all reads, and the second all writes. */
  isBatched?: boolean;
  children: Snippet;
}
const { name, server, before, sockets, arrows, depth, isBatched, children }: Props = $props();

const TOP = 22;
const tip = $derived(TOP + depth - (isBatched ? 8 : 1));
const boundary = $derived(TOP + depth / 2 + 14);
const newCalls = $derived(server.calls.length - before.calls.length);

function getCell(kind: Operation['kind'], socket: number) {
  const index = server.performed.findIndex((each) => each.kind === kind && each.socket === socket);
  const tone = index >= before.performed.length ? 'active' : 'done';
  return { text: `${kind[0]}${socket}`, tone: index < 0 ? 'dashed' : tone } as const;
}

describePicture(() => ({
  [`${name} server`]: `${formatCount(server.calls.length, 'system call')}, ${server.performed.length} reads and writes done`,
}));
</script>

<text class="lane" y="15">{name} server</text>
<text class="lane" x="100%" y="15" text-anchor="end">
  {formatCount(server.calls.length, 'system call')} so far
</text>
<rect class="user" y={TOP} width="100%" height={boundary - TOP} />
<rect class="well" y={boundary} width="100%" height={TOP + depth + 32 - boundary} />
<line class="wire" x2="100%" y1={boundary} y2={boundary} />
<text class="small" x="5" y={TOP + 15}>user space</text>
<text class="small" x="5" y={TOP + depth + 20}>kernel</text>
{#each arrows as x, i (i)}
  <svg x={toPercent(x)} class={{ latest: i >= arrows.length - newCalls }}>
    <path d="M-2 {TOP + 46}V{tip - 9}h-4l6 9 6-9h-4V{TOP + 46}z" />
  </svg>
  {#if isBatched}
    <g class={['branches', { latest: i >= arrows.length - newCalls }]}>
      <rect x={toPercent(0.195 + 0.4 * i)} y={tip} width="39%" height="3" />
      {#each sockets as _, slot (slot)}
        <svg x={toPercent(0.19 + 0.4 * (i + (slot + 0.5) / sockets.length))} y={tip + 2}>
          <path d="M-5 0H5L0 6z" />
        </svg>
      {/each}
    </g>
  {/if}
{/each}
<Cells
  title={null}
  name="{name} operation"
  rows={[
    (['read', 'write'] as const).flatMap((kind) => sockets.map((socket) => getCell(kind, socket))),
  ]}
  left={0.19}
  right={0.99}
  y={TOP + depth}
  rowHeight={31}
/>
{@render children()}

<style>
.user {
  fill: var(--card);
}
svg {
  overflow: visible;
}
svg,
.branches {
  fill: var(--ink);
}
.latest,
.latest svg {
  fill: var(--active);
  stroke: var(--active-line);
}
</style>
