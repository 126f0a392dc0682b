<script lang="ts">
import CodeListing from '#drawing/CodeListing.svelte';
import Legend from '#drawing/Legend.svelte';
import NodeLink from '#drawing/NodeLink.svelte';
import Stage from '#drawing/Stage.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import { isTorn, type leftRightEngine, mustWait, SIDES, WRITER_STEPS } from './engine.ts';

/** The pointer and the two copies, above the two threads with their code. */
const stage = getStage<typeof leftRightEngine>();
const { frame, previous } = $derived(stage);
const now = $derived(frame.state);
const { config, copies, pointer, epoch, chosen, seen, noted, readerSteps, writerSteps, isWaiting } =
  $derived(now);

const WIDTH = 0.47;
const LEFTS = [0.003, 0.527] as const;
const ACTIONS = [
  [{ type: 'read' }, 'Step the reader'],
  [{ type: 'write' }, 'Step the writer'],
] as const;

/** Value that the writer's code stores, and the number of its steps that have run. */
const version = $derived(Math.max(1, Math.ceil(writerSteps / WRITER_STEPS)));
const written = $derived(writerSteps - (version - 1) * WRITER_STEPS);

const nodes = $derived([
  {
    name: 'pointer',
    left: 0.33,
    width: 0.34,
    y: 1,
    height: 30,
    text: 'Pointer',
    tone: pointer === previous.state.pointer ? 'plain' : 'active',
  } as const,
  ...SIDES.map(
    (side, index) =>
      ({
        name: side,
        left: LEFTS[index]!,
        width: WIDTH,
        y: 60,
        height: 50,
        heading: `${index === 0 ? 'Left' : 'Right'} copy: ${index === pointer ? 'published' : 'spare'}`,
        text: `x = ${copies[index]![0]}, y = ${copies[index]![1]}`,
        tone: copies[index]!.join() === previous.state.copies[index]!.join() ? 'data' : 'active',
      }) as const,
  ),
  {
    name: 'reader',
    left: LEFTS[0],
    width: WIDTH,
    y: 152,
    height: 46,
    heading: `Reader: ${isTorn(now) ? 'torn read' : epoch % 2 ? 'reading' : 'idle'}`,
    text: `epoch ${epoch} (${epoch % 2 ? 'odd' : 'even'})`,
    tone: isTorn(now) ? 'lost' : 'plain',
  } as const,
  {
    name: 'writer',
    left: LEFTS[1],
    width: WIDTH,
    y: 152,
    height: 46,
    heading: `Writer: ${isWaiting && mustWait(now) ? 'waiting' : `write ${version} of 2`}`,
    text: writerSteps < WRITER_STEPS ? 'no epoch noted yet' : `noted epoch ${noted}`,
    tone: 'plain',
  } as const,
]);
const links = $derived([
  { from: 'pointer', to: SIDES[pointer]! },
  ...(epoch % 2 && chosen !== null
    ? [{ from: 'reader', to: SIDES[chosen]!, tone: 'followed' as const }]
    : []),
  ...(written === 1 || written === 2 ? [{ from: 'writer', to: SIDES[1 - pointer]! }] : []),
]);

/** Gives each line its tone. Only lines that have run show their result. */
const toLines = (
  code: readonly (readonly [string, string | number | undefined])[],
  done: number,
  isActive: boolean,
) =>
  code.map(([text, result = ''], index) =>
    index < done
      ? ({ text, result, tone: isActive && index === done - 1 ? 'active' : 'plain' } as const)
      : ({ text, tone: 'waiting' } as const),
  );
const readerLines = $derived(
  toLines(
    [
      ['epoch += 1', 'now 1'],
      ['load pointer', SIDES[chosen ?? 0]],
      ['read x', `got ${seen[0]}`],
      ['read y', `got ${seen[1]}`],
      ['epoch += 1', 'now 2'],
    ],
    readerSteps,
    frame.action?.type === 'read',
  ).map((line, index) =>
    isTorn(now) && (index === 2 || index === 3) ? { ...line, tone: 'wrong' as const } : line,
  ),
);
const writerLines = $derived(
  toLines(
    [
      [`spare.x = ${version}`, ''],
      [`spare.y = ${version}`, ''],
      ['swap pointer', ''],
      ['note epoch', `got ${noted}`],
      [config.waits ? 'if odd, wait' : '// no wait', mustWait(now) ? 'waits' : 'over'],
    ],
    written + Number(isWaiting),
    frame.action?.type === 'write',
  ),
);

const MENUS = {
  waits: [
    'The writer',
    [
      [true, 'waits for the reader'],
      [false, 'never waits'],
    ],
  ],
  stallsAfter: [
    'The reader',
    [
      [3, 'stalls after reading x'],
      [0, 'starts after both writes'],
    ],
  ],
} as const;
</script>

<Stage height={326} panelWidth={330} isPanelBrief>
  {#snippet picture()}
    <NodeLink title="Pointer, copies and threads" {nodes} {links} />
    <CodeListing
      title="The reader’s code"
      name="reader line"
      left={LEFTS[0]}
      width={WIDTH}
      y={204}
      lines={readerLines}
      lineHeight={24}
    />
    <CodeListing
      title="The writer’s code"
      name="writer line"
      left={LEFTS[1]}
      width={WIDTH}
      y={204}
      lines={writerLines}
      lineHeight={24}
    />
  {/snippet}
  {#snippet panel()}
    <Moves actions={ACTIONS} columns={2} />
    <ConfigMenus menus={MENUS} />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['active', 'this step'],
        ['accent', 'copy being read'],
        ['danger', 'torn read: x and y differ'],
      ]}
    />
  {/snippet}
</Stage>
