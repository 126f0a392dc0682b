<script lang="ts">
import CodeListing from '#drawing/CodeListing.svelte';
import DataCell from '#drawing/DataCell.svelte';
import { toPercent } from '#drawing/percent.ts';
import TwoLayouts from '#drawing/TwoLayouts.svelte';
import type { LinkState } from './engine.ts';
import { locateStub, type SymbolName } from './model.ts';

/** A function's PLT stub and GOT slot, with an arrow to the address in the slot. */
interface Props {
  symbol: SymbolName;
  /** File that the slot points into, and the vertical centre of that file's line. */
  target: { readonly name: string; readonly y: number } | null;
  /** Action of this frame, if it concerns this function. */
  action: LinkState['next'];
}
const { symbol, target, action }: Props = $props();
const { index, jump, push, resolve, slot } = $derived(locateStub(symbol));

const [MARGIN, WIDTH, STUB_Y, LINE_PX, SLOT_Y] = [0.045, 0.445, 89, 22, 179];
const left = $derived(index === 0 ? MARGIN : 1 - MARGIN - WIDTH);
const targetY = $derived(target?.y ?? STUB_Y + 1.5 * LINE_PX);

function listLines(layout: 'wide' | 'narrow') {
  const lines = [
    [
      jump,
      layout === 'wide' ? `jmp *${slot}` : 'jmp *slot',
      action === 'call' || action === 'jump',
    ],
    [push, `push ${index}`, action === 'push'],
    [resolve, layout === 'wide' ? 'jmp dynamic linker' : 'jmp linker', action === 'push'],
  ] as const;
  return lines.map(([address, code, isActive]) => ({
    text: `${layout === 'wide' ? `${address} ` : `…${address.slice(-2)}`} ${code}`,
    tone: isActive ? ('active' as const) : ('plain' as const),
  }));
}
const restingTone = $derived(target ? 'done' : 'plain');
</script>

<text class="small mono" x={toPercent(left)} dx="7" y={STUB_Y - 5}>{symbol}@plt</text>
<g class="code">
  <TwoLayouts>
    {#snippet children(layout)}
      <CodeListing
        title="PLT stub of {symbol}()"
        name="{layout} {symbol}"
        {left}
        width={WIDTH}
        y={STUB_Y}
        lineHeight={LINE_PX}
        lines={listLines(layout)}
      />
    {/snippet}
  </TwoLayouts>
</g>
<g class="slot">
  <DataCell
    name="slot {symbol}"
    {left}
    width={WIDTH}
    y={SLOT_Y}
    height={42}
    heading="slot {slot}"
    text={target ? `${target.name}:${symbol}` : push}
    tone={action === 'jump' || action === 'patch' ? 'active' : restingTone}
  />
</g>
<svg x={toPercent(index === 0 ? MARGIN : 1 - MARGIN)}>
  <path
    class={{ followed: action === 'jump' || action === 'patch' }}
    transform="scale({index === 0 ? 1 : -1} 1)"
    d="M0 {SLOT_Y + 21}h-13V{targetY}h12m-6-5 6 5-6 5"
  />
</svg>

<style>
svg {
  overflow: visible;
}
path {
  fill: none;
  stroke: var(--ink);
  stroke-width: 1.5;
}
.followed {
  stroke: var(--accent);
  stroke-width: 3;
}
@container (max-width: 659px) {
  .code,
  .slot {
    --stage-label: var(--stage-small);
  }
}
</style>
