<script lang="ts">
import Stage from '../../../drawing/Stage.svelte';
import type { StageProps } from '../../../player/stage.ts';
import type { SessionFrame } from '../told.ts';
import Desk from './writing/Desk.svelte';
import Invite from './writing/Invite.svelte';
import { linesOf } from './writing/lines.ts';
import Others from './writing/Others.svelte';
import Slip from './writing/Slip.svelte';
import type { Sharing } from './writing/sharing.svelte.ts';

/** A text that two people write in, and what other algorithms make of the same keys. */
const { frame, scenario, controller }: StageProps = $props();
const here = $derived((frame as SessionFrame).state);
/** The one whose text is in the editors. */
let algorithm = $state(0);
let sharing = $state.raw<Sharing>();
/** Fetched when somebody wants to write from two places. */
async function share(): Promise<Sharing> {
  const { Sharing } = await import('./writing/sharing.svelte.ts');
  sharing ??= new Sharing({ play: () => controller!, state: () => here });
  return sharing;
}
$effect(() => {
  if (sharing?.over) sharing.leave();
});

const HEIGHT = 336;
const HEAD = 40;
/** Lines that a slip has room for. */
const FITTING = 8;
</script>

<Stage label={scenario.engine.caption(frame.state, frame.events)} height={HEIGHT} overlay={controller && desk} {panel}>
  {#snippet picture()}
    <!-- Where nothing can be typed, as on paper; the editors lie over it. -->
    {#each here.config.authors as name, i (name)}
      <text class="strong" x="{i * 51}%" y="24">{name}</text>
      <Slip name={i} lines={linesOf(here, algorithm, i, FITTING)} x={i * 51} width={49} y={HEAD} height={HEIGHT - HEAD} clip />
    {/each}
  {/snippet}
</Stage>

{#snippet panel()}
  {#if controller}<Invite {sharing} {share} names={here.config.authors} />{/if}
{/snippet}

{#snippet desk()}
  <section class="over">
    <div class="desk"><Desk state={here} {algorithm} play={controller!} {sharing} /></div>
    <Others state={here} {algorithm} onchoose={(other) => (algorithm = other)} />
  </section>
{/snippet}

<style>
  .over {
    position: absolute;
    inset: 0;
    padding-bottom: 8px;
    display: grid;
    grid-template-columns: 1fr 250px;
    gap: 20px;
    background: var(--board);
  }
  .desk {
    min-height: 0;
  }
  /* Before its first press the figure asks, and nothing in it may answer. */
  :global(.inviting) .over > :global(.others) {
    visibility: hidden;
  }
  @container (max-width: 700px) {
    .over {
      grid-template: 1fr 62px / 1fr;
      gap: 8px;
    }
  }
</style>
