<script lang="ts">
import { getStage } from '#player/stage-context.ts';
import type { sessionEngine } from '../engine/session/engine.ts';
import { deriveUnlessHeld } from './session/hold.svelte.ts';
import Inspector from './session/Inspector.svelte';
import Replicas from './session/Replicas.svelte';
import StepList from './session/StepList.svelte';
import { chooseAlgorithms, createScene } from './session/scene.ts';
import TreeFooter from './session/TreeFooter.svelte';
import TreePicture from './tree/TreePicture.svelte';

/** The trees of a replica above their texts, beside the text of each replica. */
const stage = getStage<typeof sessionEngine>();
const current = $derived(stage.frame.state);
const drawn = $derived(chooseAlgorithms(current));
let isBusy = $state(false);
const held = deriveUnlessHeld(
  () => isBusy,
  () => createScene(stage, drawn),
);
const scene = $derived(held.current);
const hasSteps = $derived(current.config.detail === 'steps');
</script>

<TreePicture
  {...scene.picture}
  heights={drawn.length > 1 ? [356, 324] : [274, 210]}
  minColumns={6}
  {panel}
  panelWidth={300}
/>
<TreeFooter {scene} />

{#snippet panel()}
  <Replicas
    state={current}
    algorithm={0}
    controller={stage.controller}
    onbusy={(value) => (isBusy = value)}
  />
  {#if hasSteps}<StepList state={current} />{:else}<Inspector {scene} />{/if}
{/snippet}
