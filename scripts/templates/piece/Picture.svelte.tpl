<script lang="ts">
import Machine from '#drawing/Machine.svelte';
import Packet from '#drawing/Packet.svelte';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import type { StageProps } from '#player/stage.ts';
import Choices from '../../kit/Choices.svelte';
import piece, { getName, type ringEngine } from './piece.ts';

const { frame, controller }: StageProps<typeof ringEngine> = $props();
const state = $derived(frame.state);
const at = (machine: number) => `${(100 * (machine + 0.5)) / state.machines}%`;
</script>

<Stage height={280}>
  {#snippet picture()}
    {#each state.writes as count, machine (machine)}
      <svg x={at(machine)} y="100" overflow="visible">
        <text class="strong" y="-72" text-anchor="middle">{getName(machine)}</text>
        <Machine width={72} />
        <text class="label" y="90" text-anchor="middle">writes: {count}</text>
      </svg>
    {/each}
    <SharedElement name="token" x={at(state.holder)} y={236}><Packet text="token" /></SharedElement>
  {/snippet}
  {#snippet panel()}
    <Choices choices={piece.choices} {controller} />
  {/snippet}
</Stage>
