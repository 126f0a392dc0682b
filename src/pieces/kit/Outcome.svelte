<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';

/** Line of a picture that states a result in words. A phone has room for about 42 characters. */
interface Props {
  y: number;
  tone?: 'plain' | 'good' | 'bad';
  text: string;
  /** Second sentence, which a phone omits. */
  detail?: string | undefined;
  isAtRight?: boolean;
  /** Title for screen readers. */
  title?: string;
}
const { y, tone = 'plain', text, detail, isAtRight = false, title = 'Result' }: Props = $props();
const MARKS = { plain: '', good: '✓ ', bad: '✕ ' };

describePicture(() => ({
  [title]: detail ? `${text} ${detail}` : text,
}));
</script>

<text
  class="outcome is-{tone}"
  x={isAtRight ? '100%' : 0}
  {y}
  text-anchor={isAtRight ? 'end' : 'start'}
>
  {MARKS[tone]}{text}{#if detail}<tspan class="is-wide-only">{' '}{detail}</tspan>{/if}
</text>

<style>
.outcome {
  font-size: var(--stage-label);
  font-weight: 700;
}
tspan {
  font-weight: 400;
}
text.is-good {
  fill: var(--fresh-ink);
}
text.is-bad {
  fill: var(--danger-ink);
}
@container (max-width: 559px) {
  .outcome {
    font-size: var(--stage-small);
  }
}
</style>
