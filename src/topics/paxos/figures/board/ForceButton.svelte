<script lang="ts">
import Button from '#drawing/controls/Button.svelte';
import { getStage } from '#player/stage-context.ts';
import type { gameEngine } from '../../engine/game/engine.ts';
import type { GameAction } from '../../engine/game/types.ts';
import { createForceAction, describeSearchResult } from './forced-step.ts';

/** Offers to force a refused move, and then plays the shortest run to two chosen values. */
const stage = getStage<typeof gameEngine>();
const { frame, controller } = $derived(stage);

const refused = $derived(controller?.refusedAction?.action);
const forceAction = $derived(refused && createForceAction(frame.state, refused));

/** Status of the search after a forced action, and the frame of that action. */
let search = $state.raw<{ readonly at: typeof frame; readonly text: string } | null>(null);

async function force(action: GameAction): Promise<void> {
  controller?.act(action);
  const at = frame;
  search = { at, text: 'Searching for a safety violation…' };
  const { searchDisagreement } = await import('../../workers/check-client.ts');
  const result = await searchDisagreement(at.state);
  search = result.moves ? null : { at, text: describeSearchResult(result) };
  if (!result.moves || frame !== at) return;
  for (const next of result.moves) controller?.act(next);
  controller?.goToFrame(at.index);
  controller?.playToEnd('story');
}
</script>

{#if forceAction}
  <div class="small-controls">
    <Button isHarmful data-name="anyway" onclick={() => force(forceAction)}>Do it anyway</Button>
  </div>
{:else if search?.at === frame}
  <p data-name="search">{search.text}</p>
{/if}

<style>
div,
p {
  place-self: start;
  margin: 0;
  font-size: 14px;
}
p {
  padding: 8px;
  border-radius: 5px;
  background: var(--accent-wash);
}
</style>
