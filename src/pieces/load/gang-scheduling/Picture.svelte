<script lang="ts">
import { formatCount } from '#core/format.ts';
import StateTable from '#drawing/controls/StateTable.svelte';
import DataCell from '#drawing/DataCell.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import Machine from '#drawing/Machine.svelte';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import {
  type clusterEngine,
  countFree,
  countGpus,
  describeCandidate,
  isDeadlocked,
  isRunning,
  listBound,
} from './engine.ts';
import { GPUS_PER_NODE, listBestNodes, NODES } from './model.ts';

/** Pending pods of each job at the top, and the GPUs of the nodes below. */
const stage = getStage<typeof clusterEngine>();
const { frame } = $derived(stage);
const cluster = $derived(frame.state);
const { config, jobs, bindings, finished, rejected, attempt } = $derived(cluster);

const [PITCH, GAP, NODE_LEFT, NODE_HEIGHT] = [1 / 6, 0.01, 0.125, 62];
const getNodeTop = (node: number) => 194 + 72 * node;
const jobPitch = $derived(168 / jobs.length);

const pods = $derived(
  jobs.flatMap(({ name, pods: count, gpus }, job) =>
    Array.from({ length: finished.includes(job) ? 0 : count }, (_, pod) => {
      const binding = listBound(cluster, job)[pod];
      const text = `${name}${pod + 1}`;
      const cell = { name: text, text, width: gpus * PITCH - GAP };
      if (!binding) {
        const tone = rejected.includes(job) ? ('lost' as const) : ('plain' as const);
        return { ...cell, tone, left: pod * PITCH, y: 20 + job * jobPitch, height: jobPitch - 30 };
      }
      const isNew = attempt?.job === job && attempt.pod === pod;
      const tone: 'done' | 'active' | 'data' = isRunning(cluster, job)
        ? 'done'
        : isNew
          ? 'active'
          : 'data';
      return {
        ...cell,
        tone,
        heading: tone === 'done' ? 'works' : 'idle',
        left: NODE_LEFT + binding.slot * PITCH,
        y: getNodeTop(binding.node),
        height: NODE_HEIGHT,
      };
    }),
  ),
);

function describeJob(job: number): string {
  if (finished.includes(job)) return 'finished';
  if (isRunning(cluster, job)) return 'running';
  return `${listBound(cluster, job).length} of ${jobs[job]!.pods} bound`;
}

/** The scores of such an attempt assume bindings that were never made, so they are not shown. */
const isGangRejected = $derived(
  config.isGang && config.workload === 'training' && rejected.includes(attempt?.job ?? -1),
);
const scored = $derived(isGangRejected ? null : attempt);

const failure = $derived.by(() => {
  if (isDeadlocked(cluster)) return 'Deadlock: each job holds GPUs the other needs';
  const free = countFree(cluster);
  if (isGangRejected)
    return `The job needs ${jobs[attempt!.job]!.pods} GPUs, but only ${free} are free`;
  const isFragmented = rejected.some((job) => jobs[job]!.gpus > 1 && jobs[job]!.gpus <= free);
  return isFragmented ? `Fragmented: ${free} GPUs are free, but no whole node` : '';
});
const working = $derived(
  countGpus(
    cluster,
    bindings.filter(({ job }) => isRunning(cluster, job)),
  ),
);
const allocated = $derived(countGpus(cluster, bindings));

describePicture(() => ({
  Problem: failure,
  Jobs: jobs.map(
    ({ name, pods, gpus }, job) =>
      `job ${name}, ${formatCount(pods, 'pod')} of ${formatCount(gpus, 'GPU')}: ${describeJob(job)}`,
  ),
  Nodes: Array.from({ length: NODES }, (_, node) => {
    const owners = bindings.filter((each) => each.node === node).map(({ job }) => jobs[job]!.name);
    const share = scored?.scores[node];
    const score = share === undefined ? '' : share === null ? ', no room' : `, score ${share}%`;
    return `node ${node + 1}: ${owners.length > 0 ? `pods of ${owners.join(', ')}` : 'no pods'}${score}`;
  }),
}));
</script>

<Stage height={366}>
  {#snippet picture()}
    {#each jobs as { name, pods: count, gpus }, job (name)}
      {const top = $derived(job * jobPitch)}
      <text class="heading" y={top + 13}>
        Job {name}: {formatCount(count, 'pod')} with {formatCount(gpus, 'GPU')}{count > 1
          ? ' each'
          : ''}
      </text>
      <text class="heading" x="100%" y={top + 13} text-anchor="end">{describeJob(job)}</text>
      {#each { length: count }, pod (pod)}
        <rect
          class="vacated"
          x={toPercent(pod * PITCH)}
          y={top + 20}
          width={toPercent(gpus * PITCH - GAP)}
          height={jobPitch - 30}
          rx="4"
        />
        {#if finished.includes(job) || pod < listBound(cluster, job).length}
          <text
            class="small"
            x={toPercent(pod * PITCH + (gpus * PITCH - GAP) / 2)}
            y={top + 9 + jobPitch / 2}
            text-anchor="middle"
          >
            {finished.includes(job) ? 'done' : 'bound'}
          </text>
        {/if}
      {/each}
    {/each}
    <text class="heading" y="184">Nodes and their GPUs</text>
    <text class="heading" x="100%" y="184" text-anchor="end">
      {scored ? `How they scored for ${jobs[scored.job]!.name}${scored.pod + 1}` : 'Score'}
    </text>
    {#each { length: NODES }, node (node)}
      {const middle = $derived(getNodeTop(node) + NODE_HEIGHT / 2)}
      <svg x="5.5%" y={middle - 1} overflow="visible">
        <Machine width={32}>
          <text class="heading" y="5" text-anchor="middle">{node + 1}</text>
        </Machine>
      </svg>
      {#each { length: GPUS_PER_NODE }, slot (slot)}
        {const left = $derived(NODE_LEFT + slot * PITCH)}
        <rect
          class="well"
          x={toPercent(left)}
          y={getNodeTop(node)}
          width={toPercent(PITCH - GAP)}
          height={NODE_HEIGHT}
          rx="4"
        />
        {#if !bindings.some((each) => each.node === node && slot >= each.slot && slot < each.slot + jobs[each.job]!.gpus)}
          <text
            class="small"
            x={toPercent(left + (PITCH - GAP) / 2)}
            y={middle + 5}
            text-anchor="middle"
          >
            free
          </text>
        {/if}
      {/each}
      {#if scored}
        <text
          class={listBestNodes(scored.scores)[0] === node ? 'strong' : 'label'}
          x="100%"
          y={middle + 5}
          text-anchor="end"
        >
          {scored.scores[node] === null ? 'no room' : `${scored.scores[node]}%`}
        </text>
      {/if}
    {/each}
    {#each pods as pod (pod.name)}<DataCell {...pod} />{/each}
    <text class={['heading', { wrong: failure }]} x="50%" y="354" text-anchor="middle">
      {failure || `${formatCount(allocated, 'GPU')} allocated, ${working} working`}
    </text>
  {/snippet}
  {#snippet panel()}
    <Moves
      columns={jobs.length}
      actions={[
        ...jobs.map(
          (_, job) =>
            [{ type: 'schedule', job }, `Schedule ${describeCandidate(cluster, job)}`] as const,
        ),
        ...jobs.map(({ name }, job) => [{ type: 'finish', job }, `Finish job ${name}`] as const),
      ]}
    />
    <StateTable
      rows={[
        ['Allocated GPUs', String(allocated)],
        ['Working GPUs', String(working)],
      ]}
    />
    <p>
      Score ({config.strategy}): the share of a node’s GPUs that would be
      {config.strategy === 'MostAllocated' ? 'allocated' : 'free'} with the pod on it.
    </p>
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['card', 'Pending'],
        ['danger', 'no room'],
        ['active', 'just bound'],
        ['calm', 'bound but idle'],
        ['fresh', 'working'],
      ]}
    />
  {/snippet}
</Stage>

<style>
.vacated {
  fill: none;
  stroke: var(--edge);
  stroke-dasharray: 3 3;
}
</style>
