<script lang="ts">
import type { Answer } from './complaint-view.ts';

/** What was wanted, and dealt from there what the algorithms say; letters that differ are underlined. */
interface Props {
  /** Of its things. */
  name: string;
  answers: readonly Answer[];
  /** Side by side; what has no room goes below. */
  across: number;
  /** CSS pixels. */
  y: number;
  height: number;
  /** Whether the libraries are named too. */
  libraries?: boolean;
}
const { name, answers, across, y, height, libraries = false }: Props = $props();

const share = $derived(100 / across);
/** As large as there is room for; letters are some 0.55 of their size wide. */
const sizeOf = (length: number) =>
  `clamp(12px, calc((100cqw / ${across} - 18px) / ${Math.max(1, length) * 0.55}), 17px)`;
</script>

{#each answers as { key, title, library, parts, length }, i (key)}
  <svg x="{(i % across) * share}%" y={y + Math.floor(i / across) * height} width="{share}%" {height} overflow="visible">
    <g class="cell" class:wanted={key === 'wanted'} data-shared-id="{name} {key}" data-from="{name} wanted">
      <rect class="side" width="99%" y="3" height={height - 6} rx="3" />
      <rect class="top" width="99%" height={height - 6} rx="3" />
      <text class="small" x="8" y="16">{title}</text>
      <text class="answer" x="8" y={libraries ? 36 : 33} style:font-size={sizeOf(length)}>{#each parts as { text, other }, j (j)}<tspan class:other text-decoration={other ? 'underline' : undefined}>{text}</tspan>{/each}</text>
      {#if libraries && library}<text class="small" x="8" y="52">{library}</text>{/if}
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
