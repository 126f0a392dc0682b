<script lang="ts">
import type { Verdict } from '../../engine/complaints/judge.ts';

/** Whose fault it is: three that it may be, of which one turns dark. A phone has room for that alone. */
interface Props {
  /** Of its things. */
  name: string;
  verdict: Verdict | null;
  y: number;
  alone?: boolean;
}
const { name, verdict, y, alone = false }: Props = $props();

const BOXES: readonly { readonly id: Verdict; readonly title: string; readonly says: string }[] = [
  { id: 'algorithm', title: 'The algorithm’s fault', says: 'Another one does better.' },
  { id: 'nobody', title: 'Nobody’s fault', says: 'None of the five does better.' },
  { id: 'editor', title: 'The editor’s fault', says: 'It passed on something else.' },
];
</script>

{#each BOXES.filter(({ id }) => !alone || id === verdict) as { id, title, says }, i (id)}
  {@const on = verdict === id}
  <svg x="{i * 33.5}%" {y} width={alone ? '100%' : '33%'} height="46" overflow="visible">
    <rect class="box" data-shared-id="{name} box {id}" data-motion-phase="2" class:on width="100%" height="44" rx="4" />
    <text class="title" class:on data-shared-id="{name} fault {id}" data-motion-phase="2" x="12" y="19">{title}</text>
    <text class="says" class:on data-shared-id="{name} says {id}" data-motion-phase="2" x="12" y="36">{says}</text>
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
  .says {
    font-size: 13px;
  }
  :is(.title, .says).on {
    fill: var(--eye);
  }
</style>
