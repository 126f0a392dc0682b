<script lang="ts">
import type { StageController } from '#player/stage.ts';
import type { gameEngine } from '../../engine/game/engine.ts';
import { valueName } from '../../engine/game/names.ts';
import type { GameState } from '../../engine/game/types.ts';
import { createProposerView } from '../board/proposer-view.ts';

/** The buttons of the proposer's panel, shown only while a view has that panel's place. */
interface Props {
  state: GameState;
  ballot: number;
  controller: StageController<typeof gameEngine>;
}
const { state, ballot, controller }: Props = $props();
const { options } = $derived(createProposerView(state, ballot));
</script>

<div class="propose by-hand">
  <span>Propose in ballot {ballot}</span>
  {#each options as { value, action, isLegal } (value)}
    <button
      type="button"
      class="button"
      class:allowed={isLegal}
      aria-label="Propose {valueName(value)}"
      onclick={() => controller.act(action)}
    >
      {valueName(value)}
    </button>
  {/each}
</div>

<style>
.propose {
  display: none;
  align-items: center;
  gap: 4px;
  margin-top: 4px;
  font-size: 13px;
}
/* Elsewhere the view covers the stage. */
@media (min-width: 1000px) {
  :global([data-viewing]) .propose {
    display: flex;
  }
}
span {
  margin-right: auto;
  font-weight: 700;
}
.button {
  min-height: 28px;
  padding: 0 10px;
  border-style: dashed;
  background: none;
  color: var(--soft);
  font-weight: 400;

  @media (pointer: coarse) {
    min-height: 44px;
  }
}
.allowed {
  border: 1.5px solid var(--accent);
  background: var(--accent-wash);
  color: var(--ink);
  font-weight: 700;
}
</style>
