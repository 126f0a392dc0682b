<script lang="ts">
import { withCustomConfig } from '#core/engine.ts';
import Button from '#drawing/controls/Button.svelte';
import { getStage } from '#player/stage-context.ts';
import type { boardEngine } from '../engine/board.ts';
import { listBadCuts } from '../engine/failures.ts';
import {
  findProgramFault,
  getBaseLine,
  LINE_KINDS,
  listWantedEffects,
  MAX_LINES,
  type Program,
} from '../engine/program.ts';
import { findProgramFix } from '../paste/program-fix.ts';
import { withRevelation, type YoursConfig } from '../scenarios/yours.ts';
import { createBoardControls } from './board-controls.svelte.ts';
import EditMenu from './EditMenu.svelte';
import HandlerBoard from './HandlerBoard.svelte';

const stage = getStage<typeof boardEngine>();
const controls = createBoardControls(stage);
const board = $derived(stage.frame.state);
const { program, client, faults } = $derived(board.subject);
const config = $derived(board.config as YoursConfig);

function open(lines: Program) {
  const opened = withRevelation({ program: lines, client, faults, locked: config.locked });
  return stage.controller?.open(withCustomConfig(stage.scenario, opened.config), [], opened.frame);
}

/** Menu entries that add a line with an effect before the response, or remove it. */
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
      label: `${isAdded ? 'Add' : 'Remove'} “${LINE_KINDS[line].label}”`,
      run: () => open(lines),
    };
  }),
);
const lockedTools = $derived(config.locked.map((line) => `toggle-${line}`));
const entries = $derived([
  ...effectTools,
  ...controls.listEntries([{ type: 'client' }], lockedTools),
]);

/** The printed fix while the code is as it was pasted, and otherwise one by the same rules. */
const fix = $derived.by(() => {
  if (config.fix !== undefined && program.join() === config.program.join()) return config.fix;
  const isFixable = config.locked.length === 0 && listBadCuts(program, 'repeats').length > 0;
  return isFixable ? findProgramFix(program) : null;
});
</script>

<HandlerBoard
  frame={stage.frame}
  controls={stage.controller && controls}
  panel={stage.controller && panel}
/>

{#snippet panel()}
  <div class="by-hand">
    <EditMenu {entries} isDisabled={board.revealStep !== null} />
    {#if fix}<Button onclick={() => open(fix)}>Apply the fix</Button>{/if}
    <span>Select a case to run it. Drag a line to move it.</span>
  </div>
{/snippet}

<style>
div {
  display: flex;
  align-items: center;
  gap: 8px;
}
span {
  margin-left: auto;
  color: var(--soft);
}
@container (width < 640px) {
  span {
    display: none;
  }
}
</style>
