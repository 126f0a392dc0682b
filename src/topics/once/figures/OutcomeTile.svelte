<script lang="ts">
import Tile from '#drawing/Tile.svelte';
import { getMainEffect, type Outcome } from '../engine/board-state.ts';
import { EFFECT_WORDS } from '../engine/captions.ts';
import { isBad } from '../engine/cuts.ts';
import { countEffects } from '../engine/handler.ts';
import { EFFECTS, listWantedEffects } from '../engine/program.ts';
import type { Box } from './layout.ts';

/**
 * Result of a cut: the count of the main effect. If only another effect is wrong, that is named below
 * the count.
 */
interface Props {
  /** `null` for a blank tile. */
  outcome: Outcome | null;
  box: Box;
  /** Shared element ID. */
  name: string;
}
const { outcome, box, name }: Props = $props();

const [number, word] = $derived.by(() => {
  if (!outcome) return [];
  const counts = countEffects(outcome.handler);
  const main = counts[getMainEffect(outcome.handler.program)];
  if (main !== 1 || !isBad(outcome.verdict)) return [main];
  const repeated = EFFECTS.find((effect) => counts[effect] > 1);
  if (repeated)
    return [
      main,
      `${counts[repeated]} ${repeated === 'messages' ? 'sent' : `${EFFECT_WORDS[repeated].noun}s`}`,
    ];
  const missing = listWantedEffects(outcome.handler.program).find((effect) => !counts[effect])!;
  return [main, missing === 'messages' ? 'not sent' : `no ${EFFECT_WORDS[missing].noun}`];
});
const tone = $derived.by(() => {
  if (!outcome || outcome.verdict === 'nothing') return 'neutral';
  return isBad(outcome.verdict) ? 'bad' : 'good';
});
const size = $derived(Math.min(30, box.height * (word ? 0.42 : 0.58)));
</script>

<svg x={box.x} y={box.y} overflow="visible">
  <Tile width={box.width} height={box.height} tone="neutral" />
</svg>
{#key `${tone} ${number} ${word}`}
  {#if outcome}
    <svg x={box.x} y={box.y} overflow="visible">
      <g data-shared-id="{name} {tone} {number} {word}">
        <Tile width={box.width} height={box.height} {tone} isFilled />
        <svg width={box.width} overflow="visible" class={tone}>
          <text
            class="number"
            x="50%"
            y={(box.height - 4) / 2 - (word ? 6 : 0)}
            dy="0.35em"
            font-size={Math.max(13, size)}
          >
            {number}
          </text>
          {#if word}<text class="word" x="50%" y={(box.height - 4) / 2 + size / 2 + 5}>
              {word}
            </text>{/if}
        </svg>
      </g>
    </svg>
  {/if}
{/key}

<style>
text {
  font-weight: 800;
  text-anchor: middle;
}
.word {
  font-size: 12px;
}
.good text {
  fill: var(--on-fresh);
}
.bad text {
  fill: var(--on-danger);
}
</style>
