<script lang="ts">
import Button from '#drawing/controls/Button.svelte';
import { getStage } from '#player/stage-context.ts';
import type { flpEngine } from '../engine/run/engine.ts';
import { readAnalysis } from './analysis-store.svelte.ts';
import { createFormalView } from './formal-view.ts';

/** The current configuration in the paper's notation, with its successors and predecessors. */
const stage = getStage<typeof flpEngine>();
const { frame, controller } = $derived(stage);
const { state } = $derived(frame);
const view = $derived(
  createFormalView(frame, state.config.hatch || state.round ? null : readAnalysis(state)),
);
</script>

<div class="panel">
  <p>{view.derivation}</p>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="scroll" tabindex="0" role="group" aria-label="States of the processes">
    <table>
      <thead>
        <tr>
          <th scope="col">p</th><th scope="col">x<sub>p</sub></th><th scope="col">
            y<sub>p</sub>
          </th><th scope="col">all else</th>
        </tr>
      </thead>
      <tbody>
        {#each view.processes as row (row.name)}
          <tr class={{ changed: row.changed }}>
            <th scope="row">{row.name}</th>
            {#each row.cells as cell, i (i)}<td><code>{cell}</code></td>{/each}
          </tr>
        {/each}
      </tbody>
    </table>
  </div>
  <p>Buffer: <code>{view.buffer}</code></p>
  <p><strong>{view.valency}</strong></p>
  <div class="lists small-controls">
    <section>
      <h4>Events that can be applied</h4>
      <ul>
        {#each view.nextEvents as event, i (i)}
          <li>
            {#if controller && !event.isForbidden}<Button
                onclick={() => controller.act(event.action)}
              >
                <code>{event.name}</code>
              </Button>{:else}<code>{event.name}</code>{/if}
            <span>{event.result}</span>
          </li>
        {/each}
      </ul>
    </section>
    {#if view.incomingEdges.length > 0}
      <section>
        <h4>It can be reached</h4>
        <ul>
          {#each view.incomingEdges as edge, i (i)}<li>{edge}</li>{/each}
        </ul>
      </section>
    {/if}
  </div>
</div>

<style>
.panel {
  padding: 12px 16px;
  background: var(--well);
  border-radius: 8px;
  font-size: 14px;
}
p {
  margin: 0 0 6px;
}
code {
  font-family: var(--mono);
  font-size: 13px;
}
.scroll {
  overflow-x: auto;
  margin-bottom: 8px;
}
table {
  border-collapse: collapse;
  font-size: 13px;
}
th,
td {
  padding: 2px 14px 2px 0;
  text-align: left;
  font-weight: 400;
  white-space: nowrap;
}
.changed {
  color: var(--active-ink);
}
.lists {
  display: flex;
  flex-wrap: wrap;
  gap: 4px 40px;
}
h4 {
  margin: 8px 0 4px;
  font-size: 13px;
}
ul {
  list-style: none;
  margin: 0;
  padding: 0;
}
li {
  display: flex;
  flex-wrap: wrap;
  gap: 4px 12px;
  align-items: center;
  padding: 2px 0;
}
</style>
