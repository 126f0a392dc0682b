<script lang="ts">
import { getStage } from '#player/stage-context.ts';
import type { sessionEngine } from '../engine/session/engine.ts';
import { getReplica } from '../engine/session/references.ts';
import { createFocusedTree, findFocus } from './session/focus.ts';
import { deriveUnlessHeld } from './session/hold.svelte.ts';
import IndexTable from './session/IndexTable.svelte';
import Replicas from './session/Replicas.svelte';
import TreeLegend from './tree/TreeLegend.svelte';
import TreePicture from './tree/TreePicture.svelte';
import Invite from './writing/Invite.svelte';
import OtherAlgorithms from './writing/OtherAlgorithms.svelte';
import type { Sharing } from './writing/sharing.svelte.ts';

/**
 * Two editors, and each replica's characters with their indexes and IDs. A run of one algorithm is
 * compared with merging by index; a run of several has larger editors and a choice of algorithm.
 */
const stage = getStage<typeof sessionEngine>();
const { frame, frames, controller } = $derived(stage);
const current = $derived(frame.state);
const { authors } = $derived(current.config);
const hasChoice = $derived(current.networks.length > 1);
let chosen = $state(0);
/** Index of the algorithm whose text is in the editors. */
const algorithm = $derived(hasChoice ? chosen : 0);
let sharing = $state.raw<Sharing>();

let isBusy = $state(false);
const onbusy = (value: boolean) => (isBusy = value);
const picture = deriveUnlessHeld(
  () => isBusy,
  () => ({
    sources: authors.map((name, author) => ({
      ...createFocusedTree(current, algorithm, author, findFocus(frames, frame.index, author)),
      ...{ title: `${name}’s replica`, note: ['', ''] as const, compared: undefined },
      hidesOrigins: hasChoice,
    })),
    finalDocs: authors.map((_, i) => getReplica(frames.at(-1)!.state, algorithm, i).doc),
  }),
);
</script>

{#if hasChoice}
  <div class="desk">
    <Replicas state={current} {algorithm} {controller} {sharing} {onbusy} rows={6} />
  </div>
{/if}
<TreePicture
  {...picture.current}
  {controller}
  heights={hasChoice ? [186, 174] : [256, 220]}
  hasTree={false}
  hasTagRow={!hasChoice}
  minColumns={hasChoice ? 10 : 5}
  {panel}
  panelWidth={340}
  isPanelBrief={!hasChoice}
/>
<div class="key"><TreeLegend {authors} marks={['current', 'tombstone']} /></div>

{#snippet panel()}
  {#if hasChoice}
    <OtherAlgorithms state={current} {algorithm} onchoose={(other) => (chosen = other)} />
    {#if controller}<Invite bind:sharing {controller} state={current} />{/if}
  {:else}
    <Replicas state={current} {algorithm} {controller} {onbusy} />
    <IndexTable {frame} {frames} />
  {/if}
{/snippet}

<style>
.desk {
  margin-bottom: 6px;
}
.key {
  margin-top: 6px;
}
/* In an iframe that is too low, the editors give up a line to keep the bar in view. */
:global([data-low]) .desk {
  margin-bottom: 2px;
}
:global([data-low]) .desk :global(*) {
  --rows: 5 !important;
}
</style>
