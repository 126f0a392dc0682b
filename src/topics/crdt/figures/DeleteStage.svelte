<script lang="ts">
import Button from '#drawing/controls/Button.svelte';
import MoveButtons from '#drawing/controls/MoveButtons.svelte';
import { provideFacts } from '#drawing/panel-outlet.svelte.ts';
import { getStage } from '#player/stage-context.ts';
import { type Id, isSameId } from '../engine/algorithm.ts';
import { RULE_NAMES } from '../engine/deleting/captions.ts';
import type { deletingEngine } from '../engine/deleting/engine.ts';
import type { DeleteRule, DeletingAction } from '../engine/deleting/types.ts';
import { describeInFlight, listGuarantees, listMoves, listTreeSources } from './delete-view.ts';
import TreeLegend from './tree/TreeLegend.svelte';
import TreePicture from './tree/TreePicture.svelte';
import AuthorName from './writing/AuthorName.svelte';

/** Stage with each replica’s tree under a deletion rule, and the guarantees that hold. */
const stage = getStage<typeof deletingEngine>();
const { frame, frames, controller } = $derived(stage);
const current = $derived(frame.state);
/** Character that the reader has selected, with the frame to which the selection belongs. */
let selection = $state.raw<{ readonly frame: typeof frame; readonly id: Id } | null>(null);
const picked = $derived(selection?.frame === frame ? selection.id : null);
const sources = $derived(listTreeSources(frame, picked));
/** All panels take their scale from the longest document of the run. */
const longestDoc = $derived(
  frames
    .flatMap(({ state }) => state.replicas.map(({ doc }) => doc))
    .reduce((longest, doc) => (doc.length > longest.length ? doc : longest)),
);

function pick({ id }: { readonly id: Id }): void {
  selection = isSameId(id, picked) ? null : { frame, id };
}

function act(action: DeletingAction | null): void {
  if (action) controller?.act(action);
}

provideFacts(() =>
  listGuarantees(current).map(({ label, holds }) => ({
    name: label,
    value: holds ? 'holds' : 'violated',
  })),
);
</script>

<TreePicture
  {sources}
  finalDocs={sources.map(() => longestDoc)}
  heights={[280, 256]}
  hasTagRow={false}
  minColumns={4}
  {controller}
  onpick={pick}
  panelWidth={440}
  settings={controller && settings}
  {panel}
  {legend}
/>

{#snippet panel()}
  <div class="parts">
    <h3>Rule: {RULE_NAMES[current.rule].toLowerCase()}</h3>
    <ul aria-label="Guarantees">
      {#each listGuarantees(current) as { label, holds } (label)}
        <li class:violated={!holds} data-current={!holds || undefined}>
          {label} <b>{holds ? '✓ holds' : '✗ violated'}</b>
        </li>
      {/each}
    </ul>
    {#each current.config.authors as name, replica (name)}
      <div class="replica" role="group" aria-label={name}>
        <p>
          <AuthorName {name} author={replica} />
          <span>in flight to {name}: <b>{describeInFlight(current, replica)}</b></span>
        </p>
        <MoveButtons
          moves={listMoves(current, replica, picked)}
          columns={3}
          act={controller && act}
        />
      </div>
    {/each}
    <p class="hint">Select a character in a tree to edit there.</p>
  </div>
{/snippet}

{#snippet legend()}<TreeLegend marks={['current', 'compared', 'tombstone']} />{/snippet}

{#snippet settings()}
  <div class="rules" role="group" aria-label="Deletion rule">
    {#each Object.entries(RULE_NAMES) as [rule, name] (rule)}
      <Button
        data-name="rule-{rule}"
        isPressed={rule === current.rule}
        onclick={() => rule !== current.rule && act({ type: 'rule', rule: rule as DeleteRule })}
      >
        {name}
      </Button>
    {/each}
  </div>
{/snippet}

<style>
h3 {
  margin: 0 0 2px;
}
ul {
  margin: 0;
  padding: 0;
  list-style: none;
}
li,
.replica p {
  display: flex;
  align-items: center;
  justify-content: space-between;
  margin: 0;
}
li b {
  color: var(--fresh-ink);
}
.violated,
.violated b {
  color: var(--danger-ink);
}
.replica {
  margin-top: 6px;
  padding-top: 5px;
  border-top: 1px solid var(--rule);
}
.hint {
  margin-bottom: 0;
  color: var(--soft);
}
.rules {
  display: flex;
  flex-wrap: wrap;
  gap: 6px;
}
/* Below the bar of a phone, the actions come first. */
@media (width < 600px) {
  :global(.figure:not(.teaching)) {
    .parts {
      display: grid;
    }
    h3,
    ul {
      order: 1;
    }
    h3 {
      margin-top: 8px;
    }
    ul + .replica {
      margin: 0;
      padding: 0;
      border: 0;
    }
  }
}
</style>
