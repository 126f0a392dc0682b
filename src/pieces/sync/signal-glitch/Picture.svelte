<script lang="ts">
import CodeListing from '#drawing/CodeListing.svelte';
import DataCell from '#drawing/DataCell.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import NodeLink from '#drawing/NodeLink.svelte';
import Stage from '#drawing/Stage.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import { type glitchEngine, listShown } from './engine.ts';
import { computeAll, createGraph } from './graph.ts';

/** The dependency graph beside the order of evaluations, above the values that the screen has shown. */
const stage = getStage<typeof glitchEngine>();
const { frame } = $derived(stage);
const { config, values, queue, evaluations } = $derived(frame.state);
const graph = $derived(createGraph(config.series));
const latest = $derived(evaluations.at(-1));
const shown = $derived(listShown(frame.state));
const correct = $derived(computeAll(graph, values[0]!).at(-1));
const isSeries = $derived(config.series > 0);

const FORMULAS = ['tickets (the signal)', 'booked', 'free', 'total = booked + free'];
const SERIES_FORMULAS = ['', ' (+1)', ' (+2)'];
const ACTIONS = [
  [{ type: 'book' }, 'Book a seat'],
  [{ type: 'cancel' }, 'Cancel a booking'],
] as const;

function getTone(node: number) {
  if (node > 0 && queue.length > 0 && evaluations.every((each) => each.node !== node))
    return 'plain';
  if (evaluations.findLast((each) => each.node === node)?.isGlitch) return 'lost';
  return frame.index > 0 && node === (latest?.node ?? 0) ? 'active' : 'data';
}

const nodes = $derived(
  graph.map(({ name }, node) => {
    const [column, tone] = [node % 3, getTone(node)] as const;
    const row = 2 * Math.floor(node / 3) + Math.sign(column);
    const box = {
      name,
      tone,
      left: [0.09, 0, 0.33][column]!,
      width: column ? 0.29 : 0.44,
    } as const;
    if (isSeries)
      return {
        ...box,
        y: row * 39,
        height: 22,
        text: `${name}${SERIES_FORMULAS[column]} = ${values[node]}`,
      };
    const note = config.rule === 'pull' ? 'stale' : 'old';
    const text = tone === 'plain' ? `${values[node]} (${note})` : values[node]!;
    return { ...box, y: row * 98, height: 60, heading: FORMULAS[node]!, text };
  }),
);
const links = $derived(
  graph.flatMap(({ name, inputs }, node) =>
    inputs.map((input) => ({
      from: graph[input]!.name,
      to: name,
      tone: node === latest?.node ? ('followed' as const) : ('plain' as const),
    })),
  ),
);

const capacity = $derived(isSeries ? 10 : 4);
const lines = $derived(
  [
    ...evaluations.slice(Math.min(queue.length, 3) - capacity).map((each) => ({
      text: graph[each.node]!.name,
      result: each.value,
      tone: each.isGlitch
        ? ('wrong' as const)
        : each === latest
          ? ('active' as const)
          : ('plain' as const),
    })),
    ...queue.map((node) => ({
      text: graph[node]!.name,
      result: 'to do',
      tone: 'waiting' as const,
    })),
  ].slice(0, capacity),
);

const MENUS = {
  rule: [
    'Updates',
    [
      ['push', 'push each change at once'],
      ['pull', 'mark stale, then pull'],
    ],
  ],
  series: [
    'The graph has',
    [
      [0, 'one diamond'],
      [3, 'three diamonds in a row'],
    ],
  ],
} as const;

describePicture(() => ({
  [`Values sent to the screen, which should end at ${correct}`]: shown.map(
    ({ value, isGlitch }) => `${value}${isGlitch ? ', a glitch' : ''}`,
  ),
}));
</script>

<Stage height={320} panelWidth={330} isPanelBrief>
  {#snippet picture()}
    <g class={{ series: isSeries }}>
      <NodeLink title="Values, and what depends on each" {nodes} {links} />
    </g>
    <text class="lane" x="66%" y="15">Recomputed: {evaluations.length}</text>
    <CodeListing
      title="Order of recomputation"
      name="evaluation"
      left={0.66}
      width={0.34}
      y={24}
      {lines}
      {capacity}
      lineHeight={232 / capacity}
    />
    <text class="lane" y="279">Values sent to the screen</text>
    <text class="small" x="100%" y="279" text-anchor="end">correct value: {correct}</text>
    <rect class="well" y="286" width="100%" height="32" rx="4" />
    {#each shown as { value, isGlitch }, index (index)}
      {const pitch = $derived(isSeries ? 1 / 9 : 1 / 3)}
      <DataCell
        name="screen {index}"
        left={index * pitch}
        width={pitch - 0.008}
        y={286}
        height={32}
        tone={isGlitch ? 'lost' : 'data'}
        text={isSeries ? value : `${value} seats${isGlitch ? ': glitch' : ''}`}
      />
    {/each}
  {/snippet}
  {#snippet panel()}
    <Moves actions={ACTIONS} columns={2} />
    <ConfigMenus menus={MENUS} />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['active', 'this step'],
        ['card', 'not recomputed yet'],
        ['danger', 'glitch: a wrong value'],
        ['accent', 'inputs just read'],
      ]}
    />
  {/snippet}
</Stage>

<style>
@container (max-width: 559px) {
  .series {
    --stage-label: 13px;
  }
}
</style>
