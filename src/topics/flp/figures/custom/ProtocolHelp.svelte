<script lang="ts">
import { withBase } from '#core/base-path.ts';
import type { FigureControlsProps } from '#player/stage.ts';
import type { customEngine } from '../../engine/custom/engine.ts';
import { exercisePage } from '../../listing.ts';
import ProtocolReference from './ProtocolReference.svelte';

// biome-ignore lint/correctness/noEmptyPattern: the player passes props that the help does not need
const {}: FigureControlsProps<typeof customEngine> = $props();
const { path } = exercisePage;
</script>

<details class="figure-controls">
  <summary>How to write a protocol</summary>
  <ProtocolReference />
  <p>
    This figure forgets your code when you close the tab. The <a href={withBase(path)}>
      page with exercises
    </a> saves it.
  </p>
</details>

<style>
details.figure-controls {
  display: block;
  padding-block: 0;
}
summary {
  font-weight: 650;
  line-height: 44px;
  color: var(--soft);
  cursor: pointer;
}
details.figure-controls > p {
  margin: 8px 0 12px;
}
</style>
