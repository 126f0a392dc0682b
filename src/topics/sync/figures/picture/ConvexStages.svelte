<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import type { Box } from '#drawing/sketch/boxes.ts';
import { CLIENT_IDS, type SyncEvent, type SyncState } from '../../engine/types.ts';
import { NAMES } from '../../engine/wording.ts';
import { listJobs, listOverlaps, STAGE_NAMES } from './convex-stages.ts';
import { getCentre, getSeatBox, type Layout, percent, toAttributes } from './layout.ts';

/** The read set of each subscribed query, and the functions in the sync workers and the runner. */
interface Props {
  sync: SyncState;
  event: SyncEvent | undefined;
  layout: Layout;
  stages: readonly [Box, Box];
  /** Distance between two read sets. */
  pitch: number;
}
const { sync, event, layout, stages, pitch }: Props = $props();

const { seats } = $derived(layout.server);
const jobs = $derived(listJobs(sync, event));

const getSlot = ({ x, y, width }: Box, client: number): Box => ({
  x: x + width * (0.025 + 0.485 * client),
  y: y + 17,
  width: width * 0.465,
  height: 32,
});

describePicture(() => ({
  'Queries whose read set is all seats': NAMES.filter((_, id) => sync.clients[id]!.isWatching),
  Functions: jobs.map(
    ({ client, kind, stage }) => `${STAGE_NAMES[stage]}: ${NAMES[client]}’s ${kind}`,
  ),
}));
</script>

{#each CLIENT_IDS as id (id)}
  {#if sync.clients[id].isWatching}
    {const row = $derived({
      ...seats,
      y: seats.y + seats.height + 3 + pitch * id,
      height: pitch - 1,
    })}
    <g data-shared-id="{layout.name} read set {id}" data-from="{layout.name} stage 1">
      <rect class="read-set" {...toAttributes(getSeatBox(row, 0, 3))} rx="3" />
      {#each listOverlaps(sync, event, id) as seat (seat)}
        <rect class="overlap" {...toAttributes(getSeatBox(row, seat))} rx="3" />
      {/each}
      <text class="detail centred" x={getCentre(row)} y={row.y + pitch / 2 + 4}>
        {NAMES[id]}’s query
      </text>
    </g>
  {/if}
{/each}
{#each stages as box, i (i)}
  <rect class="box" {...toAttributes(box)} rx="4" data-shared-id="{layout.name} stage {i}" />
  <text class="title" x={percent(box.x)} dx="5" y={box.y + 13}>{STAGE_NAMES[i]}</text>
{/each}
{#each jobs as { client, kind, stage } (`${client} ${kind}`)}
  {const slot = $derived(getSlot(stages[stage], client))}
  <g
    class="job"
    data-shared-id="{layout.name} {client} {kind}"
    data-from={kind === 'query' ? `${layout.name} read set ${client}` : undefined}
    data-to="{layout.name} {kind === 'query' ? `read set ${client}` : 'log'}"
  >
    <rect {...toAttributes(slot)} rx="3" />
    <text class="detail centred" x={getCentre(slot)} y={slot.y + 13}>{NAMES[client]}’s</text>
    <text class="title centred" x={getCentre(slot)} y={slot.y + 27}>{kind}</text>
  </g>
{/each}

<style>
.read-set {
  fill: var(--accent-wash);
  stroke: var(--accent);
  stroke-width: 1.5;
}
.overlap {
  fill: var(--active-wash);
  stroke: var(--active-line);
  stroke-width: 2.5;
}
.box {
  fill: var(--card);
  stroke: var(--edge);
}
.job rect {
  fill: var(--active);
  stroke: var(--active-line);
}
.job text {
  fill: var(--on-active);
}
</style>
