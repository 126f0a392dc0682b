<script lang="ts">
import type { ResultCell } from './complaint-view.ts';

/** The expected text and each distinct result in two columns, for a narrow figure. */
interface Props {
  cells: readonly ResultCell[];
  /** CSS pixels. */
  y: number;
}
const { cells, y }: Props = $props();

const ROW_HEIGHT = 46;
/** Returns the largest font size that fits; a character is about 0.55 em wide. */
const getFontSize = (length: number) =>
  `clamp(12px, calc((50cqw - 34px) / ${Math.max(1, length) * 0.55}), 17px)`;
</script>

{#each cells as { key, title, spans, length }, i (key)}
  <svg
    x="{(i % 2) * 50.5}%"
    y={y + Math.floor(i / 2) * ROW_HEIGHT}
    width="49.5%"
    overflow="visible"
  >
    <g data-shared-id="cell {key}" data-from="cell wanted">
      <rect class={{ expected: key === 'wanted' }} width="100%" height={ROW_HEIGHT - 4} rx="3" />
      <text class="small" x="8" y="16">{title}</text>
      <text class="result" x="8" y="34" style:font-size={getFontSize(length)}>
        {#each spans as { text, isDifferent }, j (j)}<tspan
            class={{ different: isDifferent }}
            text-decoration={isDifferent ? 'underline' : undefined}
          >
            {text}
          </tspan>{/each}
      </text>
    </g>
  </svg>
{/each}

<style>
rect {
  fill: var(--card);
}
.expected {
  fill: var(--accent-wash);
}
.result {
  font-weight: 700;
  white-space: pre;
}
.different {
  fill: var(--danger-ink);
}
</style>
