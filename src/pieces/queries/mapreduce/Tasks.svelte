<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import { TONES, type Tone } from '#drawing/paints.ts';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import { countWord, getWord, INPUTS, isMap, MAPS, nameTask, REDUCES, WORKERS } from './job.ts';
import { findAttempts, getTotal, type Job } from './model.ts';
import { layOutShuffle } from './shuffle.ts';

/** The master's view of each task: its state, its output, and the place of that output. */
const { job }: { job: Job } = $props();
const transfers = $derived(layOutShuffle(job));

function getTone(task: number): Tone {
  if (findAttempts(job, task, 'done').length > 0) return isMap(task) ? 'data' : 'done';
  if (findAttempts(job, task, 'running').length > 0) return 'active';
  return findAttempts(job, task, 'lost').length > 0 ? 'lost' : 'plain';
}

const listOutput = (map: number): string[] =>
  REDUCES.filter((reduce) => countWord(map, reduce) > 0).map(
    (reduce) => `${getWord(reduce)} ${countWord(map, reduce)}`,
  );

function describeTask(task: number): string {
  const [done] = findAttempts(job, task, 'done');
  if (done && isMap(task))
    return `done, on the disk of ${WORKERS[done.worker]}: ${listOutput(task).join(', ')}`;
  if (done) return `done: ${getWord(task)} ${getTotal(done)}`;
  const workers = findAttempts(job, task, 'running').map(({ worker }) => WORKERS[worker]);
  if (workers.length > 0) return `runs on ${workers.join(' and ')}`;
  return getTone(task) === 'lost' ? 'lost' : 'waits';
}
describePicture(() => ({
  Tasks: [
    ['Task', 'State'],
    ...[...MAPS, ...REDUCES].map((task) => [nameTask(task), describeTask(task)]),
  ],
}));
</script>

{#snippet card(column: number, columns: number, y: number, height: number, tone: Tone)}
  <rect
    x={toPercent(column / columns + 0.002)}
    {y}
    width={toPercent(1 / columns - 0.004)}
    {height}
    rx="3"
    fill={TONES[tone].fill}
  />
{/snippet}

{#each MAPS as map (map)}
  {const tone = $derived(getTone(map))}
  {const [done] = $derived(findAttempts(job, map, 'done'))}
  {const x = $derived(toPercent((map + 0.5) / MAPS.length))}
  <g data-shared-id="task {map}" style:--task-ink={TONES[tone].ink}>
    {@render card(map, MAPS.length, 7, 68, tone)}
    <text class="name" {x} y="22">{nameTask(map)}</text>
    {#if done || tone === 'lost'}
      {#each listOutput(map) as pair, i (pair)}
        <text class={['detail', { lost: !done }]} {x} y={37 + 14 * i}>{pair}</text>
      {/each}
    {:else}
      {#each INPUTS[map]! as word, i (i)}
        <text class="detail" {x} y={37 + 14 * i}>“{word}”</text>
      {/each}
    {/if}
    <text class="detail place" {x} y="69">
      {#if done}
        on <tspan class="is-wide-only">{'disk '}</tspan>{WORKERS[done.worker]}
      {:else}
        {tone === 'lost' ? 'lost' : tone === 'active' ? 'runs' : 'waits'}
      {/if}
    </text>
  </g>
{/each}

{#each transfers as { map, reduce, from, to, isRunning } (`${map} ${reduce}`)}
  <line class={{ running: isRunning }} x1={toPercent(from)} y1="75" x2={toPercent(to)} y2="129" />
{:else}
  <text class="small" x="50%" y="115" text-anchor="middle">
    The shuffle waits for all map tasks
  </text>
{/each}
{#each transfers as { map, reduce, to, count } (`${map} ${reduce}`)}
  <SharedElement name="count {map} {reduce}" from="task {map}" x={toPercent(to)} y={137}>
    <circle r="8" fill={TONES.data.fill} />
    <text class="name" y="4.5" style:--task-ink={TONES.data.ink}>{count}</text>
  </SharedElement>
{/each}
{#each REDUCES as reduce, column (reduce)}
  {const tone = $derived(getTone(reduce))}
  {const [done] = $derived(findAttempts(job, reduce, 'done'))}
  {const [running] = $derived(findAttempts(job, reduce, 'running'))}
  {const x = $derived(toPercent((column + 0.5) / REDUCES.length))}
  <g data-shared-id="task {reduce}" style:--task-ink={TONES[tone].ink}>
    {@render card(column, REDUCES.length, 146, 35, tone)}
    <text class="name" {x} y="161">
      {nameTask(reduce)}: {getWord(reduce)}
      {done ? getTotal(done) : ''}
    </text>
    <text class="detail" {x} y="176">
      {#if done}
        saved<tspan class="is-wide-only">{' in shared storage'}</tspan>
      {:else if running}
        <tspan class="is-wide-only">{'fetched '}</tspan>{running.fetched.filter(Boolean).join('+')}
      {:else}
        waits
      {/if}
    </text>
  </g>
{/each}

<style>
line {
  stroke: var(--accent);
}
.running {
  stroke-width: 2;
}
.name {
  font-size: var(--stage-small);
  font-weight: 700;
}
text.name,
text.detail {
  fill: var(--task-ink);
  text-anchor: middle;
}
.detail {
  font-size: 12px;
}
.place {
  font-weight: 700;
}
.lost {
  text-decoration: line-through;
}
rect {
  stroke: var(--edge);
  stroke-width: 0.75;
}
</style>
