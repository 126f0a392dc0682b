<script lang="ts">
import Button from '#drawing/controls/Button.svelte';
import ButtonRow from '#drawing/controls/ButtonRow.svelte';
import type { SaveAction } from '../../engine/save.ts';
import type { SaveState } from '../../engine/save-state.ts';

/** Button that cuts the power, or runs the program again once the power is off. */
interface Props {
  save: SaveState;
  act: ((action: SaveAction) => void) | undefined;
  /** `board`: shown on a phone, where the panel is below the first screen. `panel`: shown otherwise. */
  place: 'board' | 'panel';
}
const { save, act, place }: Props = $props();
const isPowerOn = $derived(save.phase === 'running');
</script>

<div class="by-hand in-{place}">
  <ButtonRow>
    <Button isHarmful={isPowerOn} onclick={() => act?.({ type: isPowerOn ? 'cut' : 'restart' })}>
      {isPowerOn ? 'Pull the plug' : 'Run again'}
    </Button>
  </ButtonRow>
</div>

<style>
.in-board {
  flex: 0 0 108px;
  font-size: 14px;
}
@media (width < 600px) {
  .in-panel {
    display: none;
  }
}
@media (width >= 600px) {
  .in-board {
    display: none;
  }
}
</style>
