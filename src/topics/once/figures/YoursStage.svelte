<script lang="ts">
import { withCustomConfig } from '#core/engine.ts';
import { runInSlices } from '#core/slices.ts';
import type { StageProps } from '#player/stage.ts';
import type { BoardAction, boardEngine } from '../engine/board.ts';
import { type Cut, listBadCuts } from '../engine/cuts.ts';
import { findMend } from '../engine/mend-search.ts';
import {
  findProgramFault,
  getBaseLine,
  LINE_KINDS,
  listWantedEffects,
  MAX_LINES,
  type Program,
} from '../engine/program.ts';
import { withRevelation, type YoursConfig } from '../scenarios/yours.ts';
import CutBoard from './CutBoard.svelte';
import { LineEditor, listTools } from './line-editor.svelte.ts';

const { frame, scenario, controller }: StageProps<typeof boardEngine> = $props();
const board = $derived(frame.state);
const { program } = $derived(board.subject);
const { locked } = $derived(board.config as YoursConfig);
const act = (action: BoardAction) => controller?.act(action);
function open(lines: Program) {
  const { config, frame: last } = withRevelation({ ...board.subject, program: lines });
  return controller?.open(withCustomConfig(scenario, config), [], last);
}

const editor = new LineEditor((edit) => act({ type: 'edit', edit }));
let search = $state<'idle' | 'running' | 'failed'>('idle');
const MEND_LABELS = { idle: 'Mend it', running: 'Searching…', failed: 'No mend found' };
$effect(() => {
  void frame;
  editor.pending = null;
  search = 'idle';
});

/** Menu entries that add a line with an effect before the answer, or take it out. */
const effectTools = $derived(
  (['charge', 'order', 'publish', 'event'] as const).flatMap((line) => {
    const others = program.filter((each) => getBaseLine(each) !== line);
    const isAdded = others.length === program.length;
    const lines = isAdded ? program.toSpliced(program.indexOf('answer'), 0, line) : others;
    if (
      findProgramFault(lines) ||
      lines.length > MAX_LINES ||
      listWantedEffects(lines).length === 0
    )
      return [];
    return {
      label: `${isAdded ? 'Add' : 'Take out'} “${LINE_KINDS[line].label}”`,
      run: () => open(lines),
    };
  }),
);
const tools = $derived([
  ...listTools(program)
    .filter(({ name }) => !locked.some((line) => name === `toggle-${line}`))
    .map(({ label, action }) => ({ label, run: () => editor.choose(action) })),
  ...effectTools,
  {
    label: scenario.engine.describe(board, { type: 'client' }),
    run: () => act({ type: 'client' }),
  },
]);

function choose({ currentTarget: select }: { currentTarget: HTMLSelectElement }) {
  const tool = tools[select.selectedIndex - 1];
  select.selectedIndex = 0;
  tool?.run();
}

async function mend() {
  const searched = frame;
  search = 'running';
  const found = await runInSlices(findMend(program, locked), {});
  if (frame !== searched) return;
  search = found ? 'idle' : 'failed';
  if (found && found.start.join() !== program.join()) await open(found.start);
  for (const edit of found?.edits ?? []) act({ type: 'edit', edit });
}

function watch(cuts: readonly Cut[]) {
  act({ type: 'watch', cuts });
  controller?.playToEnd('story');
}
</script>

<CutBoard view={board} editor={controller && editor} onwatch={controller && watch} />
<div class="bar by-hand">
  {#if controller && (board.run || board.showsPairs)}
    <button type="button" class="button" onclick={() => act({ type: 'tiles', pairs: false })}>
      Back to every cut
    </button>
  {:else if controller && board.revealStep === null}
    <select class="button" aria-label="Change the code" onchange={choose}>
      <option>Change the code…</option>
      {#each tools as { label } (label)}<option>{label}</option>{/each}
    </select>
    {#if listBadCuts(program, 'repeats').length > 0}
      <button type="button" class="button" disabled={search !== 'idle'} onclick={mend}>
        {MEND_LABELS[search]}
      </button>
    {/if}
    <span>Press a tile to watch it. Drag a line to move it.</span>
  {/if}
</div>

<style>
.bar {
  display: flex;
  align-items: center;
  gap: 8px;
  height: 44px;
  margin-top: 4px;
}
select {
  width: 192px;
}
span {
  margin-left: auto;
  color: var(--soft);
  font-size: 15px;
}
:global(html[data-js]:not([data-controls]) .inviting) .bar {
  visibility: hidden;
}
:global([data-min-font]) .bar {
  display: none;
}
@container (width < 680px) {
  span {
    display: none;
  }
}
</style>
