<script lang="ts" module>
import type { Colour } from './colours.ts';

export interface Cell<Action> {
  readonly value: Colour | undefined;
  /** State in a word or two: beside the value if there is room, or in a cell without choices. */
  readonly note: string;
  readonly tone: 'plain' | 'closed' | 'chosen';
  /** Actions available in the cell, each drawn as a value or a word while the cell is empty. */
  readonly choices: readonly {
    readonly action: Action;
    readonly label: string;
    readonly symbol: Colour | string;
  }[];
  /** Illegal action that is tried when there are no choices, so that its refusal is shown. */
  readonly fallbackAction: Action;
}
</script>

<script lang="ts" generics="Action">
import { describePicture } from './description.svelte.ts';
import { attachArrowKeys } from './arrow-keys.ts';
import Machine from './Machine.svelte';
import type { StageParts } from './panel-outlet.svelte.ts';
import Stage from './Stage.svelte';
import SharedElement from './SharedElement.svelte';
import Value from './Value.svelte';

/** Table with a row for each machine. A cell shows its value, or the values that it may take. */
interface Props extends StageParts {
  /** Name of the picture for screen readers. Default: the titles of its description. */
  label?: string;
  columns: readonly { readonly title: string; readonly note: string; readonly outcome: string }[];
  rows: readonly {
    readonly name: string;
    readonly isLeader: boolean;
    readonly cells: readonly Cell<Action>[];
  }[];
  /** Handler of a pressed choice. Without it no buttons are rendered. */
  onchoose?: ((action: Action) => void) | undefined;
}
const { label, columns, rows, onchoose, ...parts }: Props = $props();

const HEADER_HEIGHT_PX = 40;
const ROW_HEIGHT_PX = 50;
const FOOTER_HEIGHT_PX = 22;
const height = $derived(HEADER_HEIGHT_PX + ROW_HEIGHT_PX * rows.length + FOOTER_HEIGHT_PX);
const top = (row: number) => HEADER_HEIGHT_PX + row * ROW_HEIGHT_PX;
const middle = (row: number) => top(row) + ROW_HEIGHT_PX / 2 - 2;
/** Left edge of a column, or of one of its equal parts, as a percentage of the width. */
const left = (column: number, part = 0, parts = 1) =>
  `${(100 * (column + (0.98 * part) / parts)) / columns.length}%`;
const width = (parts = 1) => `${98 / parts / columns.length}%`;
const isColour = (symbol: string): symbol is Colour => ['green', 'blue', 'red'].includes(symbol);

describePicture(() => ({
  'Machines and their values': [
    ['Machine', ...columns.map(({ title, note, outcome }) => `${title}, ${note}: ${outcome}`)],
    ...rows.map(({ name, isLeader, cells }) => [
      isLeader ? `${name}, leader` : name,
      ...cells.map(({ note, tone }) => (tone === 'plain' ? note : `${note} (${tone})`)),
    ]),
  ],
}));
</script>

<Stage {label} {height} hasLaneNames overlay={onchoose && buttons} {...parts}>
  {#snippet picture()}
    {#each columns as { title, note, outcome }, column (column)}
      <text class="strong" x={left(column, 1, 2)} y="17" text-anchor="middle">{title}</text>
      <text class="small" x={left(column, 1, 2)} y="33" text-anchor="middle">{note}</text>
      <text class="lane" x={left(column, 1, 2)} y={height - 6} text-anchor="middle">{outcome}</text>
    {/each}
    {#each rows as { name, isLeader, cells }, row (row)}
      <text class="lane" x="-54" y={middle(row) + 5} text-anchor="end">{name}</text>
      <svg x="-28" y={middle(row)} overflow="visible">
        <Machine isHeadOnly width={36} {isLeader} gaze={[0.8, 0]} />
      </svg>
      {#each cells as { tone }, column (column)}
        <rect
          class="cell {tone}"
          data-shared-id="cell {row} {column}"
          data-motion-phase="2"
          x={left(column)}
          width={width()}
          y={top(row)}
          height={ROW_HEIGHT_PX - 4}
          rx="3"
        />
      {/each}
    {/each}
    {#each rows as { cells }, row (row)}
      {#each cells as { value, note, choices }, column (column)}
        {#if value}
          <SharedElement name="value {row} {column}" x={left(column, 1, 2)} y={middle(row)}>
            <Value colour={value} size={32} />
            <text class="small beside" x="24" y="5">{note}</text>
          </SharedElement>
        {:else if choices.length === 0}
          <text class="small" x={left(column, 1, 2)} y={middle(row) + 4} text-anchor="middle">
            {note}
          </text>
        {:else}
          {#each choices as { label: choiceLabel, symbol }, part (choiceLabel)}
            <svg x={left(column, part + 0.5, choices.length)} y={middle(row)} overflow="visible">
              {#if isColour(symbol)}<Value colour={symbol} size={22} state="open" />
              {:else}<rect class="choice" x="-34" y="-13" width="68" height="26" rx="4" /><text
                  class="small"
                  y="4"
                  text-anchor="middle"
                >
                  {symbol}
                </text>{/if}
            </svg>
          {/each}
        {/if}
      {/each}
    {/each}
  {/snippet}
</Stage>

{#snippet buttons()}
  <div data-arrows="" {@attach attachArrowKeys(columns.length)}>
    {#each rows as { name, cells }, row (row)}
      {#each cells as { choices, fallbackAction }, column (column)}
        {const fallback = $derived({
          action: fallbackAction,
          label: `${name}, ${columns[column]!.title}: why nothing can be done`,
        })}
        {#each choices.length > 0 ? choices : [fallback] as { action, label: choiceLabel }, part (choiceLabel)}
          <button
            type="button"
            aria-label={choiceLabel}
            style="left: {left(column, part, choices.length || 1)}; width: {width(
              choices.length || 1,
            )}; top: {top(row)}px; height: {ROW_HEIGHT_PX - 4}px"
            onclick={() => onchoose?.(action)}
          ></button>
        {/each}
      {/each}
    {/each}
  </div>
{/snippet}

<style>
.cell {
  fill: light-dark(var(--card), var(--paper));
}
.closed {
  fill: var(--tint);
  stroke: light-dark(transparent, var(--rule));
}
.choice {
  fill: none;
  stroke: var(--edge);
  stroke-dasharray: 3 4;
}
@container (width < 560px) {
  .beside {
    display: none;
  }
}
.chosen {
  stroke: var(--ink);
  stroke-width: 3;
}
</style>
