<script lang="ts">
import Glyph from './Glyph.svelte';
import { LABEL_WORDS } from './label-words.ts';
import type { EventChip, ProcessRow } from './scheduler-view.ts';

/** One process: what it has, what waits for it, and every step that it could take next. */
interface Props {
  row: ProcessRow;
  /** Whether what comes of a step is hidden, to be guessed first. */
  hidden: boolean;
  /** How many steps stand before these, among all processes. */
  first: number;
  onstep?: ((chip: EventChip) => void) | undefined;
  onstop?: (() => void) | undefined;
}
const { row, hidden, first, onstep, onstop }: Props = $props();
const then = ({ label, barred }: EventChip) =>
  hidden || !label || barred ? '' : `then ${LABEL_WORDS[label]}`;
const counted = (steps: number) => `${steps} ${steps === 1 ? 'step' : 'steps'}`;
const waits = $derived(Math.max(0, ...row.mail.map(({ age }) => age)));
/** What a fair scheduler looks at. */
const fair = $derived.by(() => {
  const ago = row.idleFor === 0 ? 'just moved' : `moved ${counted(row.idleFor)} ago`;
  const message = waits > 0 ? `; a message has waited for ${counted(waits)}` : '';
  return `${row.moved ? ago : 'no step yet'}${message}`;
});
</script>

<section class:touched={row.touched} class:stopped={row.stopped}>
  <header>
    <h3>{row.name}</h3>
    <span>{row.note}</span>
    {#if onstop && row.mayStop}
      <button type="button" class="stop" data-name="stop-{row.p}" onclick={onstop}>Stop {row.name}</button>
    {/if}
  </header>
  <dl>
    <dt>input</dt><dd>{row.input}</dd>
    <dt>output</dt><dd class:empty={row.output === null}>{row.output ?? ''}</dd>
    {#each row.facts as { label, values } (label)}
      <dt>{label}</dt>
      <dd class="many">{#each values as value, i (i)}<span class:empty={value === null}>{value ?? ''}</span>{/each}</dd>
    {/each}
  </dl>
  <p>{row.stopped ? 'It takes no more steps.' : row.status}</p>
  <ul>
    {#each row.chips as chip, i (`${chip.message} ${chip.action.coins}`)}
      <li>
        <button type="button" class="has-content" data-name="chip-{first + i}" class:idle={chip.idle} disabled={!onstep} onclick={() => onstep?.(chip)}>
          <b>{chip.name}</b> <span>{chip.what}</span>
          <i class="visually-hidden">{then(chip)}</i>
          {#if !chip.barred}<svg viewBox="-13 -13 26 26" width="26" height="26" aria-hidden="true"><Glyph label={hidden ? null : chip.label} x={0} y={0} /></svg>{/if}
        </button>
      </li>
    {/each}
  </ul>
  {#if !row.stopped}
    <p class="fair">{fair}</p>
  {/if}
</section>

<style>
  section {
    padding: 10px 12px;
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
    min-height: 40px;
  }
  .stop {
    margin-left: auto;
    font-weight: 400;
  }
  dl {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 7px;
    margin: 4px 0;
  }
  dt {
    color: var(--soft);
  }
  dd:not(.many),
  .many span {
    display: inline-grid;
    place-items: center;
    width: 20px;
    height: 20px;
    margin: 0 5px 0 0;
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
    display: grid;
    gap: 6px;
    margin: 8px 0;
    padding: 0;
    list-style: none;
  }
  li button {
    display: flex;
    align-items: center;
    gap: 4px 8px;
    width: 100%;
    font-weight: 400;
    text-align: left;
  }
  li b {
    font: 650 14px var(--mono);
  }
  li span {
    flex: 1;
  }
  .idle {
    border-style: dashed;
    color: var(--soft);
  }
  .fair {
    color: var(--soft);
    font-size: 14px;
  }
</style>
