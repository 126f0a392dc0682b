<script lang="ts">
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
  { id: 'algorithm', title: 'The algorithm’s fault', description: 'Another one does better.' },
  { id: 'nobody', title: 'Nobody’s fault', description: 'None of the five does better.' },
  { id: 'editor', title: 'The editor’s fault', description: 'It passed on something else.' },
];
</script>

{#each BOXES.filter(({ id }) => !isCompact || id === verdict) as { id, title, description }, i (id)}
  {@const isSelected = verdict === id}
  <svg x="{i * 33.5}%" {y} width={isCompact ? '100%' : '33%'} height="46" overflow="visible">
    <rect
      class="box"
      data-shared-id="{name} box {id}"
      data-motion-phase="2"
      class:on={isSelected}
      width="100%"
      height="44"
      rx="4"
    />
    <text
      class="title"
      class:on={isSelected}
      data-shared-id="{name} fault {id}"
      data-motion-phase="2"
      x="12"
      y="19"
    >
      {title}
    </text>
    <text
      class="description"
      class:on={isSelected}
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
}
.box.on {
  fill: var(--tile);
  stroke: var(--tile);
}
.title {
  font-size: 15px;
  font-weight: 750;
}
.description {
  font-size: 13px;
}
:is(.title, .description).on {
  fill: var(--eye);
}
</style>
