<script lang="ts">
import type { Snippet } from 'svelte';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Stage from '#drawing/Stage.svelte';
import {
  type BoardState,
  getMainEffect,
  listOutcomes,
  listPairOutcomes,
} from '../engine/board-state.ts';
import { describeCut, describeResult, EFFECT_WORDS, FAULT_NAMES } from '../engine/captions.ts';
import { type Cut, isBad } from '../engine/cuts.ts';
import LaneName from './LaneName.svelte';
import LineButtons from './LineButtons.svelte';
import { layOutAcross, layOutDown, placeOn } from './layout.ts';
import type { LineEditor } from './line-editor.svelte.ts';
import OutcomeTile from './OutcomeTile.svelte';
import PairSquare from './PairSquare.svelte';
import ProgramLines from './ProgramLines.svelte';
import RunLanes from './RunLanes.svelte';

/** A program with a tile at each cut, or with one run. It reads across, and on a phone downwards. */
interface Props {
  view: Pick<BoardState, 'subject'> & Partial<BoardState>;
  /** Editor of the lines; absent if they cannot be changed. */
  editor?: LineEditor | undefined;
  /** Whether this is a game's board, which shows the editor's prompt itself and has no legend. */
  inGame?: boolean;
  /** Plays the run of a pressed tile; absent if tiles cannot be pressed. */
  onwatch?: ((cuts: readonly Cut[]) => void) | undefined;
  /** Controls below the picture. */
  panel?: Snippet | undefined;
}
const { view, editor, inGame = false, onwatch, panel }: Props = $props();
const prompt = $derived(inGame ? null : editor?.prompt);
const { subject, run = null, revealStep = null, showsPairs = false } = $derived(view);

const outcomes = $derived(showsPairs ? listPairOutcomes(subject) : listOutcomes(subject));
const turnedCount = $derived(revealStep === null ? outcomes.length : Math.floor(revealStep / 2));
/** Cut that is being tried during the revelation. */
const triedCut = $derived(
  revealStep ? outcomes[Math.floor((revealStep - 1) / 2)]!.cuts[0] : undefined,
);
const laneCount = $derived(
  run ? Math.max(2, run.cuts.length + 1, run.handler.attempts.length) : subject.faults.length,
);
const countMeaning = $derived.by(() => {
  const { subject: noun, verb } = EFFECT_WORDS[getMainEffect(subject.program)];
  return `How often ${noun} was ${verb}`;
});
const SQUARE_TOP = 36;

/** Plays the pair under the pointer; after a key press, the first bad one. */
function watchPair({
  currentTarget,
  clientX,
  clientY,
  detail,
}: MouseEvent & { currentTarget: Element }) {
  const { x, y, width, height } = currentTarget.getBoundingClientRect();
  const side = Math.sqrt(outcomes.length);
  const index =
    Math.floor(((clientX - x) / width) * side) * side + Math.floor(((clientY - y) / height) * side);
  const outcome = detail === 0 ? outcomes.find(({ verdict }) => isBad(verdict)) : outcomes[index];
  onwatch?.((outcome ?? outcomes[0]!).cuts);
}
</script>

{#each [layOutAcross, layOutDown] as layOut (layOut)}
  {@const layout = layOut(subject.program.length, laneCount)}
  {@const getCell = ({ after, fault }: Cut) => layout.getCell(after, subject.faults.indexOf(fault))}
  <div class={layout.id}>
    <Stage
      height={layout.height}
      hasLaneNames={layout.id === 'across'}
      {panel}
      panelPlace="below"
      isPanelBrief
      legend={inGame ? undefined : legend}
    >
      {#snippet picture()}
        {#if showsPairs}
          <PairSquare
            {outcomes}
            top={SQUARE_TOP}
            height={layout.height - SQUARE_TOP}
            hasRowNames={layout.id === 'across'}
          />
        {:else}
          {#if run}
            <RunLanes handler={run.handler} {layout} />
          {:else}
            {#each subject.program.keys() as position (position)}<line
                class="cut"
                {...layout.getCut(position)}
              />{/each}
            {#each subject.faults as fault, lane (fault)}
              <LaneName
                {layout}
                {lane}
                text={FAULT_NAMES[fault]}
                eyes={fault === 'x' || turnedCount === 0 || (revealStep ?? 0) % 2 === 1
                  ? 'shut'
                  : 'open'}
              />
            {/each}
            {#each outcomes as outcome, i (i)}
              <OutcomeTile
                outcome={i < turnedCount ? outcome : null}
                box={getCell(outcome.cuts[0]!)}
                name="{layout.id} tile {i}"
              />
            {/each}
            <text class="note soft" class:prompt y={layout.footerY + 22}>
              {prompt ?? countMeaning}
            </text>
          {/if}
          <ProgramLines
            {subject}
            {layout}
            doneCount={triedCut?.after ?? 0}
            selected={editor?.selectedLine ?? null}
            isAwaited={Boolean(editor?.pending)}
          />
        {/if}
      {/snippet}
      {#snippet overlay()}
        {#if showsPairs}
          {#if onwatch}<div>
              <button
                type="button"
                aria-label="Watch a pair of cuts"
                style="inset:{SQUARE_TOP}px 0 0;width:100%"
                onclick={watchPair}
              ></button>
            </div>{/if}
        {:else if !run && revealStep === null}
          {#if editor}<LineButtons {subject} {layout} {editor} />{/if}
          <div>
            {#each onwatch ? outcomes : [] as { cuts, handler }, i (i)}
              <button
                type="button"
                aria-label="Watch: {describeCut(subject, cuts[0]!)}: {describeResult(handler)}"
                style={placeOn(getCell(cuts[0]!))}
                onclick={() => onwatch?.(cuts)}
              ></button>
            {/each}
          </div>
        {/if}
      {/snippet}
    </Stage>
  </div>
{/each}

{#snippet legend()}
  <Legend
    colours={[
      ['fresh', 'correct'],
      ['danger', 'wrong'],
    ]}
  >
    <LegendItem meaning="cut: the server falls silent"><path class="cut" d="M-8 0H9" /></LegendItem>
  </Legend>
{/snippet}

<style>
.cut,
div :global(.cut) {
  stroke: var(--danger-ink);
  stroke-width: 2.5;
  stroke-dasharray: 2 6;
  stroke-linecap: round;
}
.down .note {
  font-size: 13px;
}
text.note.prompt {
  fill: var(--accent);
  font-weight: 700;
}
.down {
  display: none;
}
@container (width < 680px) {
  :global(.stage:not([data-min-font])) {
    .across {
      display: none;
    }
    .down {
      display: block;
    }
  }
}
</style>
