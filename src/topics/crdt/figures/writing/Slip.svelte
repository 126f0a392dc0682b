<script lang="ts" module>
/** From line to line, in CSS pixels. */
const LINE = 34;

/** Of a slip with so many lines; the empty one at the end of a text takes no room. */
export const heightOf = (lines: number): number => 12 + lines * LINE;
</script>

<script lang="ts">
import SharedElement from '../../../../drawing/SharedElement.svelte';
import type { Line } from './lines.ts';

/**
 * A slip of paper with a list on it, each line a piece in its author’s colour and shape. Lines have
 * their names in common with those of other slips, so that they travel from one to the other.
 */
interface Props {
  /** Of its things, which are named by it and by their keys. */
  name: string | number;
  lines: readonly Line[];
  /** Shares of the picture. */
  x: number;
  width: number;
  /** CSS pixels. */
  y: number;
  height: number;
  /** The slip that a line comes from that is new on this one. */
  from?: string | number;
  /** Whether long lines end where the slip does. */
  clip?: boolean;
}
const { name, lines, x, y, width, height, from, clip = false }: Props = $props();
</script>

<svg x="{x}%" {y} width="{width}%" {height} overflow={clip ? 'hidden' : 'visible'}>
  <rect class="paper" width="100%" {height} />
  {#each lines as { key, text, author }, i (key)}
    {#if text}
      <SharedElement name="{name} {key}" x={0} y={8 + i * LINE} from={from === undefined ? undefined : `${from} ${key}`}>
        <svg x="8" width="100%" height={LINE} overflow="visible" class="line" style="--own: var(--{'abcde'[author?.place ?? 0]}); --own-wash: var(--{'abcde'[author?.place ?? 0]}-wash); --own-ink: var(--{'abcde'[author?.place ?? 0]}-ink);">
          {#if author}
            <rect class="side" y="3" height={LINE - 6} rx={author.place === 0 ? 14 : 2} />
            <rect class="top" height={LINE - 6} rx={author.place === 0 ? 14 : 2} />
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
