<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import { getStage } from '#player/stage-context.ts';
import type { delayEngine } from '../../engine/lemmas/delay.ts';
import Arrow from '../Arrow.svelte';
import Glyph from '../Glyph.svelte';
import ValencyIcon from '../ValencyIcon.svelte';
import ValencyLegend from '../ValencyLegend.svelte';
import { formatValency, getValencyColours } from '../valency-style.ts';
import Placed from './Placed.svelte';

/** Lemma 3: configurations reached without the event e, and below each the result of applying e. */
const stage = getStage<typeof delayEngine>();
const { frame } = $derived(stage);
const { step, facts } = $derived(frame.state);
const { stops, eventName, holds, p } = $derived(facts);

/** CSS pixels. */
const NODE_Y = 76;
const REGION_HEIGHT = 138;
const RESULT_TOP = 182;
const HEIGHT = 284;

const getX = (position: number) => (position + 0.5) / stops.length;
const getPoint = (position: number, y: number) => ({ x: getX(position), y: y / HEIGHT });

describePicture(() => ({
  'The event e': eventName,
  'Configurations reached without e': [
    ['Configuration', 'Valency', 'After applying e'],
    ...stops
      .filter((_, i) => step >= 2 * i)
      .map(({ via, valency, valencyAfter }, i) => [
        via ? `after ${via.name}` : 'C',
        formatValency(valency),
        step > 2 * i ? formatValency(valencyAfter) : 'not applied yet',
      ]),
  ],
}));
</script>

<Stage height={HEIGHT} panelWidth={250}>
  {#snippet picture()}
    <rect class="region" width="100%" height={REGION_HEIGHT} rx="5" />
    <text class="heading" x="8" y="21">
      Reachable from C without <tspan class="e">e = {eventName}</tspan>
    </text>
    {#each stops as { via }, i (i)}
      {@const [isReached, isApplied] = [step >= 2 * i, step > 2 * i]}
      {#if via}
        <Arrow
          from={getPoint(i - 1, NODE_Y)}
          to={getPoint(i, NODE_Y)}
          gap={21}
          tone={isReached ? 'accent' : 'rule'}
          isStrong={isReached}
        />
      {/if}
      <Arrow
        from={getPoint(i, NODE_Y)}
        to={getPoint(i, RESULT_TOP - 3)}
        tone={isApplied ? 'e-ink' : 'rule'}
        isStrong={isApplied}
      />
      <text class="heading e" x={toPercent(getX(i))} dx="9" y={RESULT_TOP - 20}>apply e</text>
    {/each}
    {#each stops as { valency }, i (i)}
      <svg x={toPercent(getX(i))} y={NODE_Y} overflow="visible">
        <circle r="20" class:current={step === 2 * i} />
        <Glyph valency={step >= 2 * i ? valency : null} x={0} y={0} r={14} />
        {#if i === 0}<text class="strong" x="-34" y="6" text-anchor="middle">C</text>{/if}
      </svg>
    {/each}
  {/snippet}
  {#snippet overlay()}
    <div class="boxes">
      {#each stops as { via, effect, valencyAfter }, i (i)}
        {#if via && step >= 2 * i}
          {@const place = { x: getX(i - 0.5), width: 0.98 / stops.length }}
          <Placed name="event {i}" {...place} top={NODE_Y - 36} height={22}>
            <b class="event">{holds ? '' : 'f = '}{via.name}</b>
          </Placed>
          <Placed
            name="effect {i}"
            {...place}
            width={0.75 / stops.length}
            top={NODE_Y + 14}
            height={36}
          >
            {via.effect}
          </Placed>
        {/if}
        <Placed
          name="result {i}"
          x={getX(i)}
          width={0.96 / stops.length}
          top={RESULT_TOP}
          height={HEIGHT - RESULT_TOP}
          fill={getValencyColours(valencyAfter).wash}
          isCurrent={step === 2 * i + 1 || (step > 2 * i && valencyAfter === 'bivalent')}
          isPending={step <= 2 * i}
        >
          <span class="icon"><ValencyIcon valency={valencyAfter} size={32} /></span>
          <b>{formatValency(valencyAfter)}</b>
          {effect}
        </Placed>
      {/each}
    </div>
  {/snippet}
  {#snippet panel()}
    {#if holds}
      <h3>Why it holds</h3>
      <p>
        If no result of e were bivalent, one step in the top row would flip the result between 0 and
        1.
      </p>
      <p>
        By Lemma 1, that step must belong to p{p}, like e. The others could then not decide without
        p{p}, but the protocol must tolerate one crash.
      </p>
    {:else}
      <h3>Why the lemma does not apply</h3>
      <p>The event f in the top row flips the result of e from 1-valent to 0-valent.</p>
      <p>
        As Lemma 1 requires, f belongs to p{p}, like e. Two-phase commit does not tolerate a crash
        of p{p}.
      </p>
    {/if}
  {/snippet}
  {#snippet legend()}<ValencyLegend />{/snippet}
</Stage>

<style>
.region,
circle {
  fill: var(--card);
}
.current {
  fill: var(--active);
  stroke: var(--active-line);
}
.heading {
  font-size: 14px;
  font-weight: 700;
}
.e {
  fill: var(--e-ink);
}
.boxes {
  text-align: center;
}
.event {
  color: var(--accent);
  white-space: nowrap;
}
.icon {
  display: flex;
  justify-content: center;
}
@container (max-width: 559px) {
  .heading {
    font-size: 13px;
  }
}
</style>
