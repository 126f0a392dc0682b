<script lang="ts">
import { getStage } from '#player/stage-context.ts';
import type { saveEngine } from '../engine/save.ts';
import SaveBoard from './save/SaveBoard.svelte';

/** The board without crash states, for the normal run of a write. */
const stage = getStage<typeof saveEngine>();
const { frame, frames } = $derived(stage);
</script>

<SaveBoard
  save={frame.state}
  before={frames[frame.index - 1]?.state}
  results="views"
  minHeight={200}
/>
