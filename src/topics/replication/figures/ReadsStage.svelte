<script lang="ts">
import ButtonRow from '#drawing/controls/ButtonRow.svelte';
import { getStage } from '#player/stage-context.ts';
import type { clusterEngine } from '../engine/engine.ts';
import { nameWrite } from '../engine/state.ts';
import { NODE_IDS } from '../engine/types.ts';
import ActionButton from './ActionButton.svelte';
import ClusterPicture from './ClusterPicture.svelte';
import ConfigSummary from './ConfigSummary.svelte';

/** The cluster with the results of the client's latest reads. */
const stage = getStage<typeof clusterEngine>();
const cluster = $derived(stage.frame.state);

const ROW_COUNT = 6;
/** Only MongoDB calls an ordinary read “local”. */
const modeTexts = $derived({
  local: cluster.config.system === 'mongodb' ? 'local' : 'ordinary',
  token: 'with token',
  majority: 'majority',
});

const reads = $derived(
  stage.frames
    .slice(0, stage.frame.index + 1)
    .filter(({ action }) => action?.type === 'read')
    .slice(-ROW_COUNT),
);
</script>

<ClusterPicture panelWidth={320}>
  {#snippet panel()}
    <div class="columns">
      <div><ConfigSummary config={cluster.config} /></div>
      <table>
        <thead><tr><th>Read from</th><th>Kind</th><th>Result</th></tr></thead>
        <tbody>
          {#each { length: ROW_COUNT }, i}
            {const read = $derived(reads[i])}
            {#if read}
              {const { node, mode, result, ids } = $derived(read.events[0]!)}
              {const isStale = $derived(read.state.missedIds !== '')}
              <tr
                class={{ current: read.index === stage.frame.index }}
                data-current={read === reads.at(-1) || undefined}
              >
                <td>{node}</td>
                <td>{modeTexts[mode!]}</td>
                <td class={{ stale: isStale }}>
                  {result === 'behind'
                    ? 'must wait'
                    : [...ids].map(nameWrite).join(' ') || 'nothing'}{isStale ? ' (stale)' : ''}
                </td>
              </tr>
            {:else}
              <tr><td colspan="3">{i === 0 ? 'no reads yet' : '\u00a0'}</td></tr>
            {/if}
          {/each}
        </tbody>
      </table>
      {#if stage.controller}
        <div class="by-hand">
          <ButtonRow>
            {#each NODE_IDS as node (node)}
              <ActionButton
                {cluster}
                action={{ type: 'read', node, mode: 'local' }}
                label="Read from {node}"
                act={stage.controller.act}
              />{/each}
          </ButtonRow>
        </div>
      {/if}
    </div>
  {/snippet}
</ClusterPicture>

<style>
table {
  margin: 4px 0;
  table-layout: fixed;
}
th:last-child {
  width: 42%;
}
td {
  padding-block: 2px;
  font-size: 13px;
}
.current {
  background: var(--active-wash);
}
.stale {
  color: var(--danger-ink);
  font-weight: 700;
}
.by-hand {
  font-size: 13px;
}
/* On a phone the panel is below the bar, and starts with its actions. */
@media (width < 600px) {
  .columns {
    display: flex;
    flex-direction: column;
    > .by-hand {
      order: -1;
      margin-bottom: 4px;
    }
    > table {
      margin-bottom: 0;
    }
  }
}
@container (width >= 660px) {
  .columns {
    display: grid;
    grid-template-columns: 1fr 1fr;
    column-gap: 24px;
  }
  table {
    grid-area: 1 / 2 / 3;
    margin: 0;
  }
  th,
  td {
    padding-block: 0;
  }
  .by-hand {
    align-self: end;
  }
}
</style>
