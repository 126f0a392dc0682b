<script lang="ts">
import Cells from '#drawing/Cells.svelte';
import CodeListing from '#drawing/CodeListing.svelte';
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Stage from '#drawing/Stage.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import Outcome from '../../kit/Outcome.svelte';
import { getLookup, type LinkState, type linkEngine } from './engine.ts';
import { listFiles, PROGRAM, SYMBOLS } from './model.ts';
import Stub from './Stub.svelte';

/** The path of a call, from top to bottom: `main`, the PLT, the GOT and the loaded files. */
const stage = getStage<typeof linkEngine>();
const { frame, previous } = $derived(stage);
const { config, calls, got, next, status } = $derived(frame.state);
const before = $derived(previous.state);
const action = $derived(frame.index > 0 ? before.next : null);
/** At start-up, the state has already moved on to the next function after a patch. */
const symbol = $derived(action === 'patch' ? before.symbol : frame.state.symbol);

const ACTIONS = SYMBOLS.map((name) => [{ type: 'call', symbol: name }, `Call ${name}()`] as const);
const MENUS = {
  binding: [
    'Binding',
    [
      ['lazy', 'lazy'],
      ['now', 'immediate'],
    ],
  ],
  libraries: [
    'Library',
    [
      ['old', 'old, lacks report()'],
      ['new', 'new'],
      ['preload', 'new, and a preload'],
    ],
  ],
} as const;
const ROLES: Record<string, string> = {
  app: 'program',
  'libc.so.6': 'C library',
  'ld-linux-x86-64.so.2': 'linker',
};
const [MARGIN, FILES_Y, FILES_PX] = [0.045, 246, 104];

const files = $derived(listFiles(config.libraries));
const lineHeight = $derived(FILES_PX / files.length);
const hasFailed = $derived(status === 127);
const isRunning = $derived(calls.length > 0 && (action === 'jump' || action === 'patch'));

function getCallCell(index: number) {
  const text = `${calls[index] ?? PROGRAM[index]}()`;
  if (index >= calls.length) return { text, tone: 'dashed' } as const;
  if (index < calls.length - 1 || status === 0) return { text, tone: 'done' } as const;
  return { text, tone: hasFailed ? 'lost' : 'active' } as const;
}

const fileLines = $derived(
  files.map(({ name: text, defines }) => {
    const functions = defines.map((each) => `${each}()`).join(', ');
    const role = functions ? `defines ${functions}` : ROLES[text]!;
    const { searched, found } = getLookup(frame.state);
    if (isRunning && text === got[symbol])
      return { text, result: `${symbol}() runs`, tone: 'active' } as const;
    if (!(action === 'search' || hasFailed) || !searched.includes(text))
      return { text, result: role, tone: 'plain' } as const;
    if (text === found) return { text, result: `✓ defines ${symbol}()`, tone: 'active' } as const;
    return {
      text,
      result: `✕ no ${symbol}()`,
      tone: hasFailed && defines.length > 0 ? 'wrong' : 'plain',
    } as const;
  }),
);

function getTarget(name: string | null) {
  const index = files.findIndex((file) => file.name === name);
  return name === null ? null : { name, y: FILES_Y + (index + 0.5) * lineHeight };
}

const outcome = $derived.by(() => {
  if (hasFailed)
    return {
      tone: 'bad',
      text: `undefined symbol: ${symbol}`,
      detail: '(exit status 127)',
    } as const;
  if (status === 0) return { tone: 'good', text: 'Exit status 0' } as const;
  if (action === 'search' || next === 'search')
    return { text: `Looking up ${frame.state.symbol}()` };
  return { text: calls.length > 0 || next === 'call' ? 'The program is running' : 'Starting' };
});

const listRows = (state: LinkState) =>
  SYMBOLS.map((name) => {
    const count = (list: readonly string[]) => `${list.filter((each) => each === name).length}`;
    return [name, count(state.calls), count(state.lookups)] as const;
  });

describePicture(() => ({
  'Calls of main so far': calls.map((name) => `${name}()`).join(', ') || 'none',
  ...Object.fromEntries(
    SYMBOLS.map((name) => [
      `GOT slot of ${name}()`,
      got[name] === null ? 'not resolved' : `points into ${got[name]}`,
    ]),
  ),
}));
</script>

{#snippet heading(y: number, title: string, detail: string)}
  <text class="small" x="4.5%" {y}><tspan class="title">{title}</tspan> {detail}</text>
{/snippet}

<Stage height={372} panelWidth={280}>
  {#snippet picture()}
    {@render heading(14, 'main', 'makes three calls')}
    <Cells
      title={null}
      name="call"
      rows={[PROGRAM.map((_, i) => getCallCell(i))]}
      left={MARGIN}
      right={1 - MARGIN}
      y={20}
      rowHeight={30}
    />
    {@render heading(65, 'PLT', 'one stub of code per function')}
    {@render heading(173, 'GOT', 'one address per function')}
    {@render heading(239, 'Dynamic linker', 'searches these files')}
    <g class="files">
      <CodeListing
        title="Files that the dynamic linker searches"
        name="file"
        left={MARGIN}
        width={1 - 2 * MARGIN}
        y={FILES_Y}
        {lineHeight}
        lines={fileLines}
      />
    </g>
    {#each SYMBOLS as name (name)}
      <Stub symbol={name} target={getTarget(got[name])} action={name === symbol ? action : null} />
    {/each}
    <svg x="4.5%" overflow="visible"><Outcome y={368} {...outcome} /></svg>
  {/snippet}
  {#snippet panel()}
    <Moves actions={ACTIONS} columns={2} />
    <ConfigMenus menus={MENUS} />
    <StateTable
      columns={['Calls', 'Lookups']}
      rows={listRows(frame.state)}
      previous={listRows(before)}
    />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['active', 'this step'],
        ['fresh', 'returned or filled in'],
        ['danger', 'failed'],
      ]}
    >
      <LegendItem meaning="slot points to">
        <path d="M-8 0H8M2-5l6 5-6 5" fill="none" stroke="currentColor" stroke-width="1.5" />
      </LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
.title {
  fill: var(--ink);
  font-size: var(--stage-label);
  font-weight: 700;
}
@container (max-width: 339px) {
  .files {
    --stage-small: 12px;
  }
}
</style>
