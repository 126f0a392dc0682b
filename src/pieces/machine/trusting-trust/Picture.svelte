<script lang="ts">
import CodeListing from '#drawing/CodeListing.svelte';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import { getStage } from '#player/stage-context.ts';
import Chains from './Chains.svelte';
import { listCards } from './cards.ts';
import type { chainEngine } from './engine.ts';

/** The latest build or comparison as three cards, above the chains of all builds. */
const stage = getStage<typeof chainEngine>();
const { frame } = $derived(stage);
const { state } = $derived(frame);
const cards = $derived(listCards(state));
const isComparison = $derived(state.last !== null && 'compared' in state.last);

const MENUS = {
  trojan: [
    'Trojan infects',
    [
      ['both', 'login and compilers'],
      ['login', 'only login'],
    ],
  ],
  isSecondInfected: [
    'Compiler T',
    [
      [false, 'clean'],
      [true, 'infected too'],
    ],
  ],
} as const;
</script>

{#snippet card(
  id: string,
  index: number,
  left: number,
  width: number,
  y: number,
  lineHeight: number,
)}
  {const { title, subtitle, lines } = $derived(cards[index]!)}
  <text data-shared-id="{id} title {index}" class="title" x={toPercent(left)} y={y + 13}>
    {title}
  </text>
  <text data-shared-id="{id} subtitle {index}" class="small" x={toPercent(left)} y={y + 29}>
    {subtitle}
  </text>
  <CodeListing
    title="{title}, {subtitle}"
    name="{id} card {index}"
    {left}
    {width}
    y={y + 35}
    {lines}
    capacity={4}
    {lineHeight}
  />
{/snippet}

<Stage height={352} narrowHeight={372}>
  {#snippet picture()}
    <g class="is-wide-only">
      {#each cards as _, i (i)}{@render card('wide', i, i * 0.355, 0.29, 0, 25)}{/each}
      <text class="strong" x="32.25%" y="91" text-anchor="middle">{isComparison ? 'vs' : '→'}</text>
      <text class="strong" x="67.75%" y="91" text-anchor="middle">→</text>
      <line class="rule" x2="100%" y1="151" y2="151" />
      <Chains {state} isWide y={167} />
    </g>
    <g class="is-narrow-only">
      {@render card('narrow', 0, 0, 0.485, 0, 18)}
      {@render card('narrow', 1, 0.515, 0.485, 0, 18)}
      {@render card('narrow', 2, 0.515, 0.485, 114, 18)}
      <text class="title" x="48%" y="189" text-anchor="end">
        {isComparison ? 'compare →' : `${cards[1]!.title} builds →`}
      </text>
      <line class="rule" x2="100%" y1="228" y2="228" />
      <Chains {state} isWide={false} y={235} />
    </g>
  {/snippet}
  {#snippet panel()}
    <ConfigMenus menus={MENUS} />
    <p>
      <b>infect login</b> adds a backdoor to login. <b>infect compiler</b> copies the Trojan horse into
      a compiler.
    </p>
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['calm', 'clean'],
        ['danger', 'infected'],
      ]}
    >
      <LegendItem meaning="builds from source">
        <path d="M-9 0H8M3-4 8 0 3 4" fill="none" stroke="var(--edge)" stroke-width="1.5" />
      </LegendItem>
      <LegendItem meaning="this build">
        <path d="M-9 0H8M3-4 8 0 3 4" fill="none" stroke="var(--accent)" stroke-width="3" />
      </LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
.title {
  font-size: var(--stage-label);
  font-weight: 700;
}
.is-narrow-only {
  --stage-small: 12px;
  --stage-label: 13px;
}
@container (min-width: 560px) {
  .is-narrow-only {
    display: none;
  }
}
</style>
