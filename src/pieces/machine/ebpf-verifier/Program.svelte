<script lang="ts">
import CodeListing from '#drawing/CodeListing.svelte';
import { toPercent } from '#drawing/percent.ts';
import { getGuard, getVerdict, type VerifierState } from './engine.ts';
import { formatGuard, formatRange, getKnownRange, isBranch, LINE } from './verifier.ts';

/** The instructions with the verifier's result for each, and on a wide screen their source. */
const { state, isWide }: { state: VerifierState; isWide: boolean } = $props();

const [TOP, LINE_HEIGHT, MARGIN] = [19, 23, 0.04];
const left = $derived(isWide ? 0.41 : MARGIN);
const guard = $derived(getGuard(state));
const type = $derived(`u${state.config.width * 8}`);
const known = $derived(formatRange(getKnownRange(guard, state.config)));

const source = $derived([
  'p = buffer;',
  `${guard.operator === 's>' ? 's64' : 'u64'} i = *(u64 *)p;`,
  isBranch(guard) ? `if (i > ${guard.operand}) goto out;` : `i ${guard.operator} ${guard.operand};`,
  'p += i;',
  `x = *(${type} *)p;`,
  'out: return 0;',
]);
const lines = $derived(
  [
    ['r1 = buffer', 'offset 0'],
    ['r2 = *(u64 *)r1', 'r2: any value'],
    [`${formatGuard(guard)}${isBranch(guard) ? ' goto 6' : ''}`, `r2: ${known}`],
    ['r1 += r2', `offset ${known}`],
    [`r0 = *(${type} *)r1`, 'in bounds'],
    ['r0 = 0; exit', state.steps > LINE.exit + 1 ? 'both paths safe' : 'path safe'],
  ].map(([text = '', result = ''], line) => {
    if (line >= state.steps) return { text, tone: 'waiting' } as const;
    if (line < Math.min(state.steps - 1, LINE.exit))
      return { text, result, tone: 'plain' } as const;
    return getVerdict(state) === 'rejected'
      ? ({ text, result: 'rejected', tone: 'wrong' } as const)
      : ({ text, result, tone: 'active' } as const);
  }),
);
</script>

{#each lines as _, line (line)}
  <text
    class="small"
    x={toPercent(left - 0.012)}
    y={TOP + line * LINE_HEIGHT + 16}
    text-anchor="end"
  >
    {line + 1}
  </text>
{/each}
<text class="small" x={toPercent(left)} y="13">eBPF instructions</text>
<text class="small" x="100%" y="13" text-anchor="end">The verifier knows</text>
<g class={['code', { wide: isWide }]}>
  {#if isWide}
    <text class="small" y="13">Source in C</text>
    <CodeListing
      title="Source in C"
      name="source"
      left={0}
      width={left - MARGIN}
      y={TOP}
      lines={source.map((text) => ({ text, tone: 'plain' }))}
      lineHeight={LINE_HEIGHT}
    />
  {/if}
  <CodeListing
    title="eBPF instructions, and what the verifier knows"
    name={isWide ? 'wide' : 'narrow'}
    {left}
    width={1 - left}
    y={TOP}
    {lines}
    lineHeight={LINE_HEIGHT}
  />
</g>

<style>
.code {
  --stage-small: 12px;
}
.wide {
  --stage-small: 13px;
  --stage-label: 14px;
}
</style>
