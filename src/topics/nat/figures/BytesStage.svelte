<script lang="ts">
import { toPercent } from '../../../drawing/percent.ts';
import Stage from '../../../drawing/Stage.svelte';
import type { StageProps } from '../../../player/stage.ts';
import { ownMessage } from '../reading-scenarios.ts';
import { bytesView, type ReadingFrame } from './bytes/view.ts';

/** A message byte by byte: what each is for, and what is under the mask. */
const { frame, frames, scenario, controller }: StageProps = $props();
const run = $derived(frames as readonly ReadingFrame[]);
const view = $derived(bytesView(run[frame.index]!));
/** The field under the pointer, else the one that is read. */
let over = $state<number | null>(null);
const shown = $derived(view.fields[over ?? view.current]);
const group = $derived(shown && view.groups.findLast(({ from }) => from <= shown.from));
let failure = $state('');

const PER_ROW = 12;
/** Of the whole run, so that nothing moves from frame to frame. */
const rows = $derived(
  Math.max(...run.map(({ state }) => Math.ceil(state.message.length / 2 / PER_ROW))),
);
const ROW = $derived(Math.min(34, Math.floor(330 / rows)));
const x = (at: number) => toPercent((at % PER_ROW) / PER_ROW);
const y = (at: number) => Math.floor(at / PER_ROW) * ROW;

/** Bytes as somebody has copied them: with spaces, commas, colons or `0x` between them, or none. */
function read(text: string) {
  const hex = text.replaceAll(/0x|[\s,:-]/gi, '').toLowerCase();
  failure = /^([0-9a-f]{2}){20,}$/.test(hex)
    ? ''
    : 'Those are not the bytes of a message: it has at least 20, with two digits 0 to f for each.';
  if (!failure) controller?.open(ownMessage(hex));
}
</script>

<Stage label={scenario.engine.caption(frame.state, frame.events)} height={rows * ROW + 4} overlay={controller && presses}>
  {#snippet picture()}
    {#each view.bytes as byte (byte.at)}
      <rect class="byte" class:here={byte.here} class:mask={byte.mask} class:over={byte.field === over} class:flipped={byte.flipped} x={x(byte.at)} width={toPercent(0.94 / PER_ROW)} y={y(byte.at)} height={ROW - 4} rx="3" />
      <text class="mono" class:soft={!byte.read} class:on={byte.here} x={toPercent(((byte.at % PER_ROW) + 0.47) / PER_ROW)} y={y(byte.at) + ROW / 2 + 3} text-anchor="middle">{byte.hex}</text>
    {/each}
    {#each view.groups as { from } (from)}
      <svg x={x(from)} overflow="visible"><path class="start" d="M-2 {y(from)}v{ROW - 4}" /></svg>
    {/each}
  {/snippet}
  {#snippet panel()}
    {#if view.fault}
      <p><strong>It cannot be read.</strong> {view.fault.words}</p>
    {:else if shown}
      <p>{group?.name}, {shown.to - shown.from === 1 ? `byte ${shown.from}` : `bytes ${shown.from} to ${shown.to - 1}`}: <strong>{shown.name}</strong>. {shown.meaning}</p>
    {/if}
    {#if view.sum.length > 0 && over === null}
      <table>
        <tbody>
          {#each view.sum as row (row.name)}<tr><th scope="row">{row.name}</th><td>{row.bytes.join(' ')}</td></tr>{/each}
        </tbody>
      </table>
    {/if}
    {#each view.seals as { name, holds } (name)}<p class:bad={!holds} data-shared-id="seal {name}">{holds ? '✓' : '✕'} {name} {holds ? 'holds' : 'does not hold'}</p>{/each}
    {#if controller}
      <label>
        A message of your own, in hexadecimal
        <input type="text" placeholder="01 01 00 3c 21 12 a4 42 …" onchange={(event) => read(event.currentTarget.value)} />
      </label>
      {#if failure}<p class="bad" role="alert">{failure}</p>{/if}
    {/if}
  {/snippet}
</Stage>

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
          style="left: {x(at)}; top: {y(at)}px; width: {toPercent(1 / PER_ROW)}; height: {ROW}px"
          onclick={() => controller?.act({ type: 'field', field: i })}
          onpointerenter={() => (over = i)}
          onpointerleave={() => (over = null)}
        ></button>
      {/each}
    {/each}
  </div>
{/snippet}

<style>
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
    min-height: 40px;
    padding: 0 12px;
    border: 1px solid var(--edge);
    border-radius: 8px;
    background: var(--card);
    color: var(--ink);
    font: 14px var(--mono);
  }
</style>
