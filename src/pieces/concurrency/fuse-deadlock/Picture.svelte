<script lang="ts">
import { getStage } from '#player/stage-context.ts';
import ScheduleStage from '../../kit/ScheduleStage.svelte';
import {
  type FuseAction,
  type FuseState,
  type fuseEngine,
  isBlocked,
  isDeadlocked,
  listRoles,
} from './engine.ts';
import WaitGraph from './WaitGraph.svelte';

/** The code of the client and of the daemon's threads, above their wait-for graph. */
const stage = getStage<typeof fuseEngine>();
const { state } = $derived(stage.frame);
const roles = $derived(listRoles(state));

const MENUS = {
  daemon: [
    'Invalidator',
    [
      ['one', 'the only worker'],
      ['two', 'either of two workers'],
      ['handler', 'the lookup handler'],
      ['dedicated', 'a dedicated thread'],
    ],
  ],
} as const;
const [READ, REPLY, INVALIDATE] = ['req = read()', 'reply(req)', 'invalidate(name)'];

function listCode(thread: number): string[] {
  if (state.config.daemon === 'handler') return [READ, INVALIDATE, REPLY];
  const { serves, invalidates } = roles[thread]!;
  return [...(serves ? [READ, REPLY] : []), ...(invalidates ? [INVALIDATE] : [])];
}

/** An idle worker that can either read or invalidate has no single next line. */
function getNextLine(thread: number): number | null {
  const status = state.threads[thread];
  if (status === 'invalidating') return listCode(thread).indexOf(INVALIDATE);
  if (status === 'serving') return 1;
  return state.config.daemon === 'one' || state.config.daemon === 'two' ? null : 0;
}

const threads = $derived([
  ...roles.map(({ name, invalidates }, thread) => ({
    name: roles.length === 1 ? 'The daemon’s worker' : name,
    role: isBlocked(state, thread)
      ? 'waits for lock'
      : invalidates
        ? roles.length === 1
          ? `invalidations left: ${state.invalidations}`
          : `${state.invalidations} to invalidate`
        : 'answers lookups',
    isBlocked: isBlocked(state, thread),
    left: thread * 0.51,
    width: roles.length === 1 ? 1 : 0.49,
    y: 72,
    code: listCode(thread),
    next: getNextLine(thread),
  })),
  {
    name: 'Client',
    role: state.request
      ? 'holds the lock, and waits for a reply'
      : `lookups left: ${state.lookups}`,
    isBlocked: state.request !== null,
    left: 0,
    width: 1,
    y: -3,
    code: ['stat("dir/name")'],
    next: state.lookups > 0 && !state.request ? 0 : null,
  },
]);
const actions = $derived([
  [{ type: 'lookup' }, 'Client: lookup'] as const,
  ...roles.flatMap(({ name, serves, invalidates }, thread) => {
    const verb = state.threads[thread] === 'serving' ? 'reply' : 'read';
    return [
      ...(serves ? [[{ type: 'serve', thread }, `${name}: ${verb}`] as const] : []),
      ...(invalidates ? [[{ type: 'invalidate', thread }, `${name}: invalidate`] as const] : []),
    ];
  }),
]);

function describeStep(_: FuseState, action: FuseAction, after: FuseState) {
  const isWrong = isDeadlocked(after);
  if (action.type === 'lookup') {
    const clearedThreads = after.threads.flatMap((status, i) => (status === 'idle' ? [i] : []));
    return { thread: roles.length, line: 0, result: 'sent a request', isWrong, clearedThreads };
  }
  const { thread } = action;
  const isOver = after.threads[thread] === 'idle';
  const code = listCode(thread);
  if (action.type === 'serve') {
    return {
      thread,
      line: code.indexOf(isOver ? REPLY : READ),
      result: isOver ? 'unlocked' : 'got lookup',
    };
  }
  const result = isOver ? 'returned' : 'needs lock';
  return { thread, line: code.indexOf(INVALIDATE), result, isWrong, isContinued: isOver };
}
</script>

<ScheduleStage
  {threads}
  {describeStep}
  {actions}
  columns={3}
  menus={MENUS}
  height={366}
  lineHeight={32}
  invariants={{ 'no-deadlock': 'no deadlock' }}
  colours={[
    ['calm', 'busy'],
    ['danger', 'deadlocked'],
  ]}
>
  <WaitGraph {state} y={210} />
</ScheduleStage>
