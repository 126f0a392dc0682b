<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import LegendItem from '#drawing/LegendItem.svelte';
import { toPercent } from '#drawing/percent.ts';
import { getStage } from '#player/stage-context.ts';
import { getBriefProgress, type inputChainEngine } from '../../engine/lemmas/input-chain.ts';
import type { twinRunsEngine } from '../../engine/lemmas/twin-runs.ts';

import { formatValency } from '../valency-style.ts';
import { getChainView } from './chain-view.ts';
import { CHAIN_Y, drawChain, getChainX } from './draw-chain.ts';
import LemmaPicture from './LemmaPicture.svelte';
import NodeSymbol from './NodeSymbol.svelte';
import type { Knowledge } from './parts.ts';

/** Lemma 2: a chain of initial configurations, and the runs from two of them that look the same. */
const stage = getStage<typeof inputChainEngine | typeof twinRunsEngine>();
const { frame, controller } = $derived(stage);
const { state } = $derived(frame);
const { links, chain } = $derived(state.facts);
const isBrief = $derived('step' in state);
const view = $derived(getChainView(state.facts, 'step' in state ? getBriefProgress(state) : state));

function playLink(link: number): void {
  const exchanges = links[link]!.runs[0]!.exchanges.map(() => ({ type: 'exchange' }) as const);
  controller?.actInTurn([{ type: 'crash', link }, ...exchanges]);
}

function describeKnowledge(knowledge: Knowledge): string {
  if (knowledge === 'unknown') return 'valency unknown';
  if (knowledge === 'reaches-zero') return '0 is reachable';
  return knowledge === 'reaches-one' ? '1 is reachable' : formatValency(knowledge);
}

const OUTCOMES = { zero: 'decide 0', one: 'decide 1', blocked: 'block', same: 'decide v' } as const;

describePicture(() => ({
  'This frame is': view.protocol ? `computed: ${view.protocol}` : 'schematic',
  'Initial configurations, in the order of the chain': view.chain.map(
    ({ inputs, knowledge }) => `inputs ${inputs.join(', ')}: ${describeKnowledge(knowledge)}`,
  ),
  'The two runs': [
    ['Inputs', 'Crashed', 'Messages of the live processes', 'The live processes'],
    ...view.runs.map(({ lanes, exchanges, outcomes }, side) => [
      view.chain[view.link + side]!.inputs.join(', '),
      view.hasCrashed ? lanes[2]!.name : 'none',
      exchanges.map(({ name, values }) => `${name} ${values.join(' and ')}`).join('; ') || 'none',
      outcomes ? OUTCOMES[outcomes[0]!] : 'are undecided',
    ]),
  ],
}));
</script>

<LemmaPicture height={isBrief ? 276 : 300} draw={(canvas) => drawChain(canvas, view)}>
  {#snippet overlay()}
    {#if controller && !isBrief && view.protocol}
      <div>
        {#each links as { p }, link (link)}
          <button
            type="button"
            aria-label="Crash p{p}"
            title="Crash p{p}"
            style:left={toPercent(getChainX(link + 0.5, chain.length))}
            style:top="{CHAIN_Y}px"
            onclick={() => playLink(link)}
          >
            <span>p{p}</span>
          </button>
        {/each}
      </div>
    {/if}
  {/snippet}
  {#snippet legendItem()}
    <LegendItem meaning="the input that differs" shortMeaning="differs">
      <rect x="-6" y="-8" width="12" height="16" rx="2" />
    </LegendItem>
    <LegendItem meaning="can decide 0" drawnAs=".reaches-zero" width={24}>
      <NodeSymbol look="reaches-zero" r={8} />
    </LegendItem>
  {/snippet}
</LemmaPicture>

<style>
button {
  width: 44px;
  height: 44px;
  translate: -50% -50%;
}
span {
  padding: 3px 2px;
  border: 1px solid var(--accent);
  border-radius: 4px;
  background: var(--card);
  color: var(--accent);
  font-size: 12px;
  font-weight: 700;
}
rect {
  fill: var(--active);
  stroke: var(--active-line);
}
@container (max-width: 339px) {
  /* The links of the chain are too short for a label. */
  span {
    display: none;
  }
}
</style>
