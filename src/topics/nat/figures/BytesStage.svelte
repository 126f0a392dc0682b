<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import { provideFacts } from '#drawing/panel-outlet.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import { getStage } from '#player/stage-context.ts';
import type { inspectorEngine } from '../engine/inspector/engine.ts';
import { createPastedMessageScenario, MESSAGE_PATTERN } from '../scenarios/inspector.ts';
import { createBytesView } from './bytes/view.ts';

/** Hex dump of a STUN message, with the selected field's meaning and XOR mask. */
const stage = getStage<typeof inspectorEngine>();
const { frame, frames, controller } = $derived(stage);
const view = $derived(createBytesView(frames[frame.index]!));
/** The field under the pointer, else the one that is read. */
let hoveredField = $state<number | null>(null);
const activeField = $derived(view.fields[hoveredField ?? view.selectedField]);
const group = $derived(activeField && view.groups.findLast(({ from }) => from <= activeField.from));
let failure = $state('');

const BYTES_PER_ROW = 12;
/** Maximum row count over the run, so that the layout is stable. */
const rows = $derived(
  Math.max(...frames.map(({ state }) => Math.ceil(state.message.length / 2 / BYTES_PER_ROW))),
);
const ROW_HEIGHT = $derived(Math.min(34, Math.floor(330 / rows)));
const x = (at: number) => toPercent((at % BYTES_PER_ROW) / BYTES_PER_ROW);
const y = (at: number) => Math.floor(at / BYTES_PER_ROW) * ROW_HEIGHT;

/** Opens pasted hex, ignoring spaces, commas, colons and `0x`. */
function openHexMessage(text: string) {
  const hex = text.replaceAll(/0x|[\s,:-]/gi, '').toLowerCase();
  failure = MESSAGE_PATTERN.test(hex)
    ? ''
    : 'A STUN message has at least 20 bytes. Enter each byte as two hexadecimal digits.';
  if (!failure) controller?.open(createPastedMessageScenario(hex));
}

provideFacts(() => view.xorRows.map(({ name, bytes }) => ({ name, value: bytes.join(' ') })));

describePicture(() => ({
  Fields: [
    ['Field', 'Bytes, in hex'],
    ...view.fields.map(({ name, from, to }, i) => [
      i === view.selectedField ? `${name} (current)` : name,
      view.bytes
        .slice(from, to)
        .map(({ hex }) => hex)
        .join(' '),
    ]),
  ],
}));
</script>

<Stage
  height={rows * ROW_HEIGHT + 4}
  overlay={controller && presses}
  panelWidth={340}
  settings={controller && settings}
>
  {#snippet picture()}
    {#each view.bytes as byte (byte.offset)}
      <rect
        class={[
          'byte',
          {
            here: byte.isSelected,
            mask: byte.isMask,
            over: byte.field === hoveredField,
            flipped: byte.flipped,
          },
        ]}
        x={x(byte.offset)}
        width={toPercent(0.94 / BYTES_PER_ROW)}
        y={y(byte.offset)}
        height={ROW_HEIGHT - 4}
        rx="3"
      />
      <text
        class={['mono', { soft: !byte.isVisited, on: byte.isSelected }]}
        x={toPercent(((byte.offset % BYTES_PER_ROW) + 0.47) / BYTES_PER_ROW)}
        y={y(byte.offset) + ROW_HEIGHT / 2 + 3}
        text-anchor="middle"
      >
        {byte.hex}
      </text>
    {/each}
    {#each view.groups as { from } (from)}
      <svg x={x(from)} overflow="visible">
        <path class="start" d="M-2 {y(from)}v{ROW_HEIGHT - 4}" />
      </svg>
    {/each}
  {/snippet}
  {#snippet panel()}
    {#if view.fault}
      <p><strong>The message cannot be decoded.</strong> {view.fault.message}</p>
    {:else if activeField}
      <p>
        {group?.name}, {activeField.to - activeField.from === 1
          ? `byte ${activeField.from}`
          : `bytes ${activeField.from} to ${activeField.to - 1}`}:
        <strong>{activeField.name}</strong>. {activeField.meaning}
      </p>
    {/if}
    {#if view.xorRows.length > 0 && hoveredField === null}
      <table>
        <tbody>
          {#each view.xorRows as row (row.name)}<tr>
              <th scope="row">{row.name}</th><td>{row.bytes.join(' ')}</td>
            </tr>{/each}
        </tbody>
      </table>
    {/if}
    {#each view.verifications as { name, isValid } (name)}<p
        class={{ bad: !isValid }}
        data-shared-id="seal {name}"
      >
        {isValid ? '✓' : '✕'}
        {name}
        {isValid ? 'is valid' : 'is invalid'}
      </p>{/each}
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['active', 'current bytes'],
        ['calm', 'XOR mask'],
      ]}
    />
  {/snippet}
</Stage>

{#snippet settings()}
  <label>
    Your STUN message, in hexadecimal
    <input
      type="text"
      class="text-field"
      placeholder="01 01 00 3c 21 12 a4 42 …"
      onchange={(event) => openHexMessage(event.currentTarget.value)}
    />
  </label>
  {#if failure}<p class="bad" role="alert">{failure}</p>{/if}
{/snippet}

{#snippet presses()}
  <div>
    {#each view.fields as field, i (field.from)}
      {#each Array.from({ length: field.to - field.from }, (_, n) => field.from + n) as at (at)}
        <button
          type="button"
          data-name={at === field.from ? `field-${i}` : undefined}
          tabindex={at === field.from ? 0 : -1}
          aria-hidden={at === field.from ? undefined : true}
          aria-label="{field.name}, byte {field.from}"
          style="left: {x(at)}; top: {y(at)}px; width: {toPercent(
            1 / BYTES_PER_ROW,
          )}; height: {ROW_HEIGHT}px"
          onclick={() => controller?.act({ type: 'field', field: i })}
          onpointerenter={() => (hoveredField = i)}
          onpointerleave={() => (hoveredField = null)}
        ></button>
      {/each}
    {/each}
  </div>
{/snippet}

<style>
th {
  border-top: 1px solid var(--rule);
}
.byte {
  fill: var(--well);
}
.mask {
  fill: var(--calm);
}
.over {
  fill: var(--accent-wash);
}
.here {
  fill: var(--active);
}
.on {
  fill: var(--on-active);
  font-weight: 700;
}
.flipped {
  stroke: var(--danger);
  stroke-width: 3;
}
.start {
  stroke: var(--ink);
  stroke-width: 2;
}
td {
  font: 600 14px var(--mono);
}
.bad {
  color: var(--danger-ink);
}
input {
  width: min(100%, 420px);
  font: 14px var(--mono);
}
</style>
