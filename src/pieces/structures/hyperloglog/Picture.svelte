<script lang="ts">
import { formatCount, formatInteger } from '#core/format.ts';
import Cells from '#drawing/Cells.svelte';
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import Stage from '#drawing/Stage.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import BitRow from '../../kit/BitRow.svelte';
import KeyField from '../../kit/KeyField.svelte';
import { countDistinct, NAME_FORMAT, type SketchState, type sketchEngine } from './engine.ts';
import Formula from './Formula.svelte';
import Histogram from './Histogram.svelte';
import { estimate, hashName, locate } from './sketch.ts';

/** The latest visitor's hash, above the registers and the distribution of their values. */
const stage = getStage<typeof sketchEngine>();
const { frame, previous, controller } = $derived(stage);
const { config, registers, names, crowd, oldValue } = $derived(frame.state);

const [SHOWN_BITS, COLUMNS, GRID_TOP, GRID_HEIGHT] = [24, 16, 108, 104];

const name = $derived(oldValue === null ? `v${crowd - 1}` : names.at(-1)!);
const { register, rank } = $derived(locate(name, config.size));
const indexBits = $derived(Math.log2(config.size));

function getCell(value: number, index: number) {
  if (index === register) return { text: value, tone: 'b' } as const;
  return { text: value, tone: value === 0 ? 'dashed' : 'data' } as const;
}
const rows = $derived(
  Array.from({ length: config.size / COLUMNS }, (_, row) =>
    registers.map(getCell).slice(row * COLUMNS, (row + 1) * COLUMNS),
  ),
);

function getRows(state: SketchState) {
  const [actual, estimated] = [countDistinct(state), estimate(state.registers)];
  const error = Math.round((100 * (estimated - actual)) / actual);
  return [
    ['Distinct visitors', formatInteger(actual)],
    ['Estimate', formatInteger(estimated)],
    ['Error', error === 0 ? '0%' : `${Math.abs(error)}% too ${error > 0 ? 'high' : 'low'}`],
  ] as const;
}

describePicture(() => ({
  'Latest visitor': `rank ${rank}, register ${register}`,
  [`Registers 0 to ${config.size - 1}`]: registers.join(', '),
}));
</script>

<Stage height={358} panelWidth={320}>
  {#snippet picture()}
    <text class="lane" y="14">
      Hash of “{name}”<tspan class="small is-wide-only" font-weight="400">
        , the latest visitor: the lowest {SHOWN_BITS} of 64 bits
      </tspan>
    </text>
    <BitRow
      title="Lowest bits of the hash of “{name}”"
      value={Number(BigInt.asUintN(SHOWN_BITS, hashName(name)))}
      count={SHOWN_BITS}
      y={22}
      getTone={(bit) => (bit < indexBits ? 'b' : bit < indexBits + rank ? 'active' : 'plain')}
    />
    <text x="100%" y="62" text-anchor="end">
      {formatCount(rank - 1, 'zero')}, so <tspan font-weight="700">rank {rank}</tspan>;
      <tspan class="is-wide-only">the lowest {indexBits} bits select{' '}</tspan><tspan
        font-weight="700"
      >
        register {register}
      </tspan>
    </text>
    <text class="lane" y={GRID_TOP - 9}>Registers 0 to {config.size - 1}</text>
    {#if oldValue !== null}
      <text x="100%" y={GRID_TOP - 9} text-anchor="end">
        register {register}{rank > oldValue ? `: ${oldValue} → ${rank}` : ` stays at ${oldValue}`}
      </text>
    {/if}
    <Cells
      title={null}
      name="register"
      {rows}
      y={GRID_TOP}
      rowHeight={GRID_HEIGHT / rows.length}
      gap={0.004}
    />
    <Histogram {registers} />
    <Formula {registers} y={332} />
  {/snippet}
  {#snippet field()}
    <KeyField
      label="Your ID"
      format={NAME_FORMAT}
      example="user7"
      isDisabled={!controller}
      buttons={[['Add visitor', (name) => controller?.act({ type: 'visit', name })]]}
    />
  {/snippet}
  {#snippet panel()}
    <Moves columns={1} actions={[[{ type: 'addCrowd' }, 'Add many visitors']]} />
    <StateTable rows={getRows(frame.state)} previous={getRows(previous.state)} />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['pink', 'selected register'],
        ['active', 'bits of the rank'],
        ['calm', 'other register in use'],
      ]}
    />
  {/snippet}
</Stage>
