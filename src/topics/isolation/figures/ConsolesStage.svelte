<script lang="ts">
import Stage from '#drawing/Stage.svelte';
import type { StageProps } from '#player/stage.ts';
import type { isolationEngine } from '../engine/engine.ts';
import { parseTransaction } from '../engine/language/parse.ts';
import { formatLine } from '../engine/language/sql.ts';
import Consoles from './Consoles.svelte';
import { createConsolesView } from './consoles-view.ts';
import Layouts from './Layouts.svelte';
import { layOutConsoles, measureNarrowLayout } from './layout.ts';
import SendButtons from './SendButtons.svelte';

/** Stage for one interleaving of two or more transactions. */
interface Props extends StageProps<typeof isolationEngine> {
  /** Whether to leave room for a game's controls, instead of for arrows and the panel. */
  inGame?: boolean;
}
const { frame, frames, scenario, controller, inGame = false }: Props = $props();
const state = $derived(frame.state);
const events = $derived(frames.map((each) => each.events));
const views = $derived(
  frames.map((each, i) => createConsolesView(each.state, events.slice(0, i + 1))),
);
const view = $derived(views[frame.index]!);
const lineCounts = $derived(state.lines.map(({ length }) => length));
/**
 * Stage height in CSS pixels. The narrow layout needs two rows of two versions below the consoles,
 * then the arrows.
 */
const height = $derived(
  inGame
    ? 160 + Math.max(...layOutConsoles(lineCounts, 'narrow', 0, 0).map((box) => box.y + box.height))
    : 322,
);
const slideHeight = $derived(Math.min(height, Math.max(...views.map(measureNarrowLayout))));
const sendLabels = $derived(
  state.txns.map((_, txn) =>
    scenario.engine.refusalReason(state, { txn }) ? null : scenario.engine.describe(state, { txn }),
  ),
);
</script>

<Stage {height} {slideHeight} overlay={controller && buttons} panel={inGame ? undefined : tools}>
  {#snippet picture()}
    <Layouts>
      {#snippet children(layout)}<Consoles
          {view}
          {layout}
          {height}
          canSend={controller && sendLabels.map(Boolean)}
        />{/snippet}
    </Layouts>
  {/snippet}
</Stage>

{#snippet tools()}
  {#if controller}<p>Press a console to send its next line, in any order you like.</p>{/if}
  <details>
    <summary>The same in SQL</summary>
    {#each state.lines as lines, txn (txn)}
      <pre>{parseTransaction(lines)
          .flatMap((line) => formatLine(line, state.system))
          .map((line) => `${line};`)
          .join('\n')}</pre>
    {/each}
  </details>
{/snippet}

{#snippet buttons()}
  <Layouts html>
    {#snippet children(layout)}
      <SendButtons
        {lineCounts}
        {layout}
        {height}
        {sendLabels}
        onSend={(txn) => controller?.act({ txn })}
      />
    {/snippet}
  </Layouts>
{/snippet}

<style>
pre {
  font: 13px/1.5 var(--mono);
  white-space: pre-wrap;
}
</style>
