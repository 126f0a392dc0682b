<script lang="ts">
import CodeListing from '#drawing/CodeListing.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import { type CheckerState, listFoundErrors } from './engine.ts';
import { getAccess, getText, listLoans, STATEMENTS } from './loans.ts';

/** The program, and beside it a bar for the lines on which each loan is live. */
interface Props {
  state: CheckerState;
  isWide: boolean;
}
const { state, isWide }: Props = $props();

const [TOP, LINE_HEIGHT, LEFT] = [22, 30, 0.05];
const name = $derived(isWide ? 'wide' : 'narrow');
const listingEnd = $derived(isWide ? 0.68 : 0.7);
const laneWidth = $derived((1 - listingEnd) / 2);
const errors = $derived(listFoundErrors(state));
/** The first check reveals the loans one by one. After an edit, both stay visible. */
const isEdited = $derived(state.order.some((statement, line) => statement !== STATEMENTS[line]));
const getBaseline = (line: number) => TOP + (line + 0.5) * LINE_HEIGHT + 5;

const lines = $derived(
  state.order.map((id, line) => {
    const text = `${getText(id, state.config)};`;
    if (line >= state.checked) return { id, text, tone: 'waiting' } as const;
    const error = errors.find((each) => each.line === line);
    const access = getAccess(state, line);
    const need = isWide && access ? `${access} access: ` : '';
    const tone = error ? 'wrong' : line === state.checked - 1 ? 'active' : 'plain';
    return { id, text, result: `${need}${error?.code ?? 'ok'}`, tone } as const;
  }),
);

describePicture(() => ({
  Loans: listLoans(state)
    .filter(({ start }) => isEdited || start < state.checked)
    .map(
      ({ reference, kind, start, end }) =>
        `${reference}: ${kind} loan, live from line ${start + 1} to line ${end + 1}`,
    ),
}));
</script>

<text class="small mono" x={toPercent(LEFT)} y="14">let mut v = vec![1,2,3];</text>
{#each state.order as _, line (line)}
  <text class="small" y={getBaseline(line)}>{line + 1}</text>
{/each}
<CodeListing
  title="Program, with the checker’s verdicts"
  {name}
  left={LEFT}
  width={listingEnd - LEFT}
  y={TOP}
  {lines}
  lineHeight={LINE_HEIGHT}
/>
{#each listLoans(state).toReversed() as { reference, kind, start, lastUse, end }, lane (reference)}
  {const left = $derived(listingEnd + lane * laneWidth + 0.015)}
  {const box = $derived({ x: toPercent(left), width: toPercent(laneWidth - 0.015), rx: 4 })}
  {const centre = $derived(toPercent(left + (laneWidth - 0.015) / 2))}
  {const conflicts = $derived(errors.filter(({ loan }) => loan.reference === reference))}
  <text class="small" x={centre} y="14" text-anchor="middle">
    {isWide ? `${kind} loan` : kind === 'shared' ? '&' : '&mut'}
  </text>
  <rect class="well" {...box} y={TOP} height={state.order.length * LINE_HEIGHT} />
  {#if isEdited || start < state.checked}
    <rect
      class="loan is-{kind}"
      data-shared-id="{name} loan {reference}"
      {...box}
      y={TOP + start * LINE_HEIGHT + 2}
      height={(end - start + 1) * LINE_HEIGHT - 4}
    />
    <text class="mark" data-shared-id="{name} start {reference}" x={centre} y={getBaseline(start)}>
      {reference}{isWide ? ' created' : ''}
    </text>
    <text class="mark" data-shared-id="{name} use {reference}" x={centre} y={getBaseline(lastUse)}>
      {isWide ? 'last use' : 'use'}
    </text>
    {#each conflicts as { line } (line)}
      <g class="conflict" data-shared-id="{name} conflict {reference} {line}">
        <rect {...box} y={TOP + line * LINE_HEIGHT + 2} height={LINE_HEIGHT - 4} />
        <text class="mark" x={centre} y={getBaseline(line)}>
          {isWide ? '✕ still live' : 'live'}
        </text>
      </g>
    {/each}
  {/if}
{/each}

<style>
.is-shared {
  fill: var(--blue);
}
.is-mutable {
  fill: var(--pink);
}
text.mark {
  fill: var(--on-value);
  font-size: var(--stage-small);
  font-weight: 700;
  text-anchor: middle;
}
.conflict rect {
  fill: var(--danger);
}
.conflict text.mark {
  fill: var(--on-danger);
}
</style>
