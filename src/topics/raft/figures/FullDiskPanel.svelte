<script lang="ts">
import Switch from '#drawing/controls/Switch.svelte';
import type { StageController } from '#player/stage.ts';
import type { ReadConfig, readEngine } from '../engine/lease/read.ts';

/** Selector for the behaviour of a leader with a full disk, and a note on etcd’s quota. */
interface Props {
  config: ReadConfig;
  controller: StageController<typeof readEngine> | undefined;
}
const { config, controller }: Props = $props();

const OPTIONS = [
  { sends: 'heartbeats', name: 'Keep sending heartbeats' },
  { sends: 'nothing', name: 'Exit, as etcd does' },
] as const;

function set(sends: ReadConfig['sends']): void {
  controller?.configure?.({ ...config, sends }, { pace: 'through' });
}
</script>

{#if controller}
  <div class="variants">
    <Switch
      label="When A cannot write"
      options={OPTIONS.map(({ sends, name }) => [sends, name] as const)}
      value={config.sends}
      onchange={set}
    />
  </div>
{/if}
<p>
  etcd also has a <a href="https://etcd.io/docs/latest/op-guide/maintenance/">quota</a>. When the
  database reaches it, <code>etcdctl alarm list</code> shows NOSPACE, and the cluster accepts only
  reads and deletes. To recover, compact the database, then run <code>etcdctl defrag</code> and
  <code>etcdctl alarm disarm</code>.
</p>

<style>
.variants {
  margin-bottom: 8px;
}
</style>
