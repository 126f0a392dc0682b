<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import Stage from '#drawing/Stage.svelte';
import { getStage } from '#player/stage-context.ts';
import type { commutingEngine } from '../../engine/lemmas/commuting.ts';
import Arrow from '../Arrow.svelte';
import ValencyLegend from '../ValencyLegend.svelte';
import ConfigurationCard from './ConfigurationCard.svelte';
import Placed from './Placed.svelte';

/** Lemma 1 as a diamond: C at the top, and one order of two events down each side. */
const stage = getStage<typeof commutingEngine>();
const { frame } = $derived(stage);
const { step, facts } = $derived(frame.state);
const { corners, commutes } = $derived(facts);

/** CSS pixels. */
const CARD_HEIGHT = 92;
const ROW_PITCH = 128;
const HEIGHT = 2 * ROW_PITCH + CARD_HEIGHT;
/** Colours of e₁ and e₂. */
const TONES = ['e-ink', 'accent'] as const;
/** For each corner after C: its side and row, and the events that lead to it. */
const PATHS = [
  { side: -1, row: 1, events: [0] },
  { side: -1, row: 2, events: [0, 1] },
  { side: 1, row: 1, events: [1] },
  { side: 1, row: 2, events: [1, 0] },
] as const;

const formatName = (event: number) => (event === 0 ? 'e₁' : 'e₂');
const processes = $derived([corners[1]!.via!.p, corners[3]!.via!.p]);
const cards = $derived(
  PATHS.map(({ side, row, events }, i) => {
    const isJoint = commutes && row === 2;
    const isClosed = isJoint && step === PATHS.length;
    const event = events.at(-1)!;
    const top = row * ROW_PITCH;
    const [inner, outer] = [0.5 + side * 0.06, 0.5 + side * 0.16];
    return {
      corner: corners[i + 1]!,
      side,
      top,
      x: isJoint ? 0.5 : 0.5 + side * 0.255,
      title: isClosed ? 'After either order' : `After ${events.map(formatName).join(', then ')}`,
      isDrawn: !(isJoint && side > 0),
      isCurrent: step === i + 1 || isClosed,
      isReached: step > i,
      eventName: formatName(event),
      tone: TONES[event],
      tones: Object.fromEntries(events.map((each) => [processes[each], TONES[each]])),
      from: { x: row === 1 ? inner : outer, y: (top - ROW_PITCH + CARD_HEIGHT + 2) / HEIGHT },
      to: { x: isJoint ? inner : outer, y: (top - 3) / HEIGHT },
    };
  }),
);

describePicture(() => ({
  'Configurations reached from C': cards
    .filter(({ isReached }) => isReached)
    .map(
      ({ title, eventName, corner }) =>
        `${title}. ${eventName} = ${corner.via!.name}: ${corner.via!.effect}`,
    ),
}));
</script>

<Stage height={HEIGHT} panelWidth={250}>
  {#snippet picture()}
    {#each cards as { from, to, tone, isReached }, i (i)}
      <Arrow {from} {to} tone={isReached ? tone : 'edge'} isStrong={isReached} />
    {/each}
  {/snippet}
  {#snippet overlay()}
    <div>
      <Placed
        name="C"
        x={0.5}
        width={0.49}
        top={0}
        height={CARD_HEIGHT}
        fill="card"
        isCurrent={step === 0}
      >
        <ConfigurationCard title="Configuration C" corner={corners[0]!} tones={{}} />
      </Placed>
      {#each cards as card, i (i)}
        {@const { corner, side, top, x, title, tones, isCurrent, isReached } = card}
        <Placed name="event {i}" x={0.5 + side * 0.337} width={0.326} top={top - 36} height={36}>
          <div class="event" class:left={side < 0}>
            <b style:color="var(--{card.tone})">{card.eventName} = {corner.via!.name}</b>
            {corner.via!.effect}
          </div>
        </Placed>
        {#if card.isDrawn}
          <Placed
            name="corner {i}"
            {x}
            width={0.49}
            {top}
            height={CARD_HEIGHT}
            fill="card"
            {isCurrent}
            isPending={!isReached}
          >
            <ConfigurationCard {title} {corner} {tones} />
          </Placed>
        {/if}
      {/each}
    </div>
  {/snippet}
  {#snippet panel()}
    <h3>{commutes ? 'Why it holds' : 'Why the lemma does not apply'}</h3>
    <p>
      An event changes the state of only one process, and removes only a message addressed to that
      process.
    </p>
    <p>
      {commutes
        ? 'So a step of p0 can neither disable a step of p2 nor change what that step does.'
        : 'Here both events belong to p0, so the first one changes the state that the second one reads.'}
    </p>
    <p>The protocol is two-phase commit. An outline marks a process that has stepped since C.</p>
  {/snippet}
  {#snippet legend()}<ValencyLegend without="one" />{/snippet}
</Stage>

<style>
.event b {
  display: block;
}
.left {
  text-align: right;
}
</style>
