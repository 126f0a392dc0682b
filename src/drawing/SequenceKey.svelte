<script lang="ts">
import LegendItem from './LegendItem.svelte';

/** Entry of a `Legend` for a mark of a `Sequence`. */
interface Props {
  kind: keyof typeof PATHS;
  meaning: string;
}
const { kind, meaning }: Props = $props();

const PATHS = {
  span: 'M-12-5.5h24v11h-24z',
  message: 'M-12 0H6m0-2l5 2-5 2z',
  undelivered: 'M-12 0h4m3 0h4m3 0h4m0-2l5 2-5 2z',
  now: 'M0-8V8',
  crash: 'M-7-7L7 7M7-7L-7 7',
};
</script>

<LegendItem {meaning} width={24}><path class={kind} d={PATHS[kind]} /></LegendItem>

<style>
.span {
  fill: var(--active);
  stroke: var(--active-line);
}
.message {
  fill: var(--ink);
  stroke: var(--ink);
  stroke-width: 1.6;
}
.undelivered {
  fill: var(--edge);
  stroke: var(--edge);
  stroke-width: 1.2;
}
.now {
  stroke: var(--accent);
  stroke-width: 2;
}
.crash {
  stroke: var(--danger);
  stroke-width: 3;
  stroke-linecap: round;
}
</style>
