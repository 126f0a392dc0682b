<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Stage from '#drawing/Stage.svelte';
import { createXScale } from '#drawing/scale.ts';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import Blocks from './Blocks.svelte';
import type { cleanerEngine } from './engine.ts';
import { countDead, countDeadBlocks } from './model.ts';
import { listDestinations, listScores, listTotals, marksColdSegments } from './view.ts';

/** One column for each segment, below its age and the score that the policy gives it. */
const stage = getStage<typeof cleanerEngine>();
const { frame, previous } = $derived(stage);
const { config, disk, chosen } = $derived(frame.state);
const { segmentCount, segmentSize } = $derived(disk.layout);

const [SCORE_HEIGHT, DISK_TOP, BLOCK_HEIGHT] = [18, 148, 16];
const SCORES = {
  greedy: 'Greedy score: dead blocks',
  'cost-benefit': 'Score: age × dead blocks ÷ (10 + live blocks)',
};
const STREAMS = [
  ['writes', 'new writes go here'],
  ['copies', 'copies go here'],
] as const;
const ACTIONS = [[{ type: 'run' }, 'Skip ahead']] as const;

const bottom = $derived(DISK_TOP + segmentSize * BLOCK_HEIGHT);
const getX = $derived(createXScale(0, segmentCount));
const cleaned = $derived(frame.action?.type === 'clean' ? previous.state.chosen : null);
const marked = $derived(chosen ?? cleaned);

const scores = $derived(listScores(frame.state, config.policy));
const ages = $derived(listScores(frame.state, 'oldest'));
const dead = $derived(countDeadBlocks(disk));

describePicture(() => {
  const segments = disk.segments.map((segment, i) => [
    i === chosen ? `${i + 1}, chosen` : i + 1,
    segment.live,
    countDead(segment),
    ages[i]?.text ?? 'none',
    scores[i]?.text ?? 'none',
  ]);
  return {
    'Dead blocks stuck in cold segments': marksColdSegments(frame.state) && dead.amongCold,
    Segments: [
      ['Segment', 'Live blocks', 'Dead blocks', 'Age', SCORES[config.policy]],
      ...segments,
    ],
  };
});
</script>

{#snippet bars(title: string, values: typeof scores, base: number)}
  <text class="heading" y={base - 38}>{title}</text>
  {#each values as score, i (i)}
    {#if score}
      {const height = $derived(score.share * SCORE_HEIGHT)}
      <rect
        class={['score', { chosen: i === chosen }]}
        x={getX(i + 0.2)}
        y={base - height}
        width={getX(0.6)}
        {height}
      />
      <text
        class={['small', { 'is-wide-only': score.text.length > 2 && i !== chosen }]}
        x={getX(i + 0.5)}
        y={base - height - 4}
        text-anchor="middle"
      >
        {score.text}
      </text>
    {/if}
  {/each}
{/snippet}

<Stage height={344} panelWidth={320}>
  {#snippet picture()}
    {@render bars(
      `Age in writes${config.policy === 'greedy' ? ', which greedy ignores' : ''}`,
      ages,
      50,
    )}
    {@render bars(SCORES[config.policy], scores, 105)}
    {#if marksColdSegments(frame.state)}
      <text class="heading wrong" x="100%" y="124" text-anchor="end">
        {dead.amongCold} of {dead.all} dead blocks stuck
      </text>
    {/if}
    <text class="heading" y="124">Segments: {disk.freeCount} free</text>
    {#each { length: segmentCount }, i (i)}
      <text class="small" x={getX(i + 0.5)} y={DISK_TOP - 7} text-anchor="middle">{i + 1}</text>
    {/each}
    <Blocks state={frame.state} top={DISK_TOP - 2} rowHeight={BLOCK_HEIGHT} />
    {#if marked !== null}
      <rect
        class="mark"
        x={getX(marked)}
        y={DISK_TOP - 3}
        width={getX(1)}
        height={bottom - DISK_TOP + 2}
        rx="4"
      />
    {/if}
    {#if cleaned === null}
      {#each STREAMS as [stream, text], line (stream)}
        {const index = $derived(disk.open[stream])}
        {#if index !== null}
          {const isLeft = $derived(index < segmentCount / 2)}
          <text
            class="small"
            data-shared-id="stream {stream}"
            x={getX(index + 0.5)}
            dx={isLeft ? -4 : 4}
            y={bottom + 14 + 16 * line}
            text-anchor={isLeft ? 'start' : 'end'}
          >
            {isLeft ? `↑ ${text}` : `${text} ↑`}
          </text>
        {/if}
      {/each}
    {:else}
      {#each listDestinations(frame.state) as index (index)}
        {const [from, to, y] = $derived([getX(cleaned + 0.5), getX(index + 0.5), bottom + 20])}
        <line class="mark" x1={from} x2={from} y1={bottom} y2={y} />
        <line class="mark" x1={from} x2={to} y1={y} y2={y} />
        <svg x={to} {y} overflow="visible"><path class="mark" d="M0 0v-19m-5 7 5-7 5 7" /></svg>
      {/each}
    {/if}
  {/snippet}
  {#snippet panel()}
    <Moves actions={ACTIONS} columns={1} />
    <StateTable
      columns={['Greedy', 'Cost-benefit']}
      rows={listTotals(frame.state)}
      previous={listTotals(previous.state)}
    />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ...(config.hasHotFiles ? [['pink', 'hot (H)'] as const] : []),
        ['calm', config.hasHotFiles ? 'cold' : 'live'],
        ['edge', 'dead (✕)'],
        ['active', 'just written'],
      ]}
    >
      {#if config.hasHotFiles}
        <LegendItem meaning="dead, stuck after a long run">
          <path d="M-7-8H7V8H-7z" fill="none" stroke="var(--ink)" />
          <path d="M-5-4H5V4H-5z" fill="var(--danger)" />
        </LegendItem>
      {/if}
    </Legend>
  {/snippet}
</Stage>

<style>
.score {
  fill: var(--edge);
}
.chosen {
  fill: var(--accent);
}
.mark {
  fill: none;
  stroke: var(--accent);
  stroke-linecap: round;
  stroke-width: 2.5;
}
</style>
