<script lang="ts">
import { describePicture } from './description.svelte.ts';
import { toPercent } from './percent.ts';

/** Lines of code or of a log, each with its result. Horizontal values are fractions of the picture. */
interface Props {
  /** Title for screen readers; `null` if the stage describes this part itself. */
  title: string | null;
  /** Prefix of the lines' shared IDs, unique in the picture. */
  name: string;
  left: number;
  width: number;
  y: number;
  lines: readonly {
    readonly text: string;
    readonly result?: string | number;
    /** `active` has run in this step, `wrong` has gone wrong, and `waiting` has yet to run. */
    readonly tone: 'plain' | 'active' | 'wrong' | 'waiting';
    /** Identity of a line that can move to another row. Default: its index. */
    readonly id?: string;
    /** Whether the line is struck through. */
    readonly isDeleted?: boolean;
  }[];
  /** Number of lines for which there is room. Default: all lines. */
  capacity?: number;
  lineHeight?: number;
}
const {
  title,
  name,
  left,
  width,
  y,
  lines,
  capacity = lines.length,
  lineHeight = 26,
}: Props = $props();

const STATES = { plain: '', active: 'this step', wrong: 'fault', waiting: '' };
describePicture(() => {
  if (title === null) return {};
  const texts = lines.map(({ text, result = '', tone, isDeleted }) => {
    const notes = [result, isDeleted ? 'deleted' : STATES[tone]].filter((note) => note !== '');
    return notes.length > 0 ? `${text} (${notes.join(', ')})` : text;
  });
  return { [title]: texts };
});
</script>

<rect
  class="listing-card"
  x={toPercent(left)}
  {y}
  width={toPercent(width)}
  height={capacity * lineHeight}
  rx="4"
/>
{#each lines as { text, result = '', tone, id, isDeleted }, index (id ?? index)}
  {const top = $derived(y + index * lineHeight)}
  {const baseline = $derived(top + lineHeight / 2 + 5)}
  <g class="listing-line is-{tone}" data-shared-id="{name} {id ?? index}">
    <rect x={toPercent(left)} y={top} width={toPercent(width)} height={lineHeight} rx="4" />
    <text class={['mono', { deleted: isDeleted }]} x={toPercent(left)} dx="7" y={baseline}>
      {text}
    </text>
    {#if result !== ''}
      <text class="result" x={toPercent(left + width)} dx="-7" y={baseline}>{result}</text>
    {/if}
  </g>
{/each}

<style>
.listing-card {
  fill: var(--card);
}
.listing-line rect {
  fill: var(--line-fill, transparent);
}
.listing-line text {
  fill: var(--line-ink, var(--ink));
  font-size: var(--stage-label);
}
.result {
  font-weight: 700;
  text-anchor: end;
}
.deleted {
  text-decoration: line-through;
}
.is-active {
  --line-fill: var(--active);
  --line-ink: var(--on-active);
}
.is-wrong {
  --line-fill: var(--danger);
  --line-ink: var(--on-danger);
}
.is-waiting {
  --line-ink: var(--soft);
  font-style: italic;
}
@container (max-width: 559px) {
  .listing-line text {
    font-size: var(--stage-small);
  }
}
</style>
