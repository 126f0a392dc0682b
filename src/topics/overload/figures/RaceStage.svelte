<script lang="ts">
import { withCustomConfig } from '#core/engine.ts';
import Switch from '#drawing/Switch.svelte';
import { getStage } from '#player/stage-context.ts';
import type { RaceConfig, raceEngine } from '../scenarios/tail.ts';
import HedgeTimeline from './HedgeTimeline.svelte';
import SettingsRow from './SettingsRow.svelte';

const stage = getStage<typeof raceEngine>();
const { frame, scenario, controller } = $derived(stage);
const CAUSES = [
  ['server', 'the server'],
  ['question', 'the request'],
] as const;

async function setCause(cause: RaceConfig['cause']) {
  await controller?.open(withCustomConfig(scenario, { cause }));
  controller?.playToEnd('story');
}
</script>

<HedgeTimeline state={frame.state} {panel} panelPlace="below" isPanelBrief />

{#snippet panel()}
  <SettingsRow>
    <Switch
      label="Slow because of"
      options={CAUSES}
      value={frame.state.config.cause}
      onchange={setCause}
    />
  </SettingsRow>
{/snippet}
