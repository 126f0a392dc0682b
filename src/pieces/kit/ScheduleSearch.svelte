<script lang="ts" module>
/** Results by scenario and configuration. They outlive the stage, which a search may replace. */
const reports = $state<Record<string, string>>({});
</script>

<script lang="ts">
import Button from '#drawing/controls/Button.svelte';
import ButtonRow from '#drawing/controls/ButtonRow.svelte';
import { formatInteger } from '#core/format.ts';
import { exploreAll } from '#core/search/explore.ts';
import { getStage } from '#player/stage-context.ts';
import { countSchedules } from './schedules.ts';

/** Button that searches every schedule of the configuration, and plays a shortest failing one. */
const stage = getStage();
const { scenario, controller } = $derived(stage);
const key = $derived(JSON.stringify([scenario.id, scenario.config]));

async function search() {
  const { engine, config, seed } = scenario;
  const { total, failing } = countSchedules(engine, engine.init(config, seed));
  const actions = exploreAll(engine, config, seed).violation?.actions;
  if (!actions) {
    reports[key] = `None of the ${formatInteger(total)} possible schedules fails.`;
    return;
  }
  const share = `${formatInteger(failing)} of ${formatInteger(total)}`;
  reports[key] = `Failing schedules: ${share}. The shortest fails at step ${actions.length}.`;
  const { open, playToEnd } = controller!;
  const deviations = actions.map((action, at) => ({ at, action }));
  await open(scenario, deviations, 0);
  playToEnd('through');
}
</script>

<div class="by-hand">
  <ButtonRow>
    <Button disabled={!controller} onclick={search}>Find the shortest failing schedule</Button>
  </ButtonRow>
</div>
<p role="status" class={{ found: reports[key] }}>
  {reports[key] ?? 'A schedule is one order of all steps. It fails if it violates an invariant.'}
</p>

<style>
div {
  margin-top: 6px;
}
p {
  min-height: 2.7em;
  margin-bottom: 0;
  color: var(--soft);
  font-size: 13.5px;
}
.found {
  color: var(--ink);
  font-weight: 700;
}
</style>
