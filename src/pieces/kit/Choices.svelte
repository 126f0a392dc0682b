<script lang="ts">
import type { AnyStageProps } from '#player/stage.ts';
import type { Piece } from './piece.ts';

/** Answer buttons of a piece. Only the piece's page shows them, instead of the figure's button. */
const { choices = {}, controller }: Pick<Piece, 'choices'> & Pick<AnyStageProps, 'controller'> =
  $props();
</script>

<div class="choices">
  {#each Object.entries(choices) as [answer, action] (answer)}
    <button type="button" onclick={() => controller?.act(action)}>{answer}</button>
  {/each}
</div>

<style>
.choices {
  display: none;
  gap: 12px;
}
button {
  flex: 1;
  min-height: 44px;
  border: 0;
  background: var(--tile);
  color: var(--eye);
  font-size: 17px;
  box-shadow: 0 4px 0 var(--tile-side);
}
</style>
