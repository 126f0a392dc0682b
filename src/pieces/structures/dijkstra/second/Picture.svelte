<script lang="ts">
import Menu from '#drawing/controls/Menu.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Stage from '#drawing/Stage.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import { getStage } from '#player/stage-context.ts';
import KeyField from '../../../kit/KeyField.svelte';
import Outcome from '../../../kit/Outcome.svelte';
import { formatPath, getResults, isDone, type pathEngine } from './engine.ts';
import Graph from './Graph.svelte';
import { EDGES, formatNumber, getEnds, MEASURES } from './graph.ts';
import { getQueue, type Offer } from './search.ts';

/** The graph, above the edges that this step relaxes and the queue. */
const stage = getStage<typeof pathEngine>();
const { frame, controller } = $derived(stage);
const { config, weights, visits, at } = $derived(frame.state);
const visit = $derived(visits[at]!);
const measure = $derived(MEASURES[config.measure]);

const MENUS = {
  measure: [
    'Weights',
    [
      ['latency', 'latency'],
      ['delivery', 'delivery probability'],
      ['bandwidth', 'bandwidth'],
      ['rate', 'exchange rate'],
    ],
  ],
  algorithm: [
    'Algorithm',
    [
      ['dijkstra', 'Dijkstra'],
      ['bellman-ford', 'Bellman–Ford'],
    ],
  ],
} as const;
const KEY = [
  'Each edge shows its weight.',
  'Each node shows its best value so far.',
  'A “?” means that no path is known yet.',
];
/** A choice in a menu shows only the chosen search. */
const ONE_SEARCH = { isFollowedByRates: false };

/** Index of the edge whose weight the reader sets. */
let edge = $state(0);

function describeOffer({ edge, value, old, result }: Offer): string {
  const [from, to] = getEnds(EDGES[edge]!);
  const formula = measure.formula(formatNumber(visit.best[from]!.value), String(weights[edge]));
  const verdicts = {
    better: old === null ? 'its first value' : `beats ${formatNumber(old)}`,
    worse: `${to} keeps ${formatNumber(old ?? value)}`,
    late: `but ${to} is settled`,
  };
  return `To ${to}: ${formula} = ${formatNumber(value)}, ${verdicts[result]}`;
}

const outcome = $derived.by(() => {
  if (!isDone(frame.state)) {
    if (config.algorithm !== 'dijkstra') return { text: `Round ${visit.round}` };
    const queue = getQueue(measure, visit).map(
      (node) => `${node} (${formatNumber(visit.best[node]!.value)})`,
    );
    return { text: `Queue: ${queue.join(', ')}` };
  }
  const { found, best, isWrong } = getResults(frame.state);
  const [ours, theirs] = [found, best].map(
    ({ path, value }) => `${formatPath(path)} gives ${formatNumber(value)}`,
  );
  if (!isWrong) return { tone: 'good', text: `Best path: ${ours}.` } as const;
  return { tone: 'bad', text: `Missed: ${theirs}.`, detail: `The search’s path ${ours}.` } as const;
});

describePicture(() => ({
  'Edges relaxed in this step': visit.offers.map(describeOffer),
}));
</script>

<Stage height={312} panelWidth={320}>
  {#snippet picture()}
    <text class="lane" y="14">{measure.title}</text>
    <Graph {visit} {weights} />
    <rect class="well" y="227" width="100%" height="62" rx="4" />
    {#each visit.offers as offer, i (i)}
      <text class={['offer', { late: offer.result === 'late' }]} x="8" y={245 + 18 * i}>
        {describeOffer(offer)}
      </text>
    {:else}
      {#each visit.node ? ['T has no edges to relax.'] : KEY as line, i (line)}
        <text class="offer" x="8" y={245 + 18 * i}>{line}</text>
      {/each}
    {/each}
    <Outcome y={308} {...outcome} />
  {/snippet}
  {#snippet field()}
    <KeyField
      label="Your weight"
      format={measure.format}
      example={String(weights[edge])}
      isDisabled={!controller}
      buttons={[['Set weight', (weight) => controller?.act({ type: 'setWeight', edge, weight })]]}
    >
      <Menu
        label="Edge"
        labelPlace="hidden"
        options={EDGES.map((name, i) => [i, formatPath(name)] as const)}
        value={edge}
        disabled={!controller}
        onchange={(index) => (edge = index)}
      />
    </KeyField>
  {/snippet}
  {#snippet panel()}
    <ConfigMenus menus={MENUS} startNewRun={['measure']} resets={ONE_SEARCH} />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['card', 'not reached'],
        ['calm', 'reached'],
        ['active', 'this step'],
        ['fresh', 'settled'],
      ]}
    >
      <LegendItem meaning="best known path">
        <path d="M-9 0H9" stroke="var(--accent)" stroke-width="3" />
      </LegendItem>
      <LegendItem meaning="better, but too late">
        <path d="M-9 0H9" stroke="var(--danger)" stroke-width="2" stroke-dasharray="4 3" />
      </LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
text.late {
  fill: var(--danger-ink);
  font-weight: 700;
}
@container (max-width: 559px) {
  .offer {
    font-size: var(--stage-small);
  }
}
</style>
