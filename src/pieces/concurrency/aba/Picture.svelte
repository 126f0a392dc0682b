<script lang="ts">
import DataCell from '#drawing/DataCell.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import { getStage } from '#player/stage-context.ts';
import ScheduleStage from '../../kit/ScheduleStage.svelte';
import {
  findOwner,
  getOperation,
  isCorrupt,
  listStack,
  type StackAction,
  type StackState,
  type stackEngine,
  wouldSwap,
} from './engine.ts';
import Snapshot from './Snapshot.svelte';

/** The stack as T1 saw it, before its latest change and now, above each thread's code and nodes. */
const stage = getStage<typeof stackEngine>();
const { previous } = $derived(stage);
const { state, index } = $derived(stage.frame);

const MENUS = {
  tagBits: [
    'Tag on top',
    [
      [0, 'none'],
      [1, '1 bit'],
      [2, '2 bits'],
    ],
  ],
  countsPushes: [
    'Tag counts',
    [
      [false, 'pops'],
      [true, 'pops and pushes'],
    ],
  ],
} as const;
const menus = $derived(state.config.tagBits ? MENUS : { tagBits: MENUS.tagBits });
const ACTIONS = [0, 1].map((thread) => [{ type: 'run', thread }, `Run T${thread + 1}`] as const);
const THREADS = [
  { name: 'T1', role: 'pops once', code: ['old = top', 'next = old.next', 'CAS(top,old,next)'] },
  { name: 'T2', role: '2 pops, 1 push', code: ['x = pop()', 'y = pop()', 'push(x)'] },
];

/** T1's code has a line for each step, and T2's code has a line for each operation. */
function getLine(at: StackState, thread: number) {
  if (!getOperation(at, thread)) return null;
  return thread === 0 ? at.threads[0]!.line : at.threads[1]!.done;
}
const threads = $derived(
  THREADS.map((each, i) => ({
    ...each,
    left: i * 0.51,
    width: 0.49,
    y: 142,
    next: getLine(state, i),
  })),
);

function describeResult(before: StackState, thread: number, after: StackState): string {
  const { line } = before.threads[thread]!;
  const { old, next, owned } = after.threads[thread]!;
  const isPush = getOperation(before, thread) === 'push';
  if (line === 0) return thread === 0 ? `old is ${old}` : `reads ${old}`;
  if (line === 1) return `next is ${(isPush ? old : next) ?? 'null'}`;
  if (!wouldSwap(before, thread)) return 'CAS fails';
  if (thread === 0) return 'succeeds';
  return isPush ? `top is ${after.top}` : `got ${owned.at(-1)}`;
}
const describeStep = (before: StackState, { thread }: StackAction, after: StackState) => ({
  thread,
  line: getLine(before, thread)!,
  result: describeResult(before, thread, after),
  isWrong: isCorrupt(after) && !isCorrupt(before),
  isContinued: thread === 1 && before.threads[1]!.line > 0,
});

const snapshots = $derived.by(() => {
  const past = stage.frames.slice(0, index + 1);
  const read = past.findLastIndex(
    (each) => each.action?.thread === 0 && each.state.threads[0]!.line === 1,
  );
  const changed = past.findLastIndex((each) => each.state.top !== state.top);
  const panels = [
    [read, 'As T1 saw it', 'T1 has not read top yet.'],
    [changed, 'Previous stack', 'Nothing has changed yet.'],
    [index, 'Now', ''],
  ] as const;
  return panels.map(([step, title, placeholder]) => {
    const at = past[step]?.state;
    const detail = at ? `step ${step}${at.config.tagBits ? `, tag ${at.tag}` : ''}` : '';
    return { title, at, detail, placeholder };
  });
});
const isTopChanged = $derived(state.top !== previous.state.top);
const stack = $derived(listStack(state));
const shared = $derived(stack.find((node) => findOwner(state, node) >= 0));
const failure = $derived(shared && `${shared} is also owned by T${findOwner(state, shared) + 1}`);

describePicture(() => ({
  ...Object.fromEntries(
    snapshots.map(({ title, at, detail }) => [
      `Stack, top first (${title})`,
      at && `${listStack(at).join(', ') || 'empty'}; ${detail}`,
    ]),
  ),
  ...Object.fromEntries(
    state.threads.map(({ owned }, i) => [`T${i + 1} owns`, owned.join(', ') || 'no node']),
  ),
  Fault: failure,
}));
</script>

<ScheduleStage
  {threads}
  {describeStep}
  actions={ACTIONS}
  {menus}
  height={342}
  invariants={{ 'top-is-not-owned': 'no thread owns the top node' }}
  colours={[
    ['calm', 'node'],
    ['danger', 'popped, but in the stack'],
  ]}
>
  {#each snapshots as { title, at, detail, placeholder }, i (i)}
    {const isNow = $derived(i === 2)}
    {const fill = $derived(isNow ? 'var(--card)' : 'var(--well)')}
    {const common = $derived({ isTopChanged: isNow && isTopChanged })}
    {const x = $derived(toPercent(i * 0.337))}
    <g class="is-wide-only">
      <rect {x} width="32.6%" height="130" rx="4" {fill} />
      <text {x} dx="10" y="22" font-weight="700">{title}</text>
      <text data-shared-id="wide {i} step" class="small" {x} dx="10" y="40">{detail}</text>
      {#if at}
        <Snapshot
          {...common}
          state={at}
          name="wide {i}"
          left={i * 0.337 + 0.013}
          width={0.3}
          y={58}
        />
        <text
          data-shared-id="wide {i} note"
          class={['small', { wrong: isNow && failure }]}
          {x}
          dx="10"
          y="114"
        >
          {(isNow && failure) || `top is ${at.top ?? 'null'}`}
        </text>
      {:else}
        <text class="small" {x} dx="10" y="76">{placeholder}</text>
      {/if}
    </g>
    <g class="is-narrow-only">
      <rect y={45 * i} width="100%" height="42" rx="4" {fill} />
      <text x="6" y={45 * i + 17} font-weight="700">{title}</text>
      <text data-shared-id="narrow {i} step" class="small" x="6" y={45 * i + 34}>{detail}</text>
      {#if at}
        <Snapshot
          {...common}
          state={at}
          name="narrow {i}"
          left={0.35}
          width={0.63}
          y={45 * i + 7}
        />
      {:else}
        <text class="small" x="35%" dx="6" y={45 * i + 25}>{placeholder}</text>
      {/if}
    </g>
  {/each}
  {#each state.threads as { owned }, thread (thread)}
    <rect class="well" x={toPercent(thread * 0.51)} y="284" width="49%" height="34" rx="4" />
    <text x={toPercent(thread * 0.51)} dx="6" y="306">
      T{thread + 1} owns{owned.length > 0 ? '' : ' no node'}
    </text>
    {#each owned as node, i (node)}
      <g transform="translate(68)">
        <DataCell
          name="owned {thread} {node}"
          left={thread * 0.51 + i * 0.1}
          width={0.09}
          y={287}
          height={28}
          tone={stack.includes(node) ? 'lost' : 'data'}
          text={node}
        />
      </g>
    {/each}
  {/each}
  <text class={['small', { wrong: failure }]} y="336">
    {#if failure}
      T{findOwner(state, shared!) + 1} may free {shared}, which is still in the stack.
    {:else}
      CAS sets top to next only if top still equals old.
    {/if}
  </text>
</ScheduleStage>
