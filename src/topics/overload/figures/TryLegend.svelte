<script lang="ts">
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import TryTile from './TryTile.svelte';

/** Legend of the tiles in a server's queue and workers. */
interface Props {
  /** Whether the picture also has the columns of `CohortColumns`. */
  hasCohorts?: boolean;
}
const { hasCohorts = false }: Props = $props();
</script>

<Legend colours={hasCohorts ? [['fresh', 'answered']] : []}>
  <LegendItem meaning="waiting"><TryTile size={13} isAbandoned={false} /></LegendItem>
  <LegendItem meaning="in a worker"><TryTile size={14} isAbandoned={false} isRunning /></LegendItem>
  <LegendItem meaning="caller has given up"><TryTile size={13} isAbandoned /></LegendItem>
  <li><b>2</b> second try</li>
</Legend>
