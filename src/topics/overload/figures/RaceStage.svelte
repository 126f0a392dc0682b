<script lang="ts">
import Switch from '#drawing/controls/Switch.svelte';
import { getStage } from '#player/stage-context.ts';
import type { RaceConfig, raceEngine } from '../scenarios/tail.ts';
import HedgeTimeline from './HedgeTimeline.svelte';
import SettingsRow from './SettingsRow.svelte';

const stage = getStage<typeof raceEngine>();
const { frame, controller } = $derived(stage);
const CAUSES = [
  ['server', 'the server'],
  ['question', 'the request'],
] as const;

function setCause(cause: RaceConfig['cause']): void {
  controller?.configure?.({ cause });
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
