<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import type { Blame } from '../../engine/complaints/blame.ts';

/**
 * Three boxes for the possible causes, with the blamed one highlighted; only that one if compact.
 */
interface Props {
  /** Prefix of the shared-element IDs. */
  name: string;
  verdict: Blame | null;
  y: number;
  isCompact?: boolean;
}
const { name, verdict, y, isCompact = false }: Props = $props();

const BOXES: readonly {
  readonly id: Blame;
  readonly title: string;
  readonly description: string;
}[] = [
  {
    id: 'algorithm',
    title: 'Cause: the algorithm',
    description: 'A different algorithm gives the expected text.',
  },
  {
    id: 'nobody',
    title: 'Cause: the edits themselves',
    description: 'Switching the algorithm does not help.',
  },
  {
    id: 'editor',
    title: 'Cause: the editor',
    description: 'The editor sent edits that the user did not intend.',
  },
];

describePicture(() => ({
  Verdict: BOXES.find(({ id }) => id === verdict)?.title,
}));
</script>

{#each BOXES.filter(({ id }) => !isCompact || id === verdict) as { id, title, description }, i (id)}
  {const isSelected = $derived(verdict === id)}
  <svg x="{i * 33.5}%" {y} width={isCompact ? '100%' : '33%'} height="46" overflow="visible">
    <rect
      class={['box', { on: isSelected }]}
      data-shared-id="{name} box {id}"
      data-motion-phase="2"
      width="100%"
      height="44"
      rx="4"
    />
    <text
      class={['title', { on: isSelected }]}
      data-shared-id="{name} fault {id}"
      data-motion-phase="2"
      x="12"
      y="19"
    >
      {isSelected ? '✓ ' : ''}{title}
    </text>
    <text
      class={['description', { on: isSelected }]}
      data-shared-id="{name} says {id}"
      data-motion-phase="2"
      x="12"
      y="36"
    >
      {description}
    </text>
  </svg>
{/each}

<style>
.box {
  fill: none;
  stroke: var(--edge);
  stroke-dasharray: 3 3;
}
.box.on {
  fill: var(--accent-wash);
  stroke: var(--accent);
  stroke-dasharray: none;
  stroke-width: 2;
}
.title,
.description {
  fill: var(--soft);
}
.title {
  font-size: 15px;
}
.title.on {
  font-weight: 750;
}
.description {
  font-size: 13px;
}
:is(.title, .description).on {
  fill: var(--accent);
}
</style>
