<script lang="ts">
import Stage from '#drawing/Stage.svelte';
import type { StageProps } from '#player/stage.ts';
import type { isolationEngine } from '../engine/engine.ts';
import { parseTransaction } from '../engine/language/parse.ts';
import { formatLine } from '../engine/language/sql.ts';
import Consoles from './Consoles.svelte';
import ConsolesLegend from './ConsolesLegend.svelte';
import { createConsolesView } from './consoles-view.ts';
import Layouts from './Layouts.svelte';
import { layOutConsoles, measureNarrowLayout, measureWideLayout } from './layout.ts';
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
const narrowHeight = $derived(Math.max(...views.map(measureNarrowLayout)));
/** Stage height in CSS pixels. A game needs two rows of two versions below the consoles. */
const height = $derived(
  inGame
    ? 160 + Math.max(...layOutConsoles(lineCounts, 'narrow', 0, 0).map((box) => box.y + box.height))
    : Math.max(narrowHeight, ...views.map(measureWideLayout)),
);
const slideHeight = $derived(Math.min(height, narrowHeight));
const sendLabels = $derived(
  state.txns.map((_, txn) =>
    scenario.engine.refusalReason(state, { txn }) ? null : scenario.engine.describe(state, { txn }),
  ),
);
</script>

<Stage
  {height}
  {slideHeight}
  overlay={controller && buttons}
  panel={inGame ? undefined : sql}
  panelPlace="below"
  legend={inGame ? undefined : legend}
>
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

{#snippet legend()}<ConsolesLegend canSend={controller !== undefined} />{/snippet}

{#snippet sql()}
  <div class="sql">
    {#each state.lines as lines, txn (txn)}
      <section>
        <h3>{view.consoles[txn]!.name}</h3>
        <pre>{parseTransaction(lines)
            .flatMap((line) => formatLine(line, state.system))
            .map((line) => `${line};`)
            .join('\n')}</pre>
      </section>
    {/each}
  </div>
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
.sql {
  display: flex;
  flex-wrap: wrap;
  gap: 8px 24px;
}
section {
  display: flex;
  flex: 1 1 300px;
  gap: 10px;
}
h3 {
  flex: none;
  min-width: 2em;
  margin: 0;
}
.sql pre {
  margin: 0;
  padding: 0;
  border: 0;
  background: none;
  font: 13px/19px var(--mono);
  white-space: pre-wrap;
}
</style>
