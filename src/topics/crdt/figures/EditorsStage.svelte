<script lang="ts">
import Stage from '#drawing/Stage.svelte';
import type { StageProps } from '#player/stage.ts';
import type { sessionEngine } from '../engine/session/engine.ts';
import EditorPair from './writing/EditorPair.svelte';
import Invite from './writing/Invite.svelte';
import ListCard from './writing/ListCard.svelte';
import { listLines } from './writing/lines.ts';
import OtherAlgorithms from './writing/OtherAlgorithms.svelte';
import type { Sharing } from './writing/sharing.svelte.ts';

/** Stage with two editors for one text, and the results of other algorithms for the same edits. */
const { frame, controller }: StageProps<typeof sessionEngine> = $props();
const current = $derived(frame.state);
/** Index of the algorithm whose text is in the editors. */
let algorithm = $state(0);
let sharing = $state.raw<Sharing>();
/** Loads the code for sharing with another tab or device on first use. */
async function share(): Promise<Sharing> {
  const { Sharing } = await import('./writing/sharing.svelte.ts');
  sharing ??= new Sharing({ getController: () => controller!, getState: () => current });
  return sharing;
}
$effect(() => {
  if (sharing?.isDetached) sharing.leave();
});

const HEIGHT = 300;
const HEADER_HEIGHT = 40;
const MAX_LINES = 7;
</script>

<Stage height={HEIGHT} overlay={controller && desk} panel={controller && panel}>
  {#snippet picture()}
    <!-- Static fallback, which the editors cover. -->
    {#each current.config.authors as name, i (name)}
      {#if !controller}<text class="strong" x="{i * 51}%" y="24">{name}</text>{/if}
      <ListCard
        name={i}
        lines={listLines(current, algorithm, i, MAX_LINES)}
        x={i * 51}
        width={49}
        y={HEADER_HEIGHT}
        height={HEIGHT - HEADER_HEIGHT}
        clip
      />
    {/each}
  {/snippet}
</Stage>

{#snippet panel()}
  <OtherAlgorithms state={current} {algorithm} onchoose={(other) => (algorithm = other)} />
  <Invite {sharing} {share} names={current.config.authors} />
{/snippet}

{#snippet desk()}
  <section class="over">
    <EditorPair state={current} {algorithm} controller={controller!} {sharing} />
  </section>
{/snippet}

<style>
.over {
  position: absolute;
  inset: 0;
  background: var(--board);
}
</style>
