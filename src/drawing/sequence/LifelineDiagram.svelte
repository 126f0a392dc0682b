<script lang="ts">
import { describePicture } from '../description.svelte.ts';
import TwoLayouts from '../TwoLayouts.svelte';
import type { Lifelines } from './lifelines.ts';
import { layOutLifelines } from './lifelines-layout.ts';
import SequenceDiagram from './SequenceDiagram.svelte';

/** Sequence diagram with slanted messages and bars on a time axis, which runs down on a phone. */
const { diagram, height }: { diagram: Lifelines; height: number } = $props();

describePicture(() => {
  const { lanes, messages, notes = [], now } = diagram;
  const events = [
    ...messages.map(({ from, to, sentAt, label = 'a message' }) => ({
      at: sentAt,
      text: `From ${lanes[from]!.name} to ${lanes[to]!.name}: ${label}`,
    })),
    ...notes.map(({ lane, at, text }) => ({ at, text: `${lanes[lane]!.name}: ${text}` })),
    ...lanes.flatMap(({ name, crash }) => (crash ? { at: crash.at, text: `${name} crashes` } : [])),
  ];
  return {
    Events: events
      .filter(({ at }) => at <= now)
      .toSorted((a, b) => a.at - b.at)
      .map(({ text }) => text),
  };
});
</script>

<TwoLayouts>
  {#snippet children(layout)}
    <SequenceDiagram scene={layOutLifelines(diagram, height, layout)} />
  {/snippet}
</TwoLayouts>
