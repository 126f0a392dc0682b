<script lang="ts">
import DataCell from '#drawing/DataCell.svelte';
import NodeLink from '#drawing/NodeLink.svelte';
import { toPercent } from '#drawing/percent.ts';
import { getStage } from '#player/stage-context.ts';
import ScheduleStage from '../../kit/ScheduleStage.svelte';
import {
  areBothZero,
  type CoreAction,
  type CoreState,
  type coreEngine,
  getLoaded,
  NAMES,
} from './engine.ts';
import LoadArrows from './LoadArrows.svelte';
import { isFenceWaiting } from './model.ts';

/** Each core's code above its store buffer, then memory and the four outcomes. */
const stage = getStage<typeof coreEngine>();
const { frame, previous } = $derived(stage);
const { state, action } = $derived(frame);

const MENUS = {
  fences: [
    'Fences',
    [
      [0, 'none'],
      [1, 'on core 0 only'],
      [2, 'on both cores'],
    ],
  ],
  hasBuffers: [
    'Stores',
    [
      [true, 'are buffered (x86)'],
      [false, 'go straight to memory'],
    ],
  ],
} as const;
const ACTIONS = [
  ...NAMES.map((_, core) => [{ type: 'run', core }, `Run core ${core}`] as const),
  ...NAMES.map((_, core) => [{ type: 'drain', core }, `Drain buffer ${core}`] as const),
];
const LINES = { W: 0, F: 1, R: 2 };
const OUTCOMES = [
  [1, 0, 'only core 0 loads 1'],
  [0, 1, 'only core 1 loads 1'],
  [1, 1, 'both load 1'],
  [0, 0, 'both load 0'],
] as const;

function getNextLine({ cores }: CoreState, core: number) {
  const kind = cores[core]!.program[0]?.[0];
  return kind ? LINES[kind] : null;
}
const threads = $derived(
  NAMES.map(({ own, other, register }, core) => {
    const isBlocked = isFenceWaiting(state.cores[core]!);
    return {
      name: `Core ${core}`,
      role: isBlocked ? 'waits at fence' : `sets ${own}, loads ${other}`,
      isBlocked,
      left: core * 0.51,
      width: 0.49,
      y: 0,
      code: [
        `${own} = 1`,
        core < state.config.fences ? 'fence()' : '// no fence',
        `${register} = ${other}`,
      ],
      next: getNextLine(state, core),
    };
  }),
);

function describeStep(before: CoreState, { type, core }: CoreAction, after: CoreState) {
  if (type === 'drain') return null;
  const line = getNextLine(before, core)!;
  const result = [
    after.config.hasBuffers ? 'buffered' : 'in memory',
    'passed',
    `${NAMES[core]!.register} = ${getLoaded(after)[core]}`,
  ][line]!;
  return { thread: core, line, result, isWrong: areBothZero(after) };
}

const loaded = $derived(getLoaded(state));
const load = $derived.by(() => {
  const core = getLoaded(previous.state).findIndex((value, i) => value !== loaded[i]);
  return core < 0 ? null : { core, value: loaded[core]! };
});

const nodes = $derived(
  NAMES.flatMap(({ own }, core) => {
    const box = { left: core * 0.64 + 0.01, width: 0.34, height: 40 };
    const [isFull, wasFull] = [state, previous.state].map(
      ({ cores }) => cores[core]!.buffer.length > 0,
    );
    const value = state.memory[own] ?? 0;
    const buffer = {
      name: `buffer ${core}`,
      y: 146,
      heading: `Store buffer ${core}`,
      text: isFull ? `${own} = 1` : state.config.hasBuffers ? 'empty' : 'not used',
      tone: !isFull ? 'empty' : wasFull ? 'data' : 'active',
    } as const;
    const flag = {
      name: `flag ${core}`,
      y: 214,
      heading: `Core ${core}’s flag`,
      text: `${own} = ${value}`,
      tone:
        value !== (previous.state.memory[own] ?? 0) || load?.core === 1 - core ? 'active' : 'data',
    } as const;
    return [
      { ...box, ...buffer },
      { ...box, ...flag },
    ];
  }),
);
</script>

<ScheduleStage
  {threads}
  {describeStep}
  actions={ACTIONS}
  columns={2}
  menus={MENUS}
  height={366}
  invariants={{ 'one-store-is-seen': 'a and b are not both 0' }}
>
  <rect class="well" y="209" width="100%" height="50" rx="4" />
  <text x="50%" y="231" text-anchor="middle" font-weight="700">Shared</text>
  <text x="50%" y="248" text-anchor="middle" font-weight="700">memory</text>
  <LoadArrows {load} />
  <NodeLink
    title="Store buffers and shared memory"
    {nodes}
    links={NAMES.map((_, core) => ({
      from: `buffer ${core}`,
      to: `flag ${core}`,
      tone: action?.type === 'drain' && action.core === core ? 'followed' : 'plain',
    }))}
  />
  {#each NAMES as _, core (core)}
    <text
      class="small"
      x={toPercent(core * 0.64 + 0.18)}
      dx={core ? 9 : -9}
      y="202"
      text-anchor={core ? 'start' : 'end'}
    >
      drains
    </text>
  {/each}
  <text class={{ wrong: areBothZero(state) }} y="277">
    {areBothZero(state)
      ? 'Outcome: each core missed the other’s store'
      : 'The four combinations of a and b'}
  </text>
  {#each OUTCOMES as [a, b, heading], i (i)}
    <DataCell
      name="outcome {i}"
      left={(i % 2) * 0.51}
      width={0.49}
      y={284 + 42 * Math.floor(i / 2)}
      height={39}
      tone={loaded[0] !== a || loaded[1] !== b ? 'empty' : a + b ? 'done' : 'lost'}
      {heading}
      text="a = {a}, b = {b}"
    />
  {/each}
</ScheduleStage>
