<script lang="ts">
import Button from '#drawing/controls/Button.svelte';
import { type ClusterAction, clusterEngine } from '../engine/engine.ts';
import type { ClusterState } from '../engine/types.ts';

/** Button of an action. An illegal action stays pressable, so that the caption can explain the refusal. */
interface Props {
  cluster: ClusterState;
  action: ClusterAction;
  label: string;
  act: ((action: ClusterAction) => void) | undefined;
}
const { cluster, action, label, act }: Props = $props();
const refusal = $derived(clusterEngine.refusalReason(cluster, action));
</script>

<Button
  isRefused={refusal !== null}
  isHarmful={action.type === 'crash' || action.type === 'cut'}
  title={refusal ?? clusterEngine.describe(cluster, action)}
  disabled={!act}
  onclick={() => act?.(action)}
>
  {label}
</Button>
