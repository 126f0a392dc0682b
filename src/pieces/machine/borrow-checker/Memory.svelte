<script lang="ts">
import NodeLink from '#drawing/NodeLink.svelte';
import { type CheckerState, getMemory } from './engine.ts';
import { listLoans } from './loans.ts';

/** The variables and the vector's buffers, as they would be if the checked lines ran. */
const { state, y }: { state: CheckerState; y: number } = $props();

const { elements, hasMoved, isDangling } = $derived(getMemory(state));
const line = $derived(state.checked - 1);
const isInUse = (name: string) =>
  listLoans(state).some(
    ({ reference, start, lastUse }) => reference === name && start <= line && line <= lastUse,
  );
const isBroken = $derived(isDangling && isInUse('a'));
const buffer = $derived(hasMoved ? 'new buffer' : 'first buffer');

const variables = $derived(
  ['a', 'b', 'v'].map((name, i) => {
    const tone = name === 'v' || isInUse(name) ? 'plain' : 'empty';
    return {
      name,
      text: name,
      left: 0.1 + i * 0.3,
      width: 0.2,
      y: y + 10,
      height: 26,
      tone,
    } as const;
  }),
);
const buffers = $derived.by(() => {
  const box = { width: 0.48, y: y + 64, height: 42 };
  const values = elements.join(', ');
  const freedTone = isBroken ? 'lost' : 'empty';
  return [
    {
      ...box,
      name: 'first buffer',
      left: 0,
      heading: 'buffer for 3 elements',
      text: hasMoved ? 'freed' : values,
      tone: hasMoved ? freedTone : 'data',
    },
    {
      ...box,
      name: 'new buffer',
      left: 0.52,
      heading: 'larger buffer',
      text: hasMoved ? values : 'not allocated',
      tone: hasMoved ? 'data' : 'empty',
    },
  ] as const;
});
const links = $derived(
  [
    { from: 'v', to: buffer },
    { from: 'b', to: 'v' },
    isBroken
      ? ({ from: 'a', to: 'first buffer', tone: 'broken' } as const)
      : { from: 'a', to: buffer },
  ].filter(({ from }) => from === 'v' || isInUse(from)),
);
</script>

<text class="small" {y}>
  {line < 0 ? 'Memory before line 1' : `Memory after line ${line + 1}, if the program ran`}
</text>
<NodeLink title="Memory, if the program ran" nodes={[...variables, ...buffers]} {links} />
{#if isBroken}<text class="dangling" x="21%" dx="12" y={y + 55}>dangling</text>{/if}

<style>
text.dangling {
  fill: var(--danger-ink);
  font-size: var(--stage-small);
  font-weight: 700;
}
</style>
