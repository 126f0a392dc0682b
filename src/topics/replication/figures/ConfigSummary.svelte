<script lang="ts">
import { provideFacts } from '#drawing/panel-outlet.svelte.ts';
import { listDatabaseSettings, PROMOTION_TEXTS } from '../engine/config.ts';
import type { ClusterConfig } from '../engine/types.ts';

/** The settings of a run, for reading only. */
const { config, hasFailover = false }: { config: ClusterConfig; hasFailover?: boolean } = $props();
const database = $derived(config.system === 'mongodb' ? 'MongoDB' : 'PostgreSQL');

provideFacts(() =>
  listDatabaseSettings(config).map((line) => {
    const [name = '', ...value] = line.split(/ = |: /);
    return { name, value: value.join(': ') };
  }),
);
</script>

<h3>{database} {hasFailover ? 'and failover' : 'settings'}</h3>
{#each listDatabaseSettings(config) as line (line)}<div class="setting">{line}</div>{/each}
{#if hasFailover}
  <p>Failover promotes <b>{PROMOTION_TEXTS[config.promotes]}</b></p>
  <p>Fence the old primary <b>{config.fences ? 'yes' : 'no'}</b></p>
{/if}

<style>
.setting {
  padding: 1px 0;
  font-size: 13px;
}
p {
  display: flex;
  justify-content: space-between;
  margin: 2px 0 0;
  font-size: 13px;
}
/* A text names the settings that it needs. */
:global(.teaching) :is(h3, .setting, p) {
  display: none;
}
</style>
