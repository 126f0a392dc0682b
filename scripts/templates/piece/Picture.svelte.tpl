<script lang="ts">
import Machine from '#drawing/Machine.svelte';
import Packet from '#drawing/Packet.svelte';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import type { StageProps } from '#player/stage.ts';
import Choices from '../../kit/Choices.svelte';
import piece, { type ringEngine } from './piece.ts';

const { frame, controller }: StageProps<typeof ringEngine> = $props();
const state = $derived(frame.state);
const at = (machine: number) => `${(100 * (machine + 0.5)) / state.machines}%`;
</script>

<Stage height={170}>
  {#snippet picture()}
    {#each state.writes as count, machine (machine)}
      <svg x={at(machine)} y="60" overflow="visible">
        <Machine width={52}><text class="label" y="6" text-anchor="middle">{count}</text></Machine>
      </svg>
    {/each}
    <SharedElement name="token" x={at(state.holder)} y={142}><Packet text="token" /></SharedElement>
  {/snippet}
  {#snippet panel()}
    <Choices choices={piece.choices} {controller} />
  {/snippet}
</Stage>
