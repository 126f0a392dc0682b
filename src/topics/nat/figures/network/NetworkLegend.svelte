<script lang="ts">
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';

interface Props {
  /** Meaning of a hole. A firewall has no mappings. */
  holeName?: string;
  hasDrops?: boolean;
  /** Whether the run has two hosts, between which a path can work. */
  hasPeer?: boolean;
  isCompact?: boolean;
}
const {
  holeName = 'mapping',
  hasPeer = true,
  hasDrops = hasPeer,
  isCompact = false,
}: Props = $props();
</script>

<Legend {isCompact}>
  <LegendItem meaning={holeName} drawnAs=".hole" width={20}>
    <rect class="port" x="-9" y="-6" width="18" height="12" rx="6" />
  </LegendItem>
  <LegendItem meaning="accepted source" shortMeaning="accepts" drawnAs=".pipe, .funnel" width={16}>
    <rect class="bore" x="-8" y="-6" width="16" height="12" />
    <path class="casing" d="M-8 -6H8M-8 6H8" />
  </LegendItem>
  <LegendItem meaning="route" drawnAs=".trail" width={8}>
    <path class="travelled" d="M-4 0H4" />
  </LegendItem>
  {#if hasDrops}
    <LegendItem meaning="dropped" drawnAs=".cross" width={12}>
      <path class="drop" d="M-5 -5 5 5M5 -5 -5 5" />
    </LegendItem>
  {/if}
  {#if hasPeer}
    <LegendItem meaning="works" drawnAs=".working" width={14}>
      <path class="works" d="M-6 0H6" />
    </LegendItem>
  {/if}
</Legend>

<style>
.port,
.casing {
  fill: var(--card);
  stroke: var(--a);
  stroke-width: 2;
}
.bore {
  fill: color-mix(in oklab, var(--blue) 72%, var(--card));
}
.travelled {
  stroke: var(--ink);
  stroke-width: 1.8;
}
.drop,
.works {
  stroke: var(--danger);
  stroke-width: 3;
  stroke-linecap: round;
}
.works {
  stroke: var(--fresh);
}
</style>
