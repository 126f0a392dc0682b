<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import { getStage } from '#player/stage-context.ts';
import {
  describeLinkOutcome,
  FIRST_CRASH_STEP,
  type inputChainEngine,
} from '../../engine/lemmas/input-chain.ts';
import Arrow from '../Arrow.svelte';
import ValencyIcon from '../ValencyIcon.svelte';
import ValencyLegend from '../ValencyLegend.svelte';
import { formatValency, getValencyColours } from '../valency-style.ts';
import InputTiles from './InputTiles.svelte';
import Placed from './Placed.svelte';

/** Lemma 2: a chain of initial configurations, and below each link the run in which it is hidden. */
const stage = getStage<typeof inputChainEngine>();
const { frame } = $derived(stage);
const { step, facts, captions } = $derived(frame.state);
const { chain, links } = $derived(facts);

/** CSS pixels. */
const CHAIN_HEIGHT = 98;
const CRASH_TOP = 160;
const HEIGHT = 284;

const isConcluded = $derived(step === captions.length - 1);
const holds = $derived(chain.some(({ valency }) => valency === 'bivalent'));
const getX = (position: number) => 0.11 + (0.78 * position) / links.length;

describePicture(() => ({
  'Initial configurations, in the order of the chain': chain.map(
    ({ inputs, valency }, i) =>
      `inputs ${inputs.join(', ')}: ${i === 0 || i === links.length || isConcluded ? formatValency(valency) : 'valency unknown'}`,
  ),
  'Links examined': links.flatMap((link, i) =>
    step < FIRST_CRASH_STEP + i
      ? []
      : `if p${link.p} crashes at the start, the others ${describeLinkOutcome(link)}`,
  ),
}));
</script>

<Stage height={HEIGHT} panelWidth={250}>
  {#snippet picture()}
    {#each links as { valency }, i (i)}
      {@const isShown = step >= FIRST_CRASH_STEP + i}
      <line x1={toPercent(getX(i) + 0.11)} x2={toPercent(getX(i + 1) - 0.11)} y1="66" y2="66" />
      {#each [-1, 1] as side (side)}
        <Arrow
          from={{ x: getX(i + 0.5 + side * 0.38), y: (CHAIN_HEIGHT + 3) / HEIGHT }}
          to={{ x: getX(i + 0.5 + side * 0.12), y: (CRASH_TOP - 4) / HEIGHT }}
          tone={isShown ? getValencyColours(valency).line : 'rule'}
          isStrong={isShown}
        />
      {/each}
    {/each}
  {/snippet}
  {#snippet overlay()}
    <div class="boxes">
      {#each chain as { inputs, valency }, i (i)}
        {@const isEnd = i === 0 || i === links.length}
        {@const isKnown = isEnd || isConcluded}
        <Placed
          name="inputs {i}"
          x={getX(i)}
          width={0.22}
          top={0}
          height={CHAIN_HEIGHT}
          fill={getValencyColours(isKnown ? valency : null).wash}
          isCurrent={isConcluded && valency === 'bivalent'}
          isPending={!isEnd && step === 0}
        >
          <b class="line">
            {#if isKnown}<ValencyIcon {valency} />{formatValency(valency)}{:else}valency?{/if}
          </b>
          <InputTiles {inputs} />
        </Placed>
      {/each}
      {#each links as link, i (i)}
        <Placed
          name="crash {i}"
          x={getX(i + 0.5)}
          width={0.25}
          top={CRASH_TOP}
          height={HEIGHT - CRASH_TOP}
          fill="card"
          isCurrent={step === FIRST_CRASH_STEP + i}
          isPending={step < FIRST_CRASH_STEP + i}
        >
          <b>p{link.p} crashes at the start</b>
          <InputTiles inputs={chain[i]!.inputs} crashed={link.p} />
          <span style:color="var(--{getValencyColours(link.valency).ink})">
            the others <b class="outcome">{describeLinkOutcome(link)}</b>
          </span>
        </Placed>
      {/each}
    </div>
  {/snippet}
  {#snippet panel()}
    <h3>{holds ? 'Why it holds' : 'Why the lemma does not apply'}</h3>
    <p>
      Neighbours in the top row differ in the input of one process. If that process crashes at the
      start, the others cannot tell the two apart.
    </p>
    <p>
      {holds
        ? 'They must still decide, so a 0-valent configuration cannot be next to a 1-valent one.'
        : 'This protocol then blocks, so a 0-valent configuration can be next to a 1-valent one.'}
    </p>
  {/snippet}
  {#snippet legend()}<ValencyLegend />{/snippet}
</Stage>

<style>
line {
  stroke: var(--ink);
  stroke-width: 1.5;
}
.boxes {
  text-align: center;
}
.line {
  display: flex;
  align-items: center;
  justify-content: center;
  gap: 2px;
  min-height: 20px;
}
.outcome {
  white-space: nowrap;
}
</style>
