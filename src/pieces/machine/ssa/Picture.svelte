<script lang="ts">
import CodeListing from '#drawing/CodeListing.svelte';
import CompareBars from '#drawing/CompareBars.svelte';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Stage from '#drawing/Stage.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import Outcome from '../../kit/Outcome.svelte';
import Blocks from './Blocks.svelte';
import { getBlockingLoad, getNextPass, type optimizerEngine, PIPELINES } from './engine.ts';
import { listRemaining } from './ir.ts';

/** The function's source and the pipeline, beside its control-flow graph. */
const stage = getStage<typeof optimizerEngine>();
const { frame, previous } = $derived(stage);
const { state } = $derived(frame);

const MENUS = {
  order: [
    'Pass order',
    [
      ['sccp-twice', 'sccp runs twice'],
      ['mem2reg-first', 'mem2reg first'],
      ['sccp-first', 'sccp once, first'],
    ],
  ],
  addend: [
    'Else branch',
    [
      [1, 'x = 1 + 1'],
      [2, 'x = 1 + 2'],
    ],
  ],
} as const;
const ACTIONS = [
  [{ type: 'mem2reg' }, 'Step mem2reg'],
  [{ type: 'sccp' }, 'Step sccp'],
  [{ type: 'dce' }, 'Step dce'],
] as const;

const source = $derived([
  'if (c) {',
  '  x = 2;',
  '  y = 1;',
  '} else {',
  `  x = 1 + ${state.config.addend};`,
  '  y = 5;',
  '}',
  'u = y * y;',
  'return x * 3 + y;',
]);
/** The source in three lines: each branch, and the rest. */
const shortSource = $derived(source.join(' ').replace(/ +/g, ' ').replaceAll('} ', '}\n'));
const pipeline = $derived(
  PIPELINES[state.config.order].map((pass, i) => {
    const isDone = i < state.sizes.length;
    const isRunning = i === previous.state.sizes.length && state.last?.pass === pass;
    const tone = isRunning ? 'active' : isDone ? 'plain' : 'waiting';
    return { text: pass, result: isDone ? state.sizes[i]! : '', tone } as const;
  }),
);
const remaining = $derived(listRemaining(state.code));
const counts = $derived(
  Object.entries({
    Memory: ['alloca', 'store', 'load'],
    Arithmetic: ['add', 'mul'],
    Phi: ['phi'],
    'Branch, return': ['br', 'ret'],
  }).map(([name, opcodes]) => ({
    name,
    value: remaining.filter(({ opcode }) => opcodes.includes(opcode)).length,
  })),
);
const outcome = $derived.by(() => {
  if (getBlockingLoad(state))
    return { tone: 'bad', text: 'sccp does not know the loaded value.' } as const;
  const product = remaining.find(({ name }) => name === '%m');
  if (!product) return { tone: 'good', text: 'x * 3 is now the constant 6.' } as const;
  if (!getNextPass(state) && product.operands[0] === 2) {
    return { tone: 'bad', text: 'No pass is left to compute 2 × 3.' } as const;
  }
  return { text: 'x * 3 is computed at run time.' };
});
</script>

<Stage height={354}>
  {#snippet picture()}
    <g class="is-wide-only code">
      <text class="small" y="13">Source code</text>
      <CodeListing
        title="Source code"
        name="source"
        left={0}
        width={0.3}
        y={18}
        lines={source.map((text) => ({ text, tone: 'plain' }))}
        lineHeight={21}
      />
      <text class="small" y="236">Pass</text>
      <text class="small" x="30%" y="236" text-anchor="end">Instructions after it</text>
      <CodeListing
        title="Passes, with the instructions left after each"
        name="passes"
        left={0}
        width={0.3}
        y={241}
        lines={pipeline}
        capacity={4}
        lineHeight={22}
      />
      <Blocks
        name="wide"
        {state}
        previous={previous.state}
        left={0.33}
        width={0.67}
        middleWidth={0.9}
      />
      <text class="small" x="96.5%" y="13" text-anchor="end">LLVM IR, in four basic blocks</text>
    </g>
    <g class="is-narrow-only blocks">
      <Blocks name="narrow" {state} previous={previous.state} left={0} width={1} middleWidth={1} />
    </g>
    <Outcome y={349} {...outcome} isAtRight />
  {/snippet}
  {#snippet panel()}
    <Moves actions={ACTIONS} />
    <ConfigMenus menus={MENUS} />
    <CompareBars
      title="{remaining.length} of 16 instructions remain"
      bars={counts}
      max={8}
      format={String}
      isCompact
    />
    <p>
      <b>mem2reg</b> moves variables out of memory, <b>sccp</b> propagates constants, and <b>dce</b> deletes
      unused code.
    </p>
  {/snippet}
  {#snippet legend()}
    <Legend colours={[['active', 'changed in this step']]}>
      <LegendItem meaning="deleted" width={24} drawnAs=".deleted">
        <text y="5" text-anchor="middle" fill="var(--soft)" text-decoration="line-through">
          %x
        </text>
      </LegendItem>
      <LegendItem meaning="phi’s value from this block" width={24}>
        <text y="5" text-anchor="middle" fill="var(--accent)" font-weight="700">=1</text>
      </LegendItem>
    </Legend>
    <p class="is-narrow-only source">Source <code>{shortSource}</code></p>
  {/snippet}
</Stage>

<style>
.code {
  --stage-label: 14px;
}
.code :global(.listing-line .mono) {
  white-space: pre;
}
.blocks {
  --stage-small: 12px;
}
.source code {
  font-size: 12px;
  white-space: pre;
}
.source {
  display: flex;
  align-items: baseline;
  gap: 6px;
  margin: 6px 0 0;
  font-size: 13px;
  line-height: 1.25;
}
@container (min-width: 560px) {
  .is-narrow-only {
    display: none;
  }
}
</style>
