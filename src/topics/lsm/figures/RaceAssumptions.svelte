<script lang="ts">
import type { Race } from '../engine/race/engine.ts';
import { listAssumptions } from './describe-race.ts';

/** Small print of a reader's own race. It is part of the legend, so a download has it too. */
const { race }: { race: Race } = $props();
</script>

<div>
  {#each listAssumptions(race) as [subject, text] (subject)}
    <p><b>{subject}:</b> {text}</p>
  {/each}
</div>

<style>
div {
  flex-basis: 100%;
  margin-top: 6px;
}
p {
  margin: 0;
  color: var(--soft);
  font-size: 13px;
  line-height: 1.35;
}
</style>
