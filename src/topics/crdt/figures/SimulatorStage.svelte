<script lang="ts">
import Panel from '#drawing/Panel.svelte';
import { getStage } from '#player/stage-context.ts';
import type { sessionEngine } from '../engine/session/engine.ts';
import type { AlgorithmId } from '../engine/session/types.ts';
import { deriveUnlessHeld } from './session/hold.svelte.ts';
import Inspector from './session/Inspector.svelte';
import Replicas from './session/Replicas.svelte';
import { chooseAlgorithms, createScene } from './session/scene.ts';
import TreeFooter from './session/TreeFooter.svelte';
import TreePicture from './tree/TreePicture.svelte';
import Invite from './writing/Invite.svelte';
import type { Sharing } from './writing/sharing.svelte.ts';

/** Two editors, and the trees that two algorithms build from their edits. */
const stage = getStage<typeof sessionEngine>();
const { controller } = $derived(stage);
const current = $derived(stage.frame.state);
const { authors, algorithms } = $derived(current.config);

// These choose a view of the run, so they neither restart it nor belong to its link.
let editorAlgorithm = $state('');
let secondAlgorithm = $state('');
let drawnAuthor = $state('');
let sharing = $state.raw<Sharing>();

const algorithm = $derived(Math.max(0, algorithms.indexOf(editorAlgorithm as AlgorithmId)));
const drawn = $derived(chooseAlgorithms(current, secondAlgorithm));
const author = $derived(authors.includes(drawnAuthor) ? authors.indexOf(drawnAuthor) : undefined);
let isBusy = $state(false);
const held = deriveUnlessHeld(
  () => isBusy,
  () => createScene(stage, drawn, author),
);
const scene = $derived(held.current);
const titles = $derived(current.networks.map((network) => network.algorithm.title));
</script>

<TreePicture
  {...scene.picture}
  heights={[386, 330]}
  {panel}
  {legend}
  panelWidth={330}
  isPanelBrief
  settings={controller && settings}
/>
<TreeFooter {scene} />

{#snippet panel()}
  <Replicas
    state={current}
    {algorithm}
    {controller}
    {sharing}
    offersBackwards
    onbusy={(value) => (isBusy = value)}
  />
{/snippet}

{#snippet legend()}
  <div class="inspector-panel">
    <Panel>
      <Inspector {scene}>
        <ol class="tasks">
          <li>Type two words, then switch both online.</li>
          <li>Reset, and repeat with “Type backwards”.</li>
          <li>Delete a character to see its tombstone.</li>
        </ol>
      </Inspector>
    </Panel>
  </div>
{/snippet}

{#snippet settings()}
  <div class="settings">
    <div class="views">
      <label>
        Editors use
        <select
          data-view
          value={algorithms[algorithm]}
          onchange={(event) => (editorAlgorithm = event.currentTarget.value)}
        >
          {#each algorithms as id, i (id)}<option value={id}>{titles[i]}</option>{/each}
        </select>
      </label>
      <label>
        Trees show
        <select
          data-view
          value={author === undefined ? '' : drawnAuthor}
          onchange={(event) => (drawnAuthor = event.currentTarget.value)}
        >
          <option value="">Last edited</option>
          {#each authors as name (name)}<option value={name}>{name}</option>{/each}
        </select>
      </label>
      <label>
        Second tree
        <select
          data-view
          disabled={drawn.length < 2}
          value={algorithms[drawn.at(-1)!]}
          onchange={(event) => (secondAlgorithm = event.currentTarget.value)}
        >
          {#each algorithms as id, i (id)}
            {#if i !== drawn[0] || drawn.length < 2}<option value={id}>{titles[i]}</option>{/if}
          {/each}
        </select>
      </label>
    </div>
    {#if authors.length === 2}<Invite bind:sharing controller={controller!} state={current} />{/if}
  </div>
{/snippet}

<style>
.inspector-panel :global(.inspector.inspector) {
  min-height: 110px;
  margin: 0;
  padding: 0;
  border: 0;
}
.tasks {
  margin: 0 0 4px;
  padding-left: 20px;
}
.tasks li {
  margin: 0;
}
.views {
  display: grid;
  grid-template-columns: 1.1fr 1.1fr 1fr;
  gap: 4px;
}
label {
  display: grid;
  font-size: 13px;
}
select {
  width: 100%;
  padding: 0 2px;
  font-size: 14px;
}
@media (pointer: fine) {
  .settings {
    --control-height: 28px;
  }
}
/* A slide has no room for the inspector. */
:global(.side[data-min-font] > .legend):has(.inspector-panel) {
  display: none;
}
/* On a phone the inspector follows the bar, so that Step is on the first screen. */
@media (max-width: 600px) {
  :global(.side.side > .legend):has(.inspector-panel) {
    order: 2;
    margin-bottom: 12px;
  }
}
</style>
