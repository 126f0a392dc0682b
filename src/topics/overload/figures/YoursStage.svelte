<script lang="ts">
import Menu from '#drawing/controls/Menu.svelte';
import { getStage } from '#player/stage-context.ts';
import { formatAmount, formatDuration } from '../engine/quantities.ts';
import { isEmergency, REMEDIES, type RemedyId } from '../engine/remedies.ts';
import { MODEL_TIMEOUT, toModel } from '../engine/service.ts';
import type { yoursEngine } from '../scenarios/yours.ts';
import ServerPair from './ServerPair.svelte';
import SettingsRow from './SettingsRow.svelte';

const stage = getStage<typeof yoursEngine>();
const { frame, controller } = $derived(stage);
const { config } = $derived(frame.state);
const { scale } = $derived(toModel(config.service));
const time = $derived(config.service.timeout / MODEL_TIMEOUT);

const nameStall = (lane: 0 | 1): string => `${formatDuration(config.stops[lane])} stall`;
const nameServerB = (remedy: RemedyId | null): string =>
  remedy ? REMEDIES[remedy].label : nameStall(1);
const nameOption = (remedy: RemedyId | null): string =>
  remedy
    ? `${nameStall(0)}, ${isEmergency(remedy) ? 'then' : 'with'} ${nameServerB(remedy)}`
    : `${nameStall(1)}, no fix`;

function playRemedy(remedy: string): void {
  controller?.configure?.(
    { ...config, remedy: (remedy || null) as typeof config.remedy },
    { pace: 'through' },
  );
}
</script>

<ServerPair
  state={frame.state}
  titles={[nameStall(0), nameServerB(config.remedy)]}
  units={{ time, rate: 1 / (scale * time) }}
  panel={config.remedies.length > 0 ? menu : undefined}
  panelPlace="below"
  isPanelBrief
>
  {#snippet note()}
    {#if scale < 0.99}
      <text class="small" x="100%" dx="-8" text-anchor="end">
        queue at scale 1:{formatAmount(1 / scale)}
      </text>
    {/if}
  {/snippet}
</ServerPair>

{#snippet menu()}
  <SettingsRow>
    <Menu
      label="Server B"
      options={[null, ...config.remedies].map(
        (remedy) => [remedy ?? '', nameOption(remedy)] as const,
      )}
      value={config.remedy ?? ''}
      onchange={playRemedy}
    />
  </SettingsRow>
{/snippet}
