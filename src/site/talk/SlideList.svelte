<!-- @component Links to all slides of a talk, by section. -->
<script lang="ts">
import Isolated from '#player/talk/Isolated.svelte';
import type { Slide } from '#player/talk/talk.ts';
import { formatHash } from './positions.ts';

interface Props {
  slides: readonly Slide[];
  current: number;
  onchoose: () => void;
}
const { slides, current, onchoose }: Props = $props();
</script>

{#each slides as { title, section }, slide (slide)}
  {const startsSection = $derived(section !== slides[slide - 1]?.section)}
  {#if startsSection && section !== title}<p><Isolated text={section} /></p>{/if}
  <a
    href={formatHash({ slide, stop: 0 })}
    class={{ heading: startsSection && section === title }}
    aria-current={slide === current}
    onclick={onchoose}
  >
    <span>{slide + 1}</span>
    <Isolated text={title} />
  </a>
{/each}

<style>
p {
  margin: 0.6em 0 0;
  padding: 0.2em 0.5em 0.2em 2.9em;
}
p,
.heading {
  font-weight: 700;
}
a {
  display: flex;
  align-items: baseline;
  gap: 0.6em;
  padding: 0.35em 0.5em;
  border-radius: 4px;
  color: inherit;
  line-height: 1.3;
  text-decoration: none;
  overflow-wrap: anywhere;

  &:hover {
    background: var(--well);
  }
  &[aria-current='true'] {
    background: var(--accent-wash);
  }
}
span {
  flex: 0 0 1.8em;
  color: var(--soft);
  font-weight: 400;
  font-variant-numeric: tabular-nums;
  text-align: right;
}
</style>
