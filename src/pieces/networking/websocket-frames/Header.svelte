<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import LetterRow from '#drawing/LetterRow.svelte';
import { toPercent } from '#drawing/percent.ts';
import { listBytes, type MessageState } from './engine.ts';
import { toBits } from './frame.ts';

/** The bits of the current frame's first two bytes, with the names of their fields. */
const { message }: { message: MessageState } = $props();

const BITS = 16;
const FIELDS = [
  ['FIN', 0, 1],
  ['RSV', 1, 4],
  ['opcode', 4, 8],
  ['MASK', 8, 9],
  ['length', 9, 16],
] as const;

const bytes = $derived(listBytes(message));
const frame = $derived(bytes[Math.max(0, message.written - 1)]!.frame);
const start = $derived(bytes.findIndex((byte) => byte.frame === frame));
const cells = $derived(
  frame.header.flatMap((byte, i) =>
    [...toBits(byte)].map((text) =>
      start + i < message.written
        ? ({ text, tone: start + i >= message.before ? 'active' : 'data' } as const)
        : null,
    ),
  ),
);

describePicture(() => ({
  'Header of the frame, in bits': FIELDS.map(
    ([name, from, to]) =>
      `${name}: ${
        cells
          .slice(from, to)
          .map((cell) => cell?.text)
          .join('') || 'not written'
      }`,
  ),
}));
</script>

<text class="heading" y="12">Header of frame {message.frames.indexOf(frame) + 1}, in bits</text>
<LetterRow title={null} {cells} y={19} height={26} />
{#each FIELDS as [name, from, to] (name)}
  <line x1={toPercent((from + 0.1) / BITS)} x2={toPercent((to - 0.1) / BITS)} y1="50" y2="50" />
  <text class="small" x={toPercent((from + to) / 2 / BITS)} y="65" text-anchor="middle">
    {name}
  </text>
{/each}

<style>
line {
  stroke: var(--edge);
  stroke-width: 2;
}
</style>
