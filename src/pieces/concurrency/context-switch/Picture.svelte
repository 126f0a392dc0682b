<script lang="ts">
import DataCell from '#drawing/DataCell.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import { getStage } from '#player/stage-context.ts';
import ScheduleStage from '../../kit/ScheduleStage.svelte';
import {
  AMOUNTS,
  type Context,
  getContext,
  getInstruction,
  getProgram,
  isLost,
  SUM,
  type TaskAction,
  type TaskState,
  type taskEngine,
} from './engine.ts';

/** Each task's code above its saved context, with the CPU between them and memory below. */
const stage = getStage<typeof taskEngine>();
const { frame, previous } = $derived(stage);
const { state } = $derived(frame);
const program = $derived(getProgram(state.config));

const MENUS = {
  awaitsFirst: [
    'Each task',
    [
      [false, 'loads, then awaits'],
      [true, 'awaits, then loads'],
    ],
  ],
  isPreemptive: [
    'Scheduler',
    [
      [false, 'cooperative'],
      [true, 'preemptive'],
    ],
  ],
} as const;
/** Left edges of the saved contexts and of the CPU, and their width, as fractions of the picture. */
const [SAVED_LEFTS, CPU_LEFT, WIDTH] = [[0, 0.7], 0.35, 0.3] as const;

const listCode = (amount: number) =>
  program.map(
    (name) =>
      ({
        LOAD: 'LOAD R, total',
        AWAIT: `AWAIT f(${amount})`,
        ADD: `ADD R, ${amount}`,
        STORE: 'STORE total, R',
      })[name],
  );
const threads = $derived(
  AMOUNTS.map((amount, task) => ({
    name: `Task ${task + 1}`,
    role: !getInstruction(state, task)
      ? 'finished'
      : task === state.running
        ? 'on the CPU'
        : getContext(state, task).pc === 0
          ? 'not started'
          : 'suspended',
    left: task * 0.51,
    width: 0.49,
    y: 20,
    code: listCode(amount),
    next: getContext(state, task).pc,
  })),
);
const actions = $derived(
  AMOUNTS.map((_, task) => {
    const verb = task === state.running ? 'Run' : 'Switch to';
    return [{ type: 'run', task }, `${verb} task ${task + 1}`] as const;
  }),
);

function describeStep(before: TaskState, { task }: TaskAction, after: TaskState) {
  if (after.hasJustSwitched) return null;
  const { pc } = before.cpu;
  const name = program[pc];
  const result =
    name === 'AWAIT' ? 'suspends' : `${name === 'STORE' ? 'total' : 'R'} = ${after.cpu.r}`;
  return { thread: task, line: pc, result, isWrong: isLost(after) };
}

const isSwitch = $derived(state.hasJustSwitched);
const formatRegisters = ({ pc, r }: Context) => [`PC: ${program[pc] ?? 'end'}`, `R: ${r ?? '–'}`];

describePicture(() => ({
  CPU:
    state.running === null
      ? 'idle'
      : `task ${state.running + 1}, ${formatRegisters(state.cpu).join(', ')}`,
  ...Object.fromEntries(
    state.saved.map((context, task) => [
      `Saved context of task ${task + 1}`,
      task === state.running ? 'in the CPU' : formatRegisters(context).join(', '),
    ]),
  ),
  'Total in memory': `${state.total}${isLost(state) ? ', a lost update' : ''}`,
}));
</script>

{#snippet registers(name: string, left: number, texts: string[], tone: 'data' | 'active' | 'empty')}
  {#each texts as text, i (i)}
    <DataCell name="{name} {i}" {left} width={WIDTH} y={222 + 33 * i} {tone} {text} />
  {/each}
{/snippet}

<ScheduleStage
  {threads}
  {describeStep}
  {actions}
  menus={MENUS}
  height={352}
  colours={[['calm', 'PC: next instruction; R: the sum so far']]}
  invariants={{ 'no-lost-update': `total ends at ${SUM}` }}
>
  <text y="12">
    <tspan class="is-wide-only">Each task runs:</tspan>
    <tspan class="mono" font-weight="700">
      {state.config.awaitsFirst ? 'a = await f(n); total += a' : 'total += await f(n)'}
    </tspan>
  </text>
  {#each SAVED_LEFTS as left, task (task)}
    {const isRunning = $derived(task === state.running)}
    {const isSaved = $derived(isSwitch && task === previous.state.running)}
    {const centre = $derived(toPercent(left + WIDTH / 2))}
    <text x={centre} y="214" text-anchor="middle">
      Saved <tspan class="is-wide-only">context of</tspan> task {task + 1}
    </text>
    {@render registers(
      `saved ${task}`,
      left,
      isRunning ? ['', ''] : formatRegisters(state.saved[task]!),
      isRunning ? 'empty' : isSaved ? 'active' : 'data',
    )}
    <text data-shared-id="saved {task} note" class="small" x={centre} y="301" text-anchor="middle">
      {isRunning ? 'in the CPU' : isSaved ? 'just saved' : ''}
    </text>
  {/each}
  <text x="50%" y="214" text-anchor="middle" font-weight="700">CPU</text>
  {#if state.running === null}
    {@render registers('cpu', CPU_LEFT, ['PC: –', 'R: –'], 'empty')}
  {:else}
    {@render registers('cpu', CPU_LEFT, formatRegisters(state.cpu), isSwitch ? 'active' : 'data')}
  {/if}
  <text class="small" x="50%" y="301" text-anchor="middle">
    {#if state.running === null}
      idle
    {:else}
      {getInstruction(state, state.running) ? 'runs' : 'finished'} task {state.running + 1}
    {/if}
  </text>
  <rect class="well" y="312" width="100%" height="38" rx="4" />
  <text x="10" y="336">Memory</text>
  <DataCell
    name="total"
    left={CPU_LEFT}
    width={WIDTH}
    y={316}
    tone={isLost(state) ? 'lost' : state.total === previous.state.total ? 'data' : 'active'}
    text="total: {state.total}"
  />
  {#if isLost(state)}
    <text class="wrong" x="65%" dx="8" y="336">lost update</text>
  {/if}
</ScheduleStage>
