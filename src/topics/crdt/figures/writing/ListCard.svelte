<script lang="ts" module>
/** CSS pixels. */
const LINE_HEIGHT = 34;

/** Returns the height of a card with this many lines, not counting an empty last one. */
export const getHeight = (lines: number): number => 12 + lines * LINE_HEIGHT;
</script>

<script lang="ts">
import SharedElement from '#drawing/SharedElement.svelte';
import type { Line } from './lines.ts';

/**
 * Card with a list, each line a tile in its author’s colour and shape. Lines share their keys
 * across cards, so that they animate from one to another.
 */
interface Props {
  /** Prefix of the shared-element IDs. */
  name: string | number;
  lines: readonly Line[];
  /** Percent of the picture's width, like `width`. */
  x: number;
  width: number;
  /** CSS pixels. */
  y: number;
  height: number;
  /** Name of the card that new lines animate from. */
  from?: string | number;
  /** Whether long lines are clipped at the card's edge. */
  clip?: boolean;
}
const { name, lines, x, y, width, height, from, clip = false }: Props = $props();
</script>

<svg x="{x}%" {y} width="{width}%" {height} overflow={clip ? 'hidden' : 'visible'}>
  <rect class="paper" width="100%" {height} />
  {#each lines as { key, text, author }, i (key)}
    {#if text}
      <SharedElement
        name="{name} {key}"
        x={0}
        y={8 + i * LINE_HEIGHT}
        from={from === undefined ? undefined : `${from} ${key}`}
      >
        <svg
          x="8"
          width="100%"
          height={LINE_HEIGHT}
          overflow="visible"
          class="line"
          style="--own: var(--{'abcde'[author?.index ?? 0]}); --own-wash: var(--{'abcde'[
            author?.index ?? 0
          ]}-wash); --own-ink: var(--{'abcde'[author?.index ?? 0]}-ink);"
        >
          {#if author}
            <rect class="side" y="3" height={LINE_HEIGHT - 6} rx={author.index === 0 ? 14 : 2} />
            <rect class="top" height={LINE_HEIGHT - 6} rx={author.index === 0 ? 14 : 2} />
          {/if}
          <text x="14" y="19">{text}</text>
        </svg>
      </SharedElement>
    {/if}
  {/each}
</svg>

<style>
.paper {
  fill: var(--paper);
}
.line rect {
  width: calc(100% - 16px);
}
.side {
  fill: color-mix(in oklab, var(--own), black 20%);
}
.top {
  fill: var(--own-wash);
  stroke: var(--own);
}
text {
  font-size: 15px;
  font-weight: 700;
  fill: var(--own-ink);
  white-space: pre;
}
</style>
