<script lang="ts">
import { formatCount } from '#core/format.ts';
import { describePicture } from '#drawing/description.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import type { Outcome } from '../../engine/verdict.ts';
import ContentTile from './ContentTile.svelte';
import { nameContent } from './tile-view.ts';

/** Crash states by the content of the saved file, as tiles that fill a picture. */
interface Props {
  outcomes: readonly Outcome[];
  height: number;
  /** Whether the verdicts are still to be revealed. */
  isOpen?: boolean;
  /** Number of tiles up to which there is one row. */
  maxRowLength?: number;
}
const { outcomes, height, isOpen = false, maxRowLength = 4 }: Props = $props();

const GAP = { x: 0.012, y: 8 };
const rows = $derived(outcomes.length > maxRowLength ? 2 : 1);
const columns = $derived(Math.ceil(outcomes.length / rows));
const pitch = $derived({ x: (1 + GAP.x) / columns, y: (height + GAP.y) / rows });

describePicture(() => ({
  'What a power failure can leave': isOpen
    ? 'not revealed yet'
    : outcomes.map(
        (outcome) =>
          `${nameContent(outcome)}: ${formatCount(outcome.states.length, 'crash state')}`,
      ),
}));
</script>

<g
  class={[
    'tiles',
    {
      dense: columns > 4,
      'single-row': columns > 4 && rows === 1,
      roomy: columns <= 4 && pitch.y > 130,
    },
  ]}
>
  {#each outcomes as { content, verdict, states }, i (content)}
    <svg
      x={toPercent((i % columns) * pitch.x)}
      y={Math.floor(i / columns) * pitch.y}
      width={toPercent(pitch.x - GAP.x)}
      height={pitch.y - GAP.y}
      overflow="visible"
    >
      <ContentTile {content} {verdict} count={states.length} {isOpen} />
    </svg>
  {/each}
</g>

<style>
.tiles {
  font-size: max(14px, var(--min-font, 0px));
}
.single-row {
  font-size: 12px;
}
@container (width >= 400px) {
  .roomy {
    font-size: 18px;
  }
}
@container (width < 400px) {
  .dense {
    font-size: max(12px, var(--min-font, 0px));
  }
}
</style>
