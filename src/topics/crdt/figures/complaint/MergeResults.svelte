<script lang="ts">
import type { ResultCell } from './complaint-view.ts';

/** Grid of the expected text and each algorithm's result; differing letters are underlined. */
interface Props {
  /** Prefix of the shared-element IDs. */
  name: string;
  cells: readonly ResultCell[];
  columns: number;
  /** CSS pixels. */
  y: number;
  height: number;
  showLibraries?: boolean;
}
const { name, cells, columns, y, height, showLibraries = false }: Props = $props();

const columnPercent = $derived(100 / columns);
/** Returns the largest font size that fits; a letter is about 0.55 em wide. */
const getFontSize = (length: number) =>
  `clamp(12px, calc((100cqw / ${columns} - 18px) / ${Math.max(1, length) * 0.55}), 17px)`;
</script>

{#each cells as { key, title, library, spans, length }, i (key)}
  <svg
    x="{(i % columns) * columnPercent}%"
    y={y + Math.floor(i / columns) * height}
    width="{columnPercent}%"
    {height}
    overflow="visible"
  >
    <g
      class="cell"
      class:wanted={key === 'wanted'}
      data-shared-id="{name} {key}"
      data-from="{name} wanted"
    >
      <rect class="side" width="99%" y="3" height={height - 6} rx="3" />
      <rect class="top" width="99%" height={height - 6} rx="3" />
      <text class="small" x="8" y="16">{title}</text>
      <text class="answer" x="8" y={showLibraries ? 36 : 33} style:font-size={getFontSize(length)}>
        {#each spans as { text, isDifferent }, j (j)}<tspan
            class:other={isDifferent}
            text-decoration={isDifferent ? 'underline' : undefined}
          >
            {text}
          </tspan>{/each}
      </text>
      {#if showLibraries && library}<text class="small" x="8" y="52">{library}</text>{/if}
    </g>
  </svg>
{/each}

<style>
.side {
  fill: var(--edge);
}
.top {
  fill: var(--card);
}
.wanted .top {
  fill: var(--accent-wash);
}
.answer {
  font-weight: 700;
  white-space: pre;
}
.other {
  fill: var(--danger-ink);
}
</style>
