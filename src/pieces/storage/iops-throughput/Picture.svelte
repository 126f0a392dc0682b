<script lang="ts">
import { scaleLinear } from 'd3-scale';
import Axis from '#drawing/Axis.svelte';
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Gantt from '#drawing/Gantt.svelte';
import Legend from '#drawing/Legend.svelte';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import { toPercentScale } from '#drawing/scale.ts';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { interpolate } from '#player/motion/interpolation.svelte.ts';
import { getStage } from '#player/stage-context.ts';
import { type diskEngine, formatNumber, formatSize } from './engine.ts';
import { DEVICES } from './model.ts';
import ThinLanes from './ThinLanes.svelte';
import { listGauges, listLanes, listResults, MIN_LANES } from './view.ts';

/** The requests in flight over time, and below them the three limits. */
const stage = getStage<typeof diskEngine>();
const { frame, previous } = $derived(stage);
const { config, depth, size, isSequential } = $derived(frame.state);
const getNow = interpolate(() => frame.state.now);
const getIndex = interpolate(() => frame.index);

const [LANES_TOP, LANES_HEIGHT, GAUGES_TOP] = [24, 136, 218];
const MAX_GANTT_LANES = 8;
const MENUS = {
  device: [
    'Device',
    [
      ['gp3', 'cloud volume (gp3)'],
      ['disk', 'hard disk'],
      ['nvme', 'NVMe SSD'],
    ],
  ],
} as const;
const ACTIONS = [
  [{ type: 'shallower' }, 'Halve queue depth'],
  [{ type: 'deeper' }, 'Double queue depth'],
  [{ type: 'smaller' }, 'Shrink requests'],
  [{ type: 'larger' }, 'Enlarge requests'],
] as const;

const scale = $derived(scaleLinear([0, DEVICES[config.device].window], [0.015, 0.965]));
const [, axisEnd] = $derived(scale.domain() as [number, number]);
const lanes = $derived(listLanes(frame.state));
/** After a change of the workload, the clock runs through the window again. */
const now = $derived(
  frame.state.before === previous.state.before
    ? Math.min(getNow(), axisEnd)
    : axisEnd * Math.max(0, 1 - Math.abs(frame.index - getIndex())),
);
const actions = $derived(
  config.device === 'disk'
    ? [
        ...ACTIONS,
        [{ type: 'switch-pattern' }, `Read ${isSequential ? 'randomly' : 'sequentially'}`] as const,
      ]
    : ACTIONS,
);
const ticks = $derived([0, 1, 2, 3].map((i) => (i * axisEnd) / 3));

describePicture(() => ({
  Requests: `${depth} in flight, of ${formatSize(size)} each${isSequential ? ', sequential' : ''}`,
  Limits: listGauges(frame.state).map(
    ({ name, share }) => `${name}: ${Math.round(100 * share) || 'under 1'}% used`,
  ),
}));
</script>

<Stage height={310} panelWidth={320}>
  {#snippet picture()}
    <text class="lane" y="14">
      {isSequential ? 'Sequential reads' : 'Requests'} of {formatSize(size)}<tspan
        class="small is-wide-only"
        font-weight="400"
      >
        {' '}one at a time in each row
      </tspan>
    </text>
    <text class="lane" x="100%" y="14" text-anchor="end">{listResults(frame.state)[1][1]}</text>
    {#if depth > MAX_GANTT_LANES}
      <ThinLanes {lanes} {scale} y={LANES_TOP} height={LANES_HEIGHT} {now} />
    {:else}
      <Gantt title={null} {lanes} {scale} y={LANES_TOP} height={LANES_HEIGHT} {now} />
    {/if}
    {#each { length: Math.max(0, MIN_LANES - depth) }, i (i)}
      <text
        class="small"
        x="50%"
        y={LANES_TOP + ((depth + i + 0.58) * LANES_HEIGHT) / MIN_LANES}
        text-anchor="middle"
      >
        unused at queue depth {depth}
      </text>
    {/each}
    <Axis
      scale={toPercentScale(scale)}
      y={LANES_TOP + LANES_HEIGHT}
      {ticks}
      format={formatNumber}
      title="Time (ms)"
    />
    {#each listGauges(frame.state) as { name, share }, i (i)}
      {const y = $derived(GAUGES_TOP + 35 * i)}
      <g class={['gauge', { lowest: share === 1 }]}>
        <text y={y + 4}>{name}</text>
        <text data-shared-id="use of limit {i}" x="100%" y={y + 4} text-anchor="end">
          {Math.round(100 * share) || '<1'}%<tspan class="is-wide-only">
            {share === 1 ? ' used: limit reached' : ' used'}
          </tspan>
        </text>
        <rect class="well" y={y + 10} width="100%" height="11" rx="2" />
        <rect
          class="used"
          data-shared-id="gauge {i}"
          y={y + 10}
          width={toPercent(share)}
          height="11"
          rx="2"
        />
      </g>
    {/each}
  {/snippet}
  {#snippet panel()}
    <Moves {actions} columns={2} />
    <ConfigMenus menus={MENUS} />
    <StateTable rows={listResults(frame.state)} previous={listResults(previous.state)} />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['card', 'waiting'],
        ['calm', config.device === 'disk' ? 'seeking' : 'finding the data'],
        ['fresh', 'transferring'],
      ]}
    />
  {/snippet}
</Stage>

<style>
.gauge text {
  font-size: var(--stage-small);
}
.used {
  fill: var(--edge);
}
.lowest {
  font-weight: 700;
}
.lowest .used {
  fill: var(--active);
  stroke: var(--active-line);
}
</style>
