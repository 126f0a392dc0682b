<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import type { ResultCell } from './complaint-view.ts';

/** The expected text and each algorithm's result, one per row; differing characters are marked. */
interface Props {
  cells: readonly ResultCell[];
  /** CSS pixels. */
  y: number;
  rowHeight: number;
}
const { cells, y, rowHeight }: Props = $props();

/** Returns the largest font size that fits; a character is about 0.55 em wide. */
const getFontSize = (length: number) =>
  `clamp(12px, calc((42cqw - 215px) / ${Math.max(1, length) * 0.55}), 18px)`;
const fontSize = $derived(getFontSize(Math.max(...cells.map(({ length }) => length))));

describePicture(() => ({
  'Merged texts': cells.map(
    ({ title, library, spans }) =>
      `${title}${library ? ` (${library})` : ''}: “${spans.map(({ text }) => text).join('')}”`,
  ),
}));
</script>

{#each cells as { key, title, library, spans }, i (key)}
  <svg y={y + i * rowHeight} overflow="visible">
    <g data-shared-id="row {key}" data-from="row wanted">
      <rect class={{ expected: key === 'wanted' }} width="100%" height={rowHeight - 3} rx="3" />
      <text class="small" x="8" y={rowHeight / 2 + 3}>
        <tspan class="name">{title}</tspan>
        {library && `(${library})`}
      </text>
      <text class="result" x="190" y={rowHeight / 2 + 4} style:font-size={fontSize}>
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
.name {
  font-weight: 700;
  fill: var(--ink);
}
.result {
  font-weight: 700;
  white-space: pre;
}
.different {
  fill: var(--danger-ink);
}
</style>
