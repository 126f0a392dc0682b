<script lang="ts">
import DataCell from '#drawing/DataCell.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import { getNext, HEAD, LEVELS, type Position, type Tower } from './list.ts';

/** Skip list as towers with one cell and one pointer for each level. */
interface Props {
  towers: readonly Tower[];
  unlinked: Tower | null;
  getX: (key: number) => number;
  /** Key of the latest insert. */
  changed: number | undefined;
  path: readonly Position[] | undefined;
  /** Tower that has just been deleted, which the pointers now pass. */
  removed?: Tower | null;
  levelHeight?: number;
}
const { towers, unlinked, getX, changed, path = [], removed, levelHeight = 23 }: Props = $props();
const id = $props.id();

const [BOTTOM, WIDTH] = [324, 0.03];
/** Distance by which an unlinked tower is drawn above the pointers that pass it. */
const LIFT = 11;
const getY = (level: number, key?: number) =>
  BOTTOM - (level - 1) * levelHeight - (key && key === unlinked?.key ? LIFT : 0);

const all = $derived([
  { key: HEAD.key, height: LEVELS },
  ...towers,
  ...(unlinked ? [unlinked] : []),
]);
const cells = $derived(
  all.flatMap(({ key, height }) =>
    Array.from({ length: height }, (_, i) => ({ key, level: i + 1 })),
  ),
);
const isBypass = (key: number, next: number, level: number) =>
  removed && level <= removed.height && key < removed.key && removed.key < next;
const getTone = (key: number) => (key === changed ? 'active' : key === HEAD.key ? 'plain' : 'data');

describePicture(() => ({
  'Key that is not linked yet': unlinked?.key,
  'Skip list': Array.from({ length: LEVELS }, (_, i) => LEVELS - i).map(
    (level) =>
      `level ${level}: ${towers.flatMap(({ key, height }) => (height >= level ? [key] : [])).join(', ') || 'empty'}`,
  ),
}));
</script>

<marker
  {id}
  markerUnits="userSpaceOnUse"
  markerWidth="6"
  markerHeight="8"
  refX="6"
  refY="4"
  orient="auto"
>
  <path d="M0 0 6 4 0 8z" fill="var(--edge)" />
</marker>
{#each { length: LEVELS }, i (i)}
  <text class="small" y={getY(i + 1) + 4}>
    <tspan class="is-wide-only">level{' '}</tspan>{i + 1}
  </text>
{/each}
{#each all as { key, height } (key)}
  <rect
    class="tower"
    data-shared-id={height > 1 ? `tower ${key}` : undefined}
    x={toPercent(getX(key) - WIDTH / 2)}
    y={getY(height, key)}
    width={toPercent(WIDTH)}
    height={(height - 1) * levelHeight}
  />
{/each}
{#if removed}
  <rect
    class="removed"
    x={toPercent(getX(removed.key) - WIDTH / 2)}
    y={getY(removed.height) - 10}
    width={toPercent(WIDTH)}
    height={(removed.height - 1) * levelHeight + 20}
    rx="3"
  />
  <text
    class="key wrong"
    x={toPercent(getX(removed.key))}
    y={BOTTOM + 26}
    text-anchor="middle"
    text-decoration="line-through"
  >
    {removed.key}
  </text>
{/if}
{#each cells as { key, level } (`${key} ${level}`)}
  <DataCell
    name="tower {key} {level}"
    left={getX(key) - WIDTH / 2}
    width={WIDTH}
    y={getY(level, key) - (key === unlinked?.key ? 8 : 10)}
    height={key === unlinked?.key ? 16 : 20}
    tone={getTone(key)}
  />
{/each}
{#each cells as { key, level } (`${key} ${level}`)}
  {const next = $derived(getNext(towers, { key, level }))}
  {#if next}
    {const isChanged = $derived(
      key === unlinked?.key || next === changed || isBypass(key, next, level),
    )}
    <!-- With an ID, a new pointer fades in only once its tower is in place. -->
    <line
      data-shared-id={isChanged ? `pointer ${key} ${level} ${next}` : undefined}
      class={{ changed: isChanged }}
      x1={toPercent(getX(key))}
      y1={getY(level, key)}
      x2={toPercent(getX(next) - WIDTH / 2)}
      y2={getY(level) - (key === unlinked?.key ? 5 : 0)}
      marker-end="url(#{id})"
    />
  {/if}
{/each}
{#each path.slice(1) as { key, level }, i (key)}
  {const [from, y] = $derived([toPercent(getX(path[i]!.key)), getY(level)])}
  <line class="path" x1={from} x2={from} y1={getY(path[i]!.level)} y2={y} />
  <line class="path" x1={from} x2={toPercent(getX(key))} y1={y} y2={y} />
{/each}
{#each path.slice(-1) as { key, level }, i (i)}
  <circle
    class="path"
    data-shared-id="list reader"
    cx={toPercent(getX(key))}
    cy={getY(level)}
    r="9"
  />
{/each}
{#each all as { key } (key)}
  <text
    class="key"
    data-shared-id="key {key}"
    x={toPercent(getX(key) + (key ? 0 : 0.02))}
    y={BOTTOM + 26}
    text-anchor={key ? 'middle' : 'end'}
  >
    {key || 'head'}
  </text>
{/each}

<style>
.tower {
  fill: var(--card);
  stroke: var(--edge);
}
.removed {
  fill: none;
  stroke: var(--danger);
  stroke-dasharray: 3 3;
}
line {
  stroke: var(--edge);
  stroke-width: 1.3;
}
.changed {
  stroke: var(--active-line);
  stroke-width: 3;
}
.path {
  fill: none;
  stroke: var(--accent);
  stroke-width: 3;
  stroke-linecap: round;
}
.key {
  font-size: var(--stage-small);
  font-weight: 700;
}
@container (max-width: 339px) {
  .key {
    font-size: 12px;
    font-weight: 400;
  }
}
</style>
