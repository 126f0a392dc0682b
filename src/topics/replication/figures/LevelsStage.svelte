<script lang="ts">
import { getStage } from '#player/stage-context.ts';
import { listDatabaseSettings } from '../engine/config.ts';
import type { clusterEngine } from '../engine/engine.ts';
import { computeLevelRow, FAILURES, type Failure } from '../engine/levels.ts';
import { LEVELS, type Level } from '../engine/types.ts';
import ClusterPicture from './ClusterPicture.svelte';

/** One write's path, beside the failures that each level of `synchronous_commit` survives. */
const stage = getStage<typeof clusterEngine>();
const { controller } = $derived(stage);
const { config } = $derived(stage.frame.state);
const count = $derived(Math.min(config.count, 1));
const rows = $derived(LEVELS.map((level) => ({ level, ...computeLevelRow(level, count) })));

const COLUMNS: readonly (readonly [Failure, string])[] = [
  ['restart', 'A restarts'],
  ['B', 'B takes over'],
  ['power', 'B reboots, takes over'],
  ['C', 'C takes over'],
];

function selectLevel(level: Level): void {
  controller?.configure?.({ ...config, level }, { startsNewRun: true });
}

function showFailure(level: Level, commitFrame: number, failure: Failure): void {
  selectLevel(level);
  controller?.goToFrame(commitFrame);
  controller?.actInTurn(FAILURES[failure]);
}
</script>

<ClusterPicture panelWidth={400} hasSendButtons={false}>
  {#snippet panel()}
    <div class="columns">
      <h3>A crashes just after the commit. Is the write kept?</h3>
      <table>
        <thead>
          <tr>
            <th scope="col">Level</th>
            {#each COLUMNS as [failure, heading] (failure)}<th scope="col">{heading}</th>{/each}
          </tr>
        </thead>
        <tbody>
          {#each rows as { level, commitFrame, survives } (level)}
            <tr data-current={level === config.level || undefined}>
              <th scope="row">
                <button
                  type="button"
                  class="toggle has-content"
                  aria-pressed={level === config.level}
                  disabled={!controller}
                  onclick={() => {
                    selectLevel(level);
                    controller?.goToFrame(commitFrame);
                  }}
                >
                  <span>{level}</span>
                </button>
              </th>
              {#each COLUMNS as [failure, heading] (failure)}
                {const outcome = $derived(survives[failure] ? 'kept' : 'lost')}
                <td>
                  <button
                    type="button"
                    class="{outcome} has-content"
                    aria-label="{level}, {heading}: {outcome}"
                    disabled={!controller}
                    onclick={() => showFailure(level, commitFrame, failure)}
                  >
                    <span>{outcome}</span>
                  </button>
                </td>
              {/each}
            </tr>
          {/each}
        </tbody>
      </table>
      <div>
        {#each listDatabaseSettings(config) as line (line)}<div class="setting">{line}</div>{/each}
      </div>
    </div>
  {/snippet}
</ClusterPicture>

<style>
h3 {
  margin: 0;
}
table {
  margin-bottom: 6px;
  table-layout: fixed;
}
th,
td {
  padding: 2px;
  border: 0;
}
thead th {
  font-size: 12px;
  line-height: 1.2;
  text-align: center;
  vertical-align: bottom;
}
thead th:first-child {
  width: 100px;
}
button {
  width: 100%;
  padding: 0;
  font-size: 13px;
}
button span {
  display: block;
}
.kept {
  border-color: var(--fresh);
  background: var(--fresh);
  color: var(--on-fresh);
}
.lost {
  background: var(--card);
  border-color: var(--danger);
  color: var(--danger-ink);
}
.setting {
  font-size: 13px;
}
@container (width >= 660px) {
  .columns {
    display: grid;
    grid-template: auto 1fr / 195px 1fr;
    gap: 8px 12px;
  }
  table {
    grid-area: 1 / 2 / 3;
    margin: 0;
  }
  th,
  td {
    padding-block: 1px;
  }
  thead th {
    font-size: 13px;
    line-height: 1.1;
  }
  @media (pointer: fine) {
    table {
      --control-height: 24px;
    }
  }
}
</style>
