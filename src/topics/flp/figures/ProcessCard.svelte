<script lang="ts">
import Glyph from './Glyph.svelte';
import type { EventOption, ProcessRow } from './scheduler-view.ts';
import { VALENCY_PHRASES } from './valency-phrases.ts';

/** Card of one process: its state, pending messages and possible next steps. */
interface Props {
  row: ProcessRow;
  /** Whether valencies are hidden, so that the reader can guess them. */
  isValencyHidden: boolean;
  /** Index of this card's first step among the steps of all processes. */
  firstOptionIndex: number;
  onstep?: ((option: EventOption) => void) | undefined;
  onstop?: (() => void) | undefined;
}
const { row, isValencyHidden, firstOptionIndex, onstep, onstop }: Props = $props();
const describeNextValency = ({ valency, isForbidden }: EventOption) =>
  isValencyHidden || !valency || isForbidden ? '' : `then ${VALENCY_PHRASES[valency]}`;
const formatSteps = (steps: number) => `${steps} ${steps === 1 ? 'step' : 'steps'}`;
const oldestMessageAge = $derived(Math.max(0, ...row.pendingMessages.map(({ age }) => age)));
/** Steps since the process last ran, and the age of its oldest message. */
const fairnessNote = $derived.by(() => {
  const ago = row.idleSteps === 0 ? 'just moved' : `moved ${formatSteps(row.idleSteps)} ago`;
  const message =
    oldestMessageAge > 0 ? `; a message has waited for ${formatSteps(oldestMessageAge)}` : '';
  return `${row.hasStepped ? ago : 'no step yet'}${message}`;
});
</script>

<section class:touched={row.isActive} class:stopped={row.stopped}>
  <header>
    <h3>{row.name}</h3>
    <dl>
      <dt>input</dt>
      <dd>{row.input}</dd>
      <dt>output</dt>
      <dd class:empty={row.output === null}>{row.output ?? ''}</dd>
      {#each row.fields as { label, values } (label)}
        <dt>{label}</dt>
        <dd class="many">
          {#each values as value, i (i)}<span class:empty={value === null}>
              {value ?? ''}
            </span>{/each}
        </dd>
      {/each}
    </dl>
    {#if onstop && row.canStop}
      <button type="button" class="stop" data-name="stop-{row.p}" onclick={onstop}>
        Stop {row.name}
      </button>
    {/if}
  </header>
  <p>
    {#if row.note && !row.isActive}{row.note}:{/if}
    {row.stopped ? 'It takes no more steps.' : row.status}
    {#if !row.stopped}<span class="fair">· {fairnessNote}</span>{/if}
  </p>
  <ul>
    {#each row.options as option, i (`${option.message} ${option.action.coins}`)}
      <li>
        <button
          type="button"
          class="has-content"
          data-name="chip-{firstOptionIndex + i}"
          class:idle={option.isNoOp}
          disabled={!onstep}
          onclick={() => onstep?.(option)}
        >
          <b>{option.name}</b> <span>{option.description}</span>
          <i class="visually-hidden">{describeNextValency(option)}</i>
          {#if !option.isForbidden}<svg
              viewBox="-11 -11 22 22"
              width="22"
              height="22"
              aria-hidden="true"
            >
              <Glyph valency={isValencyHidden ? null : option.valency} x={0} y={0} />
            </svg>{/if}
        </button>
      </li>
    {/each}
  </ul>
</section>

<style>
section {
  padding: 3px 6px;
  border-radius: 6px;
  background: color-mix(in oklab, var(--well) 55%, transparent);
}
.touched {
  background: var(--active-wash);
}
.stopped {
  color: var(--soft);
}
header {
  display: flex;
  align-items: center;
  gap: 8px;
}
.stop {
  flex: none;
  margin-left: auto;
  font-weight: 400;
}
dl {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 2px 4px;
  margin: 0;
}
dt {
  color: var(--soft);
}
dd:not(.many),
.many span {
  display: inline-grid;
  place-items: center;
  width: 17px;
  height: 18px;
  margin: 0 2px 0 0;
  border-radius: 3px;
  background: var(--card);
  font: 650 14px var(--mono);
}
.many {
  display: flex;
  margin: 0;
}
dd.empty,
.many .empty {
  background: none;
  outline: 1.5px dashed var(--edge);
  outline-offset: -1.5px;
}
ul {
  display: flex;
  flex-wrap: wrap;
  gap: 3px;
  margin: 0;
  padding: 0;
  list-style: none;
}
li button {
  display: flex;
  align-items: center;
  gap: 4px;
  font-weight: 400;
  text-align: left;
}
p,
li {
  margin: 0;
}
button {
  padding: 0 5px;
}
li b {
  font-weight: 650;
  white-space: nowrap;
}
.idle {
  border-style: dashed;
  color: var(--soft);
}
.fair {
  color: var(--soft);
}
</style>
