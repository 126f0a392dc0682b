<script lang="ts" module>
/** CSS pixels. */
export const CONFIGURATION_HEIGHT = 180;
</script>

<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import Machine from '#drawing/Machine.svelte';
import type { CustomState } from '../../engine/custom/engine.ts';
import { listInboxes } from './buffer-view.ts';

/** A card for each process, above the messages that are in flight to it. */
interface Props {
  current: CustomState;
  previous: CustomState;
}
const { current, previous }: Props = $props();
const inboxes = $derived(listInboxes(current, previous));

/** CSS pixels. */
const CARD_HEIGHT = 78;
const BUFFER_TOP = 104;
const ROW_HEIGHT = 24;
const getRowTop = (row: number) => BUFFER_TOP + 3 + row * ROW_HEIGHT;

describePicture(() => ({
  Processes: [
    ['Process', 'Input', 'State', 'Messages waiting for it'],
    ...current.processes.map(({ input, output, stopped }, p) => {
      const { messages, omittedCount } = inboxes[p]!;
      const texts = [
        ...messages.map(({ from, text }) => `from p${from}: ${text}`),
        ...(omittedCount > 0 ? [`${omittedCount} older`] : []),
      ];
      return [
        `p${p}`,
        input ?? 'not set',
        stopped ? 'crashed' : output === null ? 'undecided' : `decided ${output}`,
        texts.join('; ') || 'none',
      ];
    }),
  ],
}));
</script>

<text class="small" y={BUFFER_TOP - 7}>
  <tspan class="title">Message buffer</tspan>, by receiver (sender: message)
</text>
{#each current.processes as { input, output, stopped }, p (p)}
  {@const { messages, omittedCount } = inboxes[p]!}
  <svg x="{p * 33.8}%" width="32.4%" overflow="visible" data-process={p}>
    <rect
      class="card"
      class:active={current.lastProcess === p}
      data-shared-id="process {p}"
      width="100%"
      height={CARD_HEIGHT}
      rx="4"
    />
    <g transform="translate(24 24)"><Machine width={32} isHeadOnly isSilent={stopped} /></g>
    <text class="lane" x="48" y="21">p{p}</text>
    <text class="small" class:crashed={stopped} x="48" y="38">
      {stopped ? 'crashed' : `input ${input ?? '?'}`}
    </text>
    <g
      class="decision output-{output ?? 'none'}"
      data-shared-id="decision {p}"
      data-motion-phase="2"
    >
      <rect x="5%" y="49" width="90%" height="23" rx={output === 0 ? 11.5 : 3} />
      <text x="50%" y="65">{output === null ? 'undecided' : `decided ${output}`}</text>
    </g>
    <rect class="card" y={BUFFER_TOP} width="100%" height="76" rx="4" />
    {#each messages as { id, from, text, isNew }, row (id)}
      <g
        class="message"
        class:new={isNew}
        data-shared-id="packet {id}"
        data-from="process {from}"
        data-to="process {p}"
      >
        <rect x="2%" y={getRowTop(row)} width="96%" height="22" rx="11" />
        <text x="50%" y={getRowTop(row) + 15.5}>p{from}: {text}</text>
      </g>
    {:else}
      <text class="small centred" x="50%" y={getRowTop(1) + 15.5}>none for p{p}</text>
    {/each}
    {#if omittedCount > 0}
      <text class="small centred" x="50%" y={getRowTop(messages.length) + 15.5}>
        and {omittedCount} older
      </text>
    {/if}
  </svg>
{/each}

<style>
.title {
  font-weight: 700;
  fill: var(--ink);
}
.card {
  fill: var(--card);
}
.active {
  fill: var(--active-wash);
  stroke: var(--active-line);
  stroke-width: 1.5;
}
text.small.crashed {
  font-weight: 700;
  fill: var(--danger-ink);
}
.centred,
g > text {
  text-anchor: middle;
}
g > text {
  font-size: 13px;
  font-weight: 700;
}
.output-none rect {
  fill: none;
  stroke: var(--edge);
  stroke-dasharray: 3 3;
}
.output-none text {
  font-weight: 400;
}
.output-0 rect {
  fill: var(--a-wash);
  stroke: var(--a);
}
.output-0 text {
  fill: var(--a-ink);
}
.output-1 rect {
  fill: var(--b-wash);
  stroke: var(--b);
}
.output-1 text {
  fill: var(--b-ink);
}
.message rect {
  fill: var(--board);
  stroke: var(--edge);
}
.new rect {
  fill: var(--active);
  stroke: var(--active-line);
}
.new text {
  fill: var(--on-active);
}
</style>
