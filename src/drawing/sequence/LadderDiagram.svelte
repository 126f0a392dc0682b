<script lang="ts">
import { describePicture } from '../description.svelte.ts';
import { type LadderEntry, layOutPage } from './ladder.ts';
import { type Ladder, layOutLadder } from './ladder-layout.ts';
import SequenceDiagram from './SequenceDiagram.svelte';

/** Sequence diagram with one labelled message in each row, between the parties' states. */
const ladder: Ladder = $props();

function describeEntry(entry: LadderEntry): string {
  const getName = (lane: number) => ladder.lanes[lane]!.name;
  if (entry.kind === 'note') return entry.text;
  if (entry.kind === 'state') return `${getName(entry.lane)}: ${entry.text}`;
  return `From ${getName(entry.from)} to ${getName(entry.to)}: ${entry.text}`;
}

describePicture(() => ({
  'Messages and states': layOutPage(ladder.steps, ladder.index, ladder.rows)
    .filter(({ step }) => step <= ladder.index)
    .map(describeEntry),
}));
</script>

<SequenceDiagram scene={layOutLadder(ladder)} />
