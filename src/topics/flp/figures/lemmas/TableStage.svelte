<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import Stage from '#drawing/Stage.svelte';
import { getStage } from '#player/stage-context.ts';
import { BLANK, getLemmaTable, type TableEngine } from './tables.ts';

/** Lemma 1 or 2 as a table of configurations. Cells that this step has changed are marked. */
const stage = getStage<TableEngine>();
const { title, rows, note } = $derived(getLemmaTable(stage.frame.state));
const previous = $derived(getLemmaTable(stage.previous.state));
const isChanged = (cell: string, row: number, column: number): boolean =>
  cell !== BLANK && title === previous.title && cell !== previous.rows[row]![column];

describePicture(() => ({ [title]: rows, Note: note }));
</script>

<Stage height={250} narrowHeight={330}>
  {#snippet picture()}{/snippet}
  {#snippet overlay()}
    <!-- Screen readers get the same table as the description. -->
    <div class="lemma-table" aria-hidden="true">
      <b>{title}</b>
      <table>
        <tbody>
          {#each rows as cells, row (row)}
            <tr>
              {#each cells as cell, column (column)}
                {#if row === 0 || column === 0}
                  <th>{cell}</th>
                {:else}
                  <td class={{ changed: isChanged(cell, row, column) }}>{cell}</td>
                {/if}
              {/each}
            </tr>
          {/each}
        </tbody>
      </table>
      <p>{note}</p>
    </div>
  {/snippet}
</Stage>

<style>
.lemma-table {
  position: absolute;
  inset: 0;
  max-width: 720px;
  margin-inline: auto;
  font-size: 15px;
  line-height: 1.2;
}
table {
  width: 100%;
  margin-top: 4px;
  border-collapse: collapse;
  table-layout: fixed;
  font-size: inherit;
}
th,
td {
  height: 30px;
  padding: 0 4px;
  border-bottom: 1px solid var(--rule);
  text-align: left;
}
th:first-child {
  width: 5em;
  padding: 0;
}
.changed {
  background: var(--active-wash);
}
p {
  margin: 8px 0 0;
}
@container (width < 560px) {
  .lemma-table {
    font-size: 13px;
  }
  th,
  td {
    height: 42px;
  }
  th:first-child {
    width: 3.8em;
  }
}
</style>
