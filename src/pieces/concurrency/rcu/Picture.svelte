<script lang="ts">
import NodeLink from '#drawing/NodeLink.svelte';
import { getStage } from '#player/stage-context.ts';
import ScheduleStage from '../../kit/ScheduleStage.svelte';
import {
  getPublished,
  getWriterStep,
  hasDone,
  holdsFreed,
  listAwaited,
  listEndangered,
  type RcuAction,
  type RcuState,
  type rcuEngine,
  WRITER_PROGRAMS,
  type WriterStep,
} from './engine.ts';
import Timeline from './Timeline.svelte';

/** The readers' code, the writer's code above the versions and their pointers, and a timeline. */
const stage = getStage<typeof rcuEngine>();
const { state, index } = $derived(stage.frame);

const MENUS = {
  grace: [
    'Grace period',
    [
      ['after', 'after publishing'],
      ['before', 'before publishing'],
      ['none', 'none'],
    ],
  ],
} as const;
const ACTIONS = [
  ...[0, 1].map((reader) => [{ type: 'read', reader }, `Run R${reader + 1}`] as const),
  [{ type: 'write' }, 'Run writer'] as const,
];
const READER_CODE = ['rcu_read_lock()', 'p = ptr', 'use(p)', 'rcu_read_unlock()'];
const WRITER_LINES: Record<WriterStep, readonly [code: string, result: string]> = {
  copy: ['v2 = copy(v1)', ''],
  publish: ['ptr = v2', 'published'],
  start: ['synchronize_rcu()', 'waiting'],
  end: ['synchronize_rcu()', 'returned'],
  free: ['free(v1)', 'freed'],
};

const writerCode = $derived([
  ...new Set(WRITER_PROGRAMS[state.config.grace].map((step) => WRITER_LINES[step][0])),
]);
function getWriterLine(at: RcuState) {
  const step = getWriterStep(at);
  return step ? writerCode.indexOf(WRITER_LINES[step][0]) : null;
}
const awaited = $derived(listAwaited(state));
const threads = $derived([
  ...state.readers.map(({ line, version }, i) => ({
    name: `Reader R${i + 1}`,
    role: version ? `p points to v${version}` : 'has no pointer',
    left: 0,
    width: 0.49,
    y: 130 * i,
    code: READER_CODE,
    next: line,
  })),
  {
    name: 'Writer',
    role: awaited.length > 0 ? `waits for ${awaited.join(', ')}` : 'replaces v1',
    isBlocked: awaited.length > 0,
    left: 0.51,
    width: 0.49,
    y: 0,
    code: writerCode,
    next: getWriterLine(state),
  },
]);

function describeStep(before: RcuState, action: RcuAction, after: RcuState) {
  if (action.type === 'write') {
    const step = getWriterStep(before)!;
    const isWrong = listEndangered(after).length > 0;
    const result = isWrong ? 'freed while in use' : WRITER_LINES[step][1];
    return {
      thread: 2,
      line: getWriterLine(before)!,
      result,
      isWrong,
      isContinued: step === 'end',
    };
  }
  const reader = after.readers[action.reader]!;
  const isWrong = reader.line === 3 && holdsFreed(after, reader);
  const result = ['', `p is v${reader.version}`, isWrong ? 'use after free' : '', ''][
    reader.line - 1
  ]!;
  return { thread: action.reader, line: reader.line - 1, result, isWrong };
}

const endangered = $derived(state.readers.some((reader) => holdsFreed(state, reader)));
const nodes = $derived.by(() => {
  const [isFreed, isCopied] = [hasDone(state, 'free'), hasDone(state, 'copy')];
  const cell = (
    name: string,
    left: number,
    y: number,
    text: string,
    tone: 'plain' | 'data' | 'empty' | 'lost',
  ) => ({ name, left, width: 0.22, y, height: 24, text, tone });
  return [
    cell('ptr', 0.645, 137, 'ptr', 'plain'),
    cell(
      'v1',
      0.52,
      183,
      isFreed ? 'v1 freed' : 'v1',
      endangered ? 'lost' : isFreed ? 'empty' : 'data',
    ),
    cell('v2', 0.77, 183, isCopied ? 'v2' : 'no v2', isCopied ? 'data' : 'empty'),
    cell('p0', 0.52, 229, 'R1’s p', 'plain'),
    cell('p1', 0.77, 229, 'R2’s p', 'plain'),
  ];
});
const links = $derived([
  { from: 'ptr', to: `v${getPublished(state)}` },
  ...state.readers.flatMap((reader, i) => {
    const tone = holdsFreed(state, reader) ? 'broken' : 'plain';
    return reader.version ? [{ from: `p${i}`, to: `v${reader.version}`, tone } as const] : [];
  }),
]);
</script>

<ScheduleStage
  {threads}
  {describeStep}
  actions={ACTIONS}
  menus={MENUS}
  height={361}
  lineHeight={22}
  invariants={{ 'no-use-after-free': 'no reader is about to use freed memory' }}
  colours={[
    ['calm', 'version'],
    ['blue', 'critical section'],
    ['pink', 'grace period'],
    ['danger', 'freed too early'],
  ]}
>
  <rect class="well" x="51%" y="132" width="49%" height="125" rx="4" />
  <NodeLink title="Pointers and versions" {nodes} {links} />
  <Timeline states={stage.frames.slice(0, index + 1).map((each) => each.state)} y={262} />
</ScheduleStage>
