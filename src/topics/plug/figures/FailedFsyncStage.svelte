<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import { getStage } from '#player/stage-context.ts';
import { type CacheState, type failedFsyncEngine, isReadFromDisk } from '../engine/failed-fsync.ts';

/** One column for each step: the system call and its result, then the page in the cache and on the disk. */
const stage = getStage<typeof failedFsyncEngine>();
const { frame, frames } = $derived(stage);

/** Number of steps that the picture has room for. */
const MAX_COLUMNS = 7;
const ROW = { pitch: 78, height: 73, top: 22, box: 46 };
const TITLES = ['System call and its result', 'Page cache', 'Disk'];
const RESULTS = { ok: 'ok', success: 'ok', error: 'error', old: 'old', new: 'new' };

const first = $derived(Math.max(1, frame.index - MAX_COLUMNS + 1));
const steps = $derived(frames.slice(first, frame.index + 1));
const isRevealed = $derived(isReadFromDisk(frame.state));
const PITCH = 98 / MAX_COLUMNS;
const getX = (column: number) => `${1.4 + column * PITCH}%`;

/** Lists the two lines and the tone of each row. After the error, only a read reveals the disk. */
function listCells({
  history,
  cache,
  isDirty,
  disk,
  hasFailed,
}: CacheState): readonly (readonly [string, string, string])[] {
  const { operation, result } = history.at(-1)!;
  return [
    operation === 'evict'
      ? ['evict', 'later', 'vacant']
      : [operation, RESULTS[result], result === 'error' ? 'error' : 'call'],
    cache
      ? [cache, isDirty ? 'dirty' : 'clean', isDirty ? 'dirty' : 'clean']
      : ['no', 'page', 'vacant'],
    hasFailed && !isRevealed ? ['?', '', 'call'] : [disk, 'data', 'clean'],
  ];
}

describePicture(() => ({
  Steps: [
    TITLES,
    ...steps.map(({ state }) =>
      listCells(state).map(([upper, lower]) =>
        upper === '?' ? 'hidden' : `${upper} ${lower}`.trim(),
      ),
    ),
  ],
}));
</script>

<Stage height={2 * ROW.pitch + ROW.height}>
  {#snippet picture()}
    {#each TITLES as title, row (title)}
      {const y = $derived(row * ROW.pitch)}
      <rect class="well" {y} width="100%" height={ROW.height} rx="5" />
      <text class="title" x="1.4%" y={y + 16}>{title}</text>
      {#each { length: MAX_COLUMNS - steps.length }, i (i)}
        <rect
          class="vacant"
          x={getX(steps.length + i)}
          y={y + ROW.top}
          width="{PITCH - 0.8}%"
          height={ROW.box}
          rx="4"
        />
      {/each}
    {/each}
    <text class="small" x="98.6%" y="16" text-anchor="end">time →</text>
    {#each steps as { index, state }, column (index)}
      {#each listCells(state) as [upper, lower, tone], row (row)}
        <SharedElement name="step {index} {row}" x={getX(column)} y={row * ROW.pitch + ROW.top}>
          <g class={['cell', tone, { current: index === frame.index }]}>
            <rect width="{PITCH - 0.8}%" height={ROW.box} rx="4" />
            <text class="upper" x="{PITCH / 2 - 0.4}%" y={lower ? 20 : 29}>{upper}</text>
            {#if lower}<text x="{PITCH / 2 - 0.4}%" y="38">{lower}</text>{/if}
          </g>
        </SharedElement>
      {/each}
    {/each}
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['active', 'dirty: waiting for writeback'],
        ['calm', 'clean: not waiting'],
      ]}
    >
      <li>?: hidden until a read reaches the disk</li>
    </Legend>
  {/snippet}
</Stage>

<style>
.title,
.upper {
  font-weight: 700;
}
.title {
  font-size: 14px;
}
.cell rect,
rect.vacant {
  fill: var(--face, none);
  stroke: var(--edge);
}
.vacant {
  stroke-dasharray: 4 3;
}
.cell text {
  fill: var(--text, var(--ink));
  text-anchor: middle;
}
.call {
  --face: var(--card);
}
.error {
  --face: var(--danger);
  --text: var(--on-danger);
}
.dirty {
  --face: var(--active);
  --text: var(--on-active);
}
.clean {
  --face: var(--calm);
  --text: var(--on-calm);
}
.current rect {
  stroke: var(--accent);
  stroke-width: 3;
}
@container (width < 480px) {
  .cell {
    font-size: 12px;
  }
}
</style>
