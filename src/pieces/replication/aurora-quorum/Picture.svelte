<script lang="ts">
import Switch from '#drawing/controls/Switch.svelte';
import DataCell from '#drawing/DataCell.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Machine from '#drawing/Machine.svelte';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import {
  describeNeed,
  getNodeName,
  getReadQuorum,
  getWriteQuorum,
  listLiveNodes,
  type QuorumConfig,
  type quorumEngine,
  ZONES,
} from './engine.ts';

/** The database, its storage nodes by zone, and whether each quorum is still available. */
const stage = getStage<typeof quorumEngine>();
const { frame, controller } = $derived(stage);
const { config, versions, failedZones, committed, quorum, result } = $derived(frame.state);
const live = $derived(listLiveNodes(frame.state).length);
const pitch = $derived(1 / config.copies);

const ACTIONS = [
  [{ type: 'write' }, 'Write'],
  [{ type: 'read' }, 'Read'],
  [{ type: 'repair' }, 'Repair'],
  ...ZONES.map((name, zone) => [{ type: 'fail-zone', zone }, `Fail zone\u00a0${name}`] as const),
  ...ZONES.map((name, zone) => [{ type: 'fail-node', zone }, `Fail node in\u00a0${name}`] as const),
] as const;
const COPIES = [
  [3, '3'],
  [6, '6'],
] as const;
const readSizes = $derived(
  [true, false].map(
    (isReadShort) => [isReadShort, String(getReadQuorum({ ...config, isReadShort }))] as const,
  ),
);
const quorums = $derived([
  { name: 'Write', size: getWriteQuorum(config) },
  { name: 'Read', size: getReadQuorum(config) },
]);

const request = $derived(frame.action?.type.startsWith('fail') ? undefined : frame.action?.type);
const answer = $derived(
  result === null ? 'no quorum' : `v${result}${result < committed ? ', stale' : ''}`,
);

function getTone(node: number) {
  if (versions[node] === null) return 'lost';
  return versions[node] === committed ? 'data' : 'plain';
}

const configure = (change: Partial<QuorumConfig>) =>
  controller?.configure?.({ ...config, ...change });

describePicture(() => ({
  'Storage nodes': versions.map(
    (version, node) =>
      `${getNodeName(config, node)}: ${version === null ? 'failed' : `version ${version}`}${quorum.includes(node) ? ', replied' : ''}`,
  ),
}));
</script>

<Stage height={280} panelWidth={350} isPanelBrief>
  {#snippet picture()}
    {#each ZONES as name, zone (name)}
      {const isDown = $derived(failedZones.includes(zone))}
      <rect
        class={['well', { down: isDown }]}
        x={toPercent(zone / 3 + 0.005)}
        y="90"
        width={toPercent(1 / 3 - 0.01)}
        height="134"
        rx="6"
      />
      <text
        class={['label', { wrong: isDown }]}
        x={toPercent((zone + 0.5) / 3)}
        y="216"
        text-anchor="middle"
      >
        Zone {name}{isDown ? ': down' : ''}
      </text>
    {/each}
    {#each versions as version, node (node)}
      {const centre = $derived(toPercent((node + 0.5) * pitch))}
      {#if version !== null}
        <line class={{ used: quorum.includes(node) }} x1="50%" y1="60" x2={centre} y2="104" />
      {/if}
      <SharedElement name="node {node}" x={centre} y={120}>
        <Machine width={36} isHeadOnly isSilent={version === null} />
      </SharedElement>
      <DataCell
        name="copy {node}"
        left={node * pitch + 0.016}
        width={pitch - 0.032}
        y={150}
        height={46}
        tone={getTone(node)}
        heading={getNodeName(config, node)}
        text={version === null ? 'failed' : `v${version}`}
      />
    {/each}
    <text class="lane" x="50%" y="14" text-anchor="middle">Database</text>
    <SharedElement name="database" x="50%" y={42}><Machine width={38} isHeadOnly /></SharedElement>
    <DataCell
      title
      name="committed"
      left={0.005}
      width={0.34}
      y={10}
      height={46}
      tone="data"
      heading="latest commit"
      text="v{committed}"
    />
    <DataCell
      title
      name="result"
      left={0.655}
      width={0.34}
      y={10}
      height={46}
      tone={!request ? 'empty' : result === committed ? 'done' : 'lost'}
      heading="result of {request ?? 'request'}"
      text={request ? answer : 'none'}
    />
    <g class="quorums">
      {#each quorums as { name, size }, i (name)}
        <DataCell
          title
          {name}
          left={0.005 + i * 0.5}
          width={0.49}
          y={232}
          height={46}
          tone={live >= size ? 'done' : 'lost'}
          heading="{name} quorum: {live >= size ? 'available' : 'lost'}"
          text={describeNeed(`${name}s`, size, frame.state)}
        />
      {/each}
    </g>
  {/snippet}
  {#snippet panel()}
    <Moves actions={ACTIONS} />
    <div class="by-hand">
      <Switch
        label="Copies"
        options={COPIES}
        value={config.copies}
        onchange={(copies) => configure({ copies })}
      />
      <Switch
        label="Read quorum"
        options={readSizes}
        value={config.isReadShort}
        onchange={(isReadShort) => configure({ isReadShort })}
      />
    </div>
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['calm', 'latest version'],
        ['card', 'older version'],
        ['fresh', 'succeeds'],
        ['danger', 'fails'],
      ]}
    >
      <LegendItem meaning="node replied in this step">
        <line class="used" x1="-9" x2="9" />
      </LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
div {
  display: flex;
  flex-wrap: wrap;
  gap: 4px 6px;
  margin-top: 8px;
}
line {
  stroke: var(--rule);
}
.used {
  stroke: var(--active-line);
  stroke-width: 3;
}
.down {
  stroke: var(--danger);
  stroke-width: 2;
  stroke-dasharray: 6 4;
}
@container (max-width: 349px) {
  .quorums {
    --stage-label: 12px;
    --stage-small: 12px;
  }
}
</style>
