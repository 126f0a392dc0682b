<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import Legend from '#drawing/Legend.svelte';
import Stage from '#drawing/Stage.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import Outcome from '../../kit/Outcome.svelte';
import { type checkerEngine, describeVerdict, isDone, listFoundErrors } from './engine.ts';
import Loans from './Loans.svelte';
import { getText, STATEMENTS } from './loans.ts';
import Memory from './Memory.svelte';

/** The program with its loans, the checker's verdict, and the memory that the checker protects. */
const stage = getStage<typeof checkerEngine>();
const { frame } = $derived(stage);
const { state } = $derived(frame);

const MENUS = {
  method: [
    'Call on v',
    [
      ['len', 'v.len()'],
      ['push', 'v.push(5)'],
    ],
  ],
  loanEnd: [
    'Loans end',
    [
      ['last-use', 'at the last use'],
      ['block', 'with the block'],
    ],
  ],
} as const;
const RULES = [
  ['Shared', 'ok', '✕ E0502'],
  ['Mutable', '✕ E0502', '✕ E0499'],
] as const;

const moves = $derived(
  (['show', 'direct'] as const).flatMap((name) => {
    const [statement, text] = [STATEMENTS.indexOf(name), getText(name, state.config)];
    return [
      [{ type: 'raise', statement }, `Move ${text} ↑`],
      [{ type: 'lower', statement }, `Move ${text} ↓`],
    ] as const;
  }),
);
const outcome = $derived.by(() => {
  const error = listFoundErrors(state).at(-1);
  if (error) {
    const { code, line, loan } = error;
    const text = `${code}: ${loan.reference} still borrows v on line ${line + 1}.`;
    return { tone: 'bad', text, detail: `That loan is live until line ${loan.end + 1}.` } as const;
  }
  if (isDone(state)) return { tone: 'good', text: describeVerdict(state) } as const;
  return { text: `${state.checked} of ${state.order.length} lines checked.` };
});
</script>

<Stage height={338}>
  {#snippet picture()}
    <g class="is-wide-only"><Loans {state} isWide /></g>
    <g class="is-narrow-only"><Loans {state} isWide={false} /></g>
    <Outcome y={194} {...outcome} />
    <line class="rule" x2="100%" y1="208" y2="208" />
    <Memory {state} y={228} />
  {/snippet}
  {#snippet panel()}
    <Moves actions={moves} columns={2} />
    <ConfigMenus menus={MENUS} />
    <p><b>Access to v during a loan</b></p>
    <StateTable columns={['shared loan', 'mutable loan']} rows={RULES} />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['blue', 'a’s loan is live'],
        ['pink', 'b’s loan is live'],
        ['active', 'just checked'],
      ]}
      outlines={[['dashed', 'not in use']]}
    />
  {/snippet}
</Stage>

<style>
@container (min-width: 560px) {
  .is-narrow-only {
    display: none;
  }
}
</style>
