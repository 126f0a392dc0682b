<script lang="ts">
import { toPercent } from './percent.ts';
import { placeTile, type TileChoices } from './tile-grid.ts';

/** Buttons over the tiles of a `TileGrid`, for the stage's `overlay`. */
interface Props {
  choices: TileChoices;
  onselect: (index: number) => void;
}
const { choices, onselect }: Props = $props();
</script>

<div class="by-hand">
  {#each choices.tiles as { label, isSelected }, index (index)}
    {const { left, width, top, height } = $derived(placeTile(choices, index))}
    <button
      type="button"
      aria-label={label}
      aria-pressed={isSelected}
      style:left={toPercent(left)}
      style:width={toPercent(width)}
      style:top="{top}px"
      style:height="{height}px"
      onclick={() => onselect(index)}
    ></button>
  {/each}
</div>
