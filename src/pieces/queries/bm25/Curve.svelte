<script lang="ts">
import { scaleLinear } from 'd3-scale';
import { toPercentScale } from '#drawing/scale.ts';
import {
  getAverageLength,
  getLength,
  getWeight,
  type Posting,
  type SearchConfig,
} from './model.ts';

/** Weight by term frequency, for the length of the document that was scored last. */
const { config, posting }: { config: SearchConfig; posting: Posting | undefined } = $props();

const [MAX_FREQUENCY, SEGMENTS, TOP, BOTTOM] = [8, 32, 34, 84];
const length = $derived(posting ? getLength(config, posting.id) : getAverageLength(config));
const getX = toPercentScale(scaleLinear([0, MAX_FREQUENCY], [0.03, 0.97]));
const weightScale = $derived(scaleLinear([0, config.k1 + 1], [BOTTOM, TOP]));
const getY = (frequency: number) => weightScale(getWeight(config, frequency, length));
const limit = $derived((config.k1 + 1).toFixed(1));
</script>

<svg role="img" aria-label="The weight rises with the word’s frequency, but stays below {limit}.">
  <text class="title" y="14">
    {#if posting}
      Weight in document {posting.id}: {getWeight(config, posting.frequency, length).toFixed(2)}
    {:else}
      Weight at the average length, {length} words
    {/if}
  </text>
  <text x="97%" y={TOP - 4} text-anchor="end">limit: k1 + 1 = {limit}</text>
  <line class="limit" x1="3%" x2="97%" y1={TOP} y2={TOP} />
  <line x1="3%" x2="97%" y1={BOTTOM} y2={BOTTOM} />
  {#each { length: SEGMENTS } as _, i (i)}
    {const from = $derived((i * MAX_FREQUENCY) / SEGMENTS)}
    {const to = $derived(((i + 1) * MAX_FREQUENCY) / SEGMENTS)}
    <line class="curve" x1={getX(from)} x2={getX(to)} y1={getY(from)} y2={getY(to)} />
  {/each}
  {#each [0, 1, MAX_FREQUENCY] as tick (tick)}
    <text x={getX(tick)} y={BOTTOM + 15} text-anchor="middle">{tick}</text>
  {/each}
  <text x="55%" y={BOTTOM + 15} text-anchor="middle">occurrences of the word</text>
  {#if posting}<circle cx={getX(posting.frequency)} cy={getY(posting.frequency)} r="5" />{/if}
</svg>

<style>
svg {
  display: block;
  width: 100%;
  height: 102px;
  margin-top: 4px;
  overflow: visible;
}
text {
  fill: var(--ink);
  font-size: 13px;
}
.title {
  font-weight: 700;
}
line {
  stroke: var(--edge);
}
.limit {
  stroke-dasharray: 3 3;
}
.curve {
  stroke: var(--ink);
  stroke-linecap: round;
  stroke-width: 2;
}
circle {
  fill: var(--active);
  stroke: var(--active-line);
  stroke-width: 1.5;
}
</style>
