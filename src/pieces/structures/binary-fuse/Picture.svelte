<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Stage from '#drawing/Stage.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import KeyField from '../../kit/KeyField.svelte';
import Outcome from '../../kit/Outcome.svelte';
import {
  type fuseEngine,
  getNextStep,
  getValues,
  KEY_FORMAT,
  listAssigned,
  toHex,
} from './engine.ts';
import { hashKey, mayContain } from './filter.ts';
import Rows from './Rows.svelte';
import { SIZES } from './sizes.ts';

/** Keys and their slots, above the XOR that this step computes. */
const stage = getStage<typeof fuseEngine>();
const { frame, controller } = $derived(stage);
const { keys, seed, hashed, peeled, assigned, query } = $derived(frame.state);

const next = $derived(getNextStep(frame.state));
const values = $derived(getValues(frame.state));
const latest = $derived(listAssigned(frame.state)[0] ?? peeled.at(-1));
/** Key whose three slots are combined. */
const combined = $derived(
  query === null ? assigned > 0 && hashed[latest!.index] : hashKey(query, seed),
);

/** The three numbers whose XOR this step computes. */
const operands = $derived.by(() => {
  if (!combined) return [];
  if (query !== null) return combined.slots.map((slot) => values[slot]!);
  const others = combined.slots.filter((slot) => slot !== latest!.slot);
  return [combined.fingerprint, ...others.map((slot) => values[slot]!)];
});
const toBits = (value: number): string => value.toString(2).padStart(4, '0');
const formatXor = (format: (value: number) => string): string =>
  `${operands.map(format).join(' XOR ')} = ${format(operands.reduce((a, b) => a ^ b, 0))}`;

const outcome = $derived.by(() => {
  if (next === 'reseed')
    return { tone: 'bad', text: 'Stuck: no slot has exactly one key.' } as const;
  if (!combined) return { text: `${peeled.length} of ${keys.length} keys are peeled.` };
  if (query === null) {
    const { index, slot } = latest!;
    return {
      text: `Slot ${slot}, in hex: ${formatXor(toHex)}`,
      detail: `(fingerprint of “${keys[index]}” XOR its other two slots)`,
    };
  }
  const sum = `In hex, ${formatXor(toHex)}`;
  const detail = `The fingerprint of “${query}” is ${toHex(combined.fingerprint)}.`;
  if (!mayContain(values, combined))
    return { tone: 'good', text: `${sum}: absent.`, detail } as const;
  if (keys.includes(query)) return { tone: 'good', text: `${sum}: present.`, detail } as const;
  return { tone: 'bad', text: `${sum}: false positive.`, detail } as const;
});
</script>

<Stage height={352} panelWidth={320}>
  {#snippet picture()}
    <Rows
      fuse={frame.state}
      currentKey={query === null ? (latest?.index ?? -1) : keys.indexOf(query)}
      currentSlots={combined ? combined.slots : latest ? [latest.slot] : []}
    />
    <Outcome y={326} {...outcome} />
    {#if combined}<Outcome y={346} title="Calculation" text="In bits, {formatXor(toBits)}" />{/if}
  {/snippet}
  {#snippet field()}
    <KeyField
      label="Your key"
      format={KEY_FORMAT}
      example="elk"
      isDisabled={!controller}
      buttons={[
        ['Add', (key) => controller?.act({ type: 'add', key })],
        ['Look up', (key) => controller?.act({ type: 'lookUp', key })],
      ]}
    />
  {/snippet}
  {#snippet panel()}
    <Moves columns={1} actions={[[{ type: 'finish' }, 'Finish building']]} />
    <div>
      <b>Large sets, 8-bit fingerprints</b>
      <StateTable columns={['bits per key', 'false pos.']} rows={SIZES} />
    </div>
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['card', 'segment of 4 slots'],
        ['active-wash', 'this step'],
      ]}
    >
      <LegendItem meaning="key’s slot" width={12}><circle r="4.5" fill="var(--tile)" /></LegendItem>
      <LegendItem meaning="peeled" width={12}>
        <circle r="4.5" fill="var(--card)" stroke="var(--edge)" />
      </LegendItem>
      <LegendItem meaning="own slot" width={12}><circle r="6" fill="var(--fresh)" /></LegendItem>
      <LegendItem meaning="assigned value">
        <rect x="-6" y="-7" width="12" height="14" />
      </LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
b {
  display: block;
  margin: 6px 0 -8px;
}
rect {
  fill: color-mix(in oklab, var(--fresh) 25%, transparent);
  stroke: var(--edge);
}
</style>
