<script lang="ts">
import CodeListing from '#drawing/CodeListing.svelte';
import Legend from '#drawing/Legend.svelte';
import LogStrip from '#drawing/LogStrip.svelte';
import Machine from '#drawing/Machine.svelte';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import { CODE, hasFailed, isRepeated, type Process, type workflowEngine } from './engine.ts';

/** The process before the crash beside the process after it, above the history and the effects. */
const stage = getStage<typeof workflowEngine>();
const { frame } = $derived(stage);
const { config, process, crashed, history, effects } = $derived(frame.state);
const action = $derived(frame.action?.type);

const WIDTH = 0.49;
const MAX_EFFECTS = CODE.changed.length + 1;
const ACTIONS = [[{ type: 'crash' }, 'Crash and restart']] as const;

/** Position of the step that the last action concerned. */
const touched = $derived(process.marks.length - (process.unrecorded ? 0 : 1));
const columns = $derived([
  { left: 0, shown: crashed ?? process, status: crashed ? 'crashed' : '' },
  {
    left: 1 - WIDTH,
    shown: crashed ? process : { code: CODE[config.code], marks: [], unrecorded: null },
    status: crashed ? '' : 'spare',
  },
]);

function getLines(shown: Process) {
  return shown.code.map((step, i) => {
    const mark = shown.marks[i] === 'executed' ? 'recorded' : shown.marks[i];
    const result = mark ?? (shown.unrecorded?.step === step ? 'executed' : '');
    if (shown === crashed)
      return { text: `${step}()`, result: result && 'forgotten', tone: 'waiting' } as const;
    const tone = shown === process && i === touched ? 'active' : result ? 'plain' : 'waiting';
    return { text: `${step}()`, result, tone: result === 'mismatch' ? 'wrong' : tone } as const;
  });
}

const getHistoryTone = (index: number) =>
  index === touched && action !== 'execute' ? 'active' : 'data';
const arrows = $derived.by(() => {
  const x = crashed ? 0.9 : 0.1;
  if (action === 'record')
    return [{ x, from: 119, to: 138, text: 'record result', isActive: true }];
  return action === 'replay'
    ? [{ x, from: 139, to: 120, text: 'read result', isActive: true }]
    : [];
});

function getEffectTone(index: number) {
  if (isRepeated(frame.state, index)) return 'lost';
  return action === 'execute' && effects[index]!.result === process.unrecorded?.result
    ? 'active'
    : 'done';
}

const isRecorded = (result: string) => history.some((entry) => entry.result === result);
</script>

<Stage height={310} panelWidth={350}>
  {#snippet picture()}
    {#each columns as { left, shown, status }, i (i)}
      <SharedElement name="process {i}" x={toPercent(left)} y={10}>
        <g transform="translate(10 0)">
          <Machine width={20} isHeadOnly isSilent={status !== ''} />
        </g>
        <text class="lane" x="25" y="6">
          Process {i + 1}<tspan class={['small', { wrong: shown === crashed }]} font-weight="400">
            {' '}{status}
          </tspan>
        </text>
      </SharedElement>
      <g class={['code', { crashed: shown === crashed }]}>
        <CodeListing
          title="Process {i + 1}{status && `, ${status}`}"
          name="code {i}"
          {left}
          width={WIDTH}
          y={28}
          capacity={CODE[config.code].length}
          lineHeight={88 / CODE[config.code].length}
          lines={getLines(shown)}
        />
      </g>
    {/each}

    <rect class="well" y="140" width="100%" height="84" rx="5" />
    <text class="lane" x="7" y="157">
      History<tspan class="small" font-weight="400">{' '}results that survive a crash</tspan>
    </text>
    <LogStrip
      title="History"
      name="history"
      left={0.01}
      width={0.98}
      y={163}
      {arrows}
      height={42}
      capacity={MAX_EFFECTS}
      cells={history.map(({ step, result }, i) => ({
        heading: step,
        text: result,
        tone: getHistoryTone(i),
      }))}
      pointers={crashed && hasFailed(frame.state)
        ? [
            {
              name: 'mismatch',
              side: 'below',
              at: touched + 0.5,
              distance: 2,
              text: `code expects ${process.code[touched]}()`,
              isWrong: true,
            },
          ]
        : []}
    />

    <text class="lane" y="242">
      Side effects<tspan class="small" font-weight="400">{' '}what the services did</tspan>
    </text>
    <LogStrip
      title="Side effects"
      name="effect"
      left={0.01}
      width={0.98}
      y={249}
      height={42}
      capacity={MAX_EFFECTS}
      cells={effects.map(({ step, result }, i) => ({
        heading: step,
        text: result,
        tone: getEffectTone(i),
        note: isRepeated(frame.state, i) ? 'duplicate' : isRecorded(result) ? '' : 'unrecorded',
        isNoteWrong: isRepeated(frame.state, i),
      }))}
    />
  {/snippet}
  {#snippet panel()}
    <Moves actions={ACTIONS} columns={1} />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['calm', 'result'],
        ['fresh', 'effect'],
        ['active', 'now'],
        ['danger', 'wrong'],
      ]}
    />
  {/snippet}
</Stage>

<style>
.crashed :global(rect.listing-card) {
  fill: none;
  stroke: var(--danger);
  stroke-dasharray: 4 3;
}
@container (max-width: 349px) {
  .code {
    letter-spacing: -0.6px;
  }
}
</style>
