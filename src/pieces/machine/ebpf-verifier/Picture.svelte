<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import Stage from '#drawing/Stage.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import Outcome from '../../kit/Outcome.svelte';
import { getGuard, getVerdict, type VerifierState, type verifierEngine } from './engine.ts';
import Program from './Program.svelte';
import Ranges from './Ranges.svelte';
import { findRejection, fitsBuffer, formatGuard, GUARDS, getRealRange } from './verifier.ts';

/** The program, the ranges of its index, and the verdict with the kernel's message. */
const stage = getStage<typeof verifierEngine>();
const { frame, previous } = $derived(stage);
const { state } = $derived(frame);

const MENUS = {
  kernel: [
    'Kernel',
    [
      ['6.18', 'Linux 6.18'],
      ['7.3', 'Linux 7.3'],
    ],
  ],
  width: [
    'Line 5 reads',
    [
      [1, '1 byte'],
      [4, '4 bytes'],
    ],
  ],
} as const;
const EDITS = GUARDS.map(
  (each, guard) =>
    [
      { type: 'edit', guard },
      `Use ${each.operator.replace('s>', 'signed >')}\u00a0${each.operand}`,
    ] as const,
);

const isSafe = (guard: number) => fitsBuffer(getRealRange(GUARDS[guard]!), state.config.width);
const verdict = $derived(getVerdict(state));
const message = $derived(
  verdict === 'rejected' ? findRejection(getGuard(state), state.config)!.message : '',
);
const outcome = $derived.by(() => {
  if (!verdict) return { text: 'No verdict yet.' };
  if (verdict === 'accepted')
    return { tone: 'good', text: 'Accepted: the read is proven safe.' } as const;
  const text = `Rejected, ${isSafe(state.choice) ? 'although the read is safe' : 'and the read is unsafe'}.`;
  return { tone: 'bad', text, detail: 'The kernel’s log says:' } as const;
});

const listRows = ({ verdicts }: VerifierState) =>
  GUARDS.map((guard, i) => {
    const safety = isSafe(i) ? 'yes' : 'no';
    return [formatGuard(guard), verdicts[i] ? safety : '–', verdicts[i] ?? '–'] as const;
  });

describePicture(() => ({
  'The kernel’s log': message,
}));
</script>

{#snippet log(columns: number)}
  {#each message.match(new RegExp(`\\S.{0,${columns - 1}}(?= |$)`, 'g')) ?? [] as line, i (line)}
    <text class="message mono" x="7" y={338 + i * 14}>{line}</text>
  {/each}
{/snippet}

<Stage height={372}>
  {#snippet picture()}
    <rect fill="var(--card)" y="323" width="100%" height="49" rx="4" />
    {#if !message}<text class="small" x="7" y="352">The kernel’s log has no error.</text>{/if}
    <g class="is-wide-only"><Program {state} isWide />{@render log(62)}</g>
    <g class="is-narrow-only"><Program {state} isWide={false} />{@render log(33)}</g>
    <Ranges {state} y={178} />
    <Outcome y={315} {...outcome} />
  {/snippet}
  {#snippet panel()}
    <Moves actions={EDITS} />
    <ConfigMenus menus={MENUS} />
    <div class="verdicts">
      <StateTable
        columns={['safe?', 'verdict']}
        rows={listRows(state)}
        previous={listRows(previous.state)}
      />
    </div>
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['calm', 'safe index'],
        ['danger', 'unsafe index'],
      ]}
    />
  {/snippet}
</Stage>

<style>
text.message {
  fill: var(--danger-ink);
  font-size: 12px;
}
.verdicts :global(table) {
  table-layout: fixed;
}
.verdicts :global(:is(th, td)) {
  padding-block: 1px;
}
@container (min-width: 560px) {
  .is-narrow-only {
    display: none;
  }
}
</style>
