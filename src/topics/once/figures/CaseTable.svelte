<script lang="ts">
import { getLabel, listOutcomes, type Subject } from '../engine/board-state.ts';
import { describeCut } from '../engine/captions.ts';
import { type Cut, isBad } from '../engine/failures.ts';
import { getBaseLine, type Line } from '../engine/program.ts';
import { listLines } from '../engine/run.ts';
import { nameOutcome } from './board-view.ts';
import CodeLine from './CodeLine.svelte';
import type { LineEditor } from './line-editor.svelte.ts';

/**
 * A handler's code, with the outcome of each kind of failure at each crash point. The grid has two
 * tracks for each line, so that a crash point and its outcomes lie between two lines.
 */
interface Props {
  subject: Subject;
  isHorizontal?: boolean;
  /** Number of outcomes that are shown, from the first. Default: all. */
  revealedCount?: number | undefined;
  selected?: Cut | undefined;
  /** Index of the line that has just run. */
  currentLine?: number | undefined;
  editor?: LineEditor | undefined;
  /** Runs a case; absent if cases cannot be selected. */
  onrun?: ((cuts: readonly Cut[]) => void) | undefined;
}
const {
  subject,
  isHorizontal = false,
  revealedCount = Infinity,
  selected,
  currentLine,
  editor,
  onrun,
}: Props = $props();
const { program, faults } = $derived(subject);
const direction = $derived(isHorizontal ? 'across' : 'down');
const lines = $derived(listLines(subject));
const outcomes = $derived(listOutcomes(subject));
const RELAY_TEXTS: Partial<Record<Line, string>> = {
  charge: 'relay: charge',
  'charge!': 'relay: charge+key',
  answer: 'relay: mark done',
};
const HEADINGS = { x: 'If it crashes', z: 'If it pauses', h: 'If it disconnects' };
const SHORT_HEADINGS = { x: 'Crash', z: 'Pause', h: 'Disconnect' };
</script>

<svelte:window onpointerup={() => editor && (editor.dragged = null)} />
<div
  class={[
    'cases',
    direction,
    {
      long: lines.length > 4,
      longer: lines.length > 5,
      longest: lines.length > 6,
      three: faults.length > 2,
    },
  ]}
  style:--tracks={2 * lines.length + 1}
  style:--faults={faults.length}
>
  <b class="title">{subject.isRelay ? 'Relay' : 'Handler'} code</b>
  {#each faults as fault, lane (fault)}
    <b class="heading" style:--lane={lane + 3}>
      {(faults.length > 2 ? SHORT_HEADINGS : HEADINGS)[fault]}
      {#if fault === 'z' && faults.length <= 2}<small>past timeout</small>{/if}
    </b>
  {/each}
  {#if program.includes('begin')}
    <i
      class="transaction"
      style:--at={2 * program.indexOf('begin') + 3}
      style:--to={2 * program.indexOf('commit') + 5}
    ></i>
  {/if}
  {#each lines as line, i (`${getBaseLine(line)} ${i >= program.length}`)}
    {const isRelay = $derived(i >= program.length)}
    <div
      class="line"
      style:--at={2 * i + 3}
      data-shared-id="{direction} {isRelay ? 'relay' : 'line'} {getBaseLine(line)}"
    >
      <CodeLine
        name={getBaseLine(line)}
        index={i}
        text={isRelay ? RELAY_TEXTS[line]! : getLabel(subject, i)}
        isCurrent={i === currentLine}
        editor={isRelay ? undefined : editor}
      />
    </div>
  {/each}
  {#each lines.keys() as i (i)}
    <span class={['point', { failed: selected?.after === i }]} style:--at={2 * i + 2}>{i + 1}</span>
  {/each}
  {#each outcomes as outcome, i (i)}
    {const cut = $derived(outcome.cuts[0]!)}
    {const isShown = $derived(i < revealedCount)}
    {const text = $derived(isShown ? nameOutcome(outcome) : '?')}
    {const tone = $derived(
      !isShown || outcome.verdict === 'nothing' ? '' : isBad(outcome.verdict) ? 'bad' : 'good',
    )}
    <svelte:element
      this={onrun ? 'button' : 'div'}
      class={[
        'case',
        tone,
        { selected: selected?.after === cut.after && selected.fault === cut.fault },
      ]}
      data-name="case-{cut.after + 1}{cut.fault}"
      style:--at={2 * cut.after + 2}
      style:--lane={faults.indexOf(cut.fault) + 3}
      {...onrun && {
        type: 'button',
        'aria-label': `Run: ${describeCut(subject, cut)}: ${text}`,
        onclick: () => onrun(outcome.cuts),
      }}
    >
      {text}
    </svelte:element>
  {/each}
</div>

<style>
.cases {
  display: grid;
  font-size: 13px;
  line-height: 1.1;
}
.long {
  --code-size: 12px;
}
.three,
.longest {
  font-size: 12px;
}
small {
  display: block;
  color: var(--soft);
  font-size: max(12px, var(--min-font, 0px));
  font-weight: 400;
}
.case {
  display: grid;
  place-items: center;
  min-width: 0;
  min-height: 0;
  height: auto;
  padding: 0 2px;
  border: 0;
  border-radius: 4px;
  background: var(--well);
  color: var(--ink);
  font: inherit;
  font-weight: 700;
  text-align: center;
  white-space: normal;
}
button.case {
  cursor: pointer;
}
button.case:hover {
  box-shadow: inset 0 0 0 2px var(--accent);
}
.good {
  background: color-mix(in oklab, var(--green) 45%, var(--card));
}
.bad {
  background: color-mix(in oklab, var(--danger) 20%, var(--card));
  color: var(--danger-ink);
}
.case.selected {
  padding: 0;
  border: 2px solid var(--ink);
}
.point {
  z-index: 1;
  display: grid;
  place-items: center;
  place-self: center;
  min-width: 1.5em;
  height: 1.5em;
  border: 1px solid var(--danger-ink);
  border-radius: 1em;
  background: var(--card);
  color: var(--danger-ink);
  font-size: 12px;
  font-weight: 700;
  pointer-events: none;
}
.failed {
  background: var(--danger);
  color: var(--on-danger);
}
.transaction {
  background: var(--accent);
}
.line {
  min-width: 0;
}
.down {
  grid-template-columns: minmax(0, 1.7fr) 24px repeat(var(--faults), minmax(0, 1fr));
  grid-template-rows: auto repeat(var(--tracks), minmax(var(--track, 16px), 1fr));
  height: 100%;
  > * {
    grid-row: var(--at) / span 2;
  }
  > b {
    grid-row: 1;
    align-self: end;
    padding-bottom: 3px;
    text-align: center;
  }
  .title,
  .line,
  .transaction {
    grid-column: 1;
  }
  .line {
    margin: 2px 0 2px 7px;
  }
  .transaction {
    grid-row-end: var(--to);
    width: 4px;
    margin-block: 2px;
  }
  .point {
    grid-column: 2;
  }
  .heading,
  .case {
    grid-column: var(--lane);
  }
  .case {
    margin: 1px 0 1px 2px;
  }
}
.across {
  grid-template-columns: 84px repeat(var(--tracks), minmax(0, 1fr));
  grid-template-rows: 44px 6px repeat(var(--faults), calc(66px / var(--faults)));
  > * {
    grid-column: var(--at) / span 2;
  }
  > b {
    grid-column: 1;
    align-self: center;
  }
  .title,
  .line,
  .transaction,
  .point {
    grid-row: 1;
  }
  .line {
    margin: 6px 13px 4px;
  }
  .transaction {
    grid-column-end: var(--to);
    height: 4px;
    margin-inline: 2px;
  }
  .heading,
  .case {
    grid-row: var(--lane);
  }
  .case {
    margin: 1px 2px;
  }
  &.long {
    grid-template-rows: 42px 12px repeat(var(--faults), calc(62px / var(--faults)));
  }
  &.long .line {
    margin: 5px 1px -1px;
  }
  &.long .point {
    align-self: end;
    translate: 0 12px;
  }
  &.longer {
    --code-font: var(--sans);
  }
  &.longest {
    grid-template-columns: 76px repeat(var(--tracks), minmax(0, 1fr));
  }
  &.three {
    grid-template-columns: 96px repeat(var(--tracks), minmax(0, 1fr));
    grid-template-rows: 42px 12px repeat(3, 27px);
  }
}
@media (pointer: coarse) {
  .down {
    --track: 23px;
  }
}
</style>
