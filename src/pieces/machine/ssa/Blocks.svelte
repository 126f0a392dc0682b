<script lang="ts">
import CodeListing from '#drawing/CodeListing.svelte';
import { toPercent } from '#drawing/percent.ts';
import { getBlockingLoad, type OptimizerState } from './engine.ts';
import { type BlockName, formatInstruction, listRemaining } from './ir.ts';

/** The control-flow graph: four blocks as a diamond, with the phis' operands on their edges. */
interface Props {
  name: string;
  state: OptimizerState;
  previous: OptimizerState;
  left: number;
  width: number;
  /** Share of the width that the first and the last block take. */
  middleWidth: number;
}
const { name, state, previous, left, width, middleWidth }: Props = $props();

const LINE_HEIGHT = 19;
const blocks = $derived([
  { block: 'entry', from: (1 - middleWidth) / 2, share: middleWidth, y: 18, capacity: 3 },
  { block: 'then', from: 0, share: 0.48, y: 103, capacity: 4 },
  { block: 'else', from: 0.52, share: 0.48, y: 103, capacity: 4 },
  { block: 'join', from: (1 - middleWidth) / 2, share: middleWidth, y: 215, capacity: 6 },
] as const);
const phis = $derived(listRemaining(state.code).filter(({ opcode }) => opcode === 'phi'));
const toX = (share: number) => toPercent(left + share * width);

function listLines(block: BlockName) {
  const [noted, note = ''] = state.last?.rewrite?.note ?? [];
  return state.code.flatMap((instruction, i) => {
    if (instruction.block !== block) return [];
    const { isDeleted = false } = instruction;
    const text = formatInstruction(instruction);
    if (instruction === getBlockingLoad(state)) {
      return { text, result: 'unknown', tone: 'wrong' as const };
    }
    const result = block === 'join' && noted && instruction.name === noted ? note : '';
    const isChanged = instruction !== previous.code[i];
    const tone = isChanged ? ('active' as const) : isDeleted ? ('waiting' as const) : 'plain';
    return { text, result, isDeleted, tone } as const;
  });
}
</script>

{#snippet edge(x: number, from: number, to: number)}
  <line x1={toX(x)} x2={toX(x)} y1={from} y2={to - 4} />
  <svg x={toX(x)} y={to}><path d="M-5-9 0 0 5-9z" /></svg>
{/snippet}

{#each [0.4, 0.6] as x, side (x)}
  {@render edge(x, 78, 102)}
  {@render edge(x, 182, 214)}
  {#each phis as { name: phi, operands }, i (phi)}
    <text
      class="operand mono"
      data-shared-id="{name} {phi} {side}"
      x={toX(x)}
      dx={side ? 9 : -9}
      y={195 + i * 14}
      text-anchor={side ? 'start' : 'end'}
    >
      {phi}={operands[side]}
    </text>
  {/each}
{/each}
{#each blocks as { block, from, share, y, capacity } (block)}
  <text
    class="block-name"
    x={toX(block === 'else' ? 1 : from)}
    y={y - 5}
    text-anchor={block === 'else' ? 'end' : 'start'}
  >
    {block}
  </text>
  <rect
    fill="var(--card)"
    x={toX(from)}
    y={y - 1}
    width={toPercent(share * width)}
    height={capacity * LINE_HEIGHT + 4}
    rx="4"
  />
  <CodeListing
    title="Basic block “{block}”"
    name="{name} {block}"
    left={left + from * width}
    width={share * width}
    {y}
    lines={listLines(block)}
    {capacity}
    lineHeight={LINE_HEIGHT}
  />
{/each}

<style>
svg {
  overflow: visible;
}
line {
  stroke: var(--edge);
  stroke-width: 2;
}
path {
  fill: var(--edge);
}
.block-name,
.operand {
  font-size: var(--stage-small);
  font-weight: 700;
}
text.operand {
  fill: var(--accent);
}
</style>
