<script lang="ts">
import { formatInteger } from '#core/format.ts';
import CompareBars from '#drawing/CompareBars.svelte';
import Button from '#drawing/controls/Button.svelte';
import ButtonRow from '#drawing/controls/ButtonRow.svelte';
import DataCell from '#drawing/DataCell.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import { getStage } from '#player/stage-context.ts';
import { BATCH, type fleetEngine } from './engine.ts';
import { LONG_RUN, RECENT_REQUESTS, ROUTINGS, SERVER_COUNTS } from './model.ts';
import summaries from './summaries.json' with { type: 'json' };

/** The latest requests at the top, and below them the memory of each server. */
const stage = getStage<typeof fleetEngine>();
const { frame, scenario, controller } = $derived(stage);
const { config, loaded, served, requests, coldStarts, recent, batchColdStarts } = $derived(
  frame.state,
);

const ROUTING_NAMES = {
  random: 'Random server',
  hash: 'Home server',
  overflow: 'Home, unless busy',
};
const MENUS = {
  routing: ['Routing', ROUTINGS.map((routing) => [routing, ROUTING_NAMES[routing]] as const)],
  servers: ['Servers', SERVER_COUNTS.map((count) => [count, String(count)] as const)],
} as const;
const BUTTONS = [
  [{ type: 'request' }, 'Send 1'],
  [{ type: 'repeat' }, 'Same script'],
  [{ type: 'batch' }, `Send ${BATCH}`],
] as const;
const MEMORY = { left: 0.085, right: 0.885, top: 124, height: 236 };

const latest = $derived(batchColdStarts === null ? recent.at(-1) : undefined);
const rowPitch = $derived(MEMORY.height / config.servers);
const cellPitch = $derived((MEMORY.right - MEMORY.left) / config.capacity);
/** Rows of four servers or fewer have room for a note above their cells. */
const hasNotes = $derived(config.servers <= 4);
const noteHeight = $derived(hasNotes ? 20 : 0);
const cellHeight = $derived(rowPitch - noteHeight - (hasNotes ? 6 : 1));
const instances = $derived(loaded.flat());

function getTone(server: number, script: number) {
  if (latest?.server === server && latest.script === script) return latest.isCold ? 'lost' : 'done';
  return instances.indexOf(script) === instances.lastIndexOf(script) ? 'plain' : 'data';
}

describePicture(() => ({
  'Cold starts': `${coldStarts} of ${requests} requests`,
  Servers: [
    ['Server', 'Scripts in memory, most recently used first', 'Share of requests'],
    ...loaded.map((scripts, server) => [
      server + 1,
      scripts.join(', ') || 'none',
      `${Math.round((100 * served[server]!) / (requests || 1))}%`,
    ]),
  ],
  'Latest requests, oldest first': recent.map(
    ({ script, isCold }) => `script ${script}, ${isCold ? 'cold' : 'warm'}`,
  ),
}));
</script>

<Stage height={360}>
  {#snippet picture()}
    <text class="heading" y="13">Scripts called by the latest requests</text>
    <text class="small" x="100%" y="13" text-anchor="end">newest first</text>
    <text class="small" y="80">Cold in total: {coldStarts} of {requests} requests</text>
    {#each { length: RECENT_REQUESTS }, i (i)}
      <rect class="well" x={toPercent(i / 10 + 0.004)} y="21" width="9.2%" height="44" rx="4" />
    {/each}
    {#each recent as { script, isCold }, i (requests - recent.length + i)}
      <DataCell
        name="request {requests - recent.length + i}"
        left={(recent.length - 1 - i) / 10 + 0.004}
        width={0.092}
        y={21}
        height={44}
        tone={isCold ? 'lost' : 'done'}
        heading={isCold ? 'cold' : 'warm'}
        text="#{script}"
      />
    {/each}

    <text class="heading" y="103">Scripts in each server’s memory</text>
    <text class="heading" x="100%" y="103" text-anchor="end">Share of</text>
    <text class="heading" x="100%" y="119" text-anchor="end">requests</text>
    <text class="small" y="119">most recently used first</text>
    {#each loaded as scripts, server (server)}
      {const y = $derived(MEMORY.top + rowPitch * server + noteHeight)}
      {const middle = $derived(y + cellHeight / 2)}
      {const share = $derived(served[server]! / (requests || 1))}
      <svg x="3.5%" y={middle} overflow="visible">
        <rect class="server" x="-12" y="-14" width="24" height="28" rx="3" />
        <path class="face" d="M-6-11h3v4h-3zM3-11h3v4H3zM-9-4H9v1H-9z" />
        <text class="heading face" y="10" text-anchor="middle">{server + 1}</text>
      </svg>
      {#each { length: config.capacity }, i (i)}
        <rect
          class="well"
          x={toPercent(MEMORY.left + i * cellPitch)}
          {y}
          width={toPercent(cellPitch - 0.004)}
          height={cellHeight}
          rx="4"
        />
      {/each}
      <g class="instances">
        {#each scripts as script, i (script)}
          <DataCell
            name="script {script} on {server}"
            left={MEMORY.left + i * cellPitch}
            width={cellPitch - 0.004}
            {y}
            height={cellHeight}
            tone={getTone(server, script)}
            text={script}
          />
        {/each}
      </g>
      <text
        class={['label', { wrong: requests >= BATCH && share > 2 / config.servers }]}
        x="100%"
        y={middle + 5}
        text-anchor="end"
      >
        {Math.round(100 * share)}%
      </text>
      {#if hasNotes && latest?.server === server}
        <g data-shared-id="note {requests}">
          <text class={['heading', { wrong: latest.isCold }]} x={toPercent(MEMORY.left)} y={y - 5}>
            Server {server + 1}: {latest.isCold
              ? 'cold start'
              : 'warm instance reused'}{latest.evicted ? `, script ${latest.evicted} evicted` : ''}
          </text>
        </g>
      {/if}
    {/each}
  {/snippet}
  {#snippet panel()}
    <ButtonRow>
      {#each BUTTONS as [action, label] (label)}
        <Button
          disabled={!controller || scenario.engine.refusalReason(frame.state, action) !== null}
          onclick={() => controller?.act(action)}
        >
          {label}
        </Button>
      {/each}
    </ButtonRow>
    <ConfigMenus menus={MENUS} />
    <CompareBars
      title="Cold starts in a test of {formatInteger(LONG_RUN)} requests"
      bars={ROUTINGS.map((routing) => ({
        name: ROUTING_NAMES[routing],
        value: summaries[config.capacity][config.servers][routing],
        isCurrent: routing === config.routing,
      }))}
      format={formatInteger}
    />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['danger', 'cold start'],
        ['fresh', 'warm request'],
        ['calm', 'script loaded on several servers'],
        ['card', 'script loaded on one server'],
      ]}
    >
      <LegendItem meaning="over twice the average load">
        <text class="wrong" style:fill="var(--danger-ink)" y="5" text-anchor="middle">%</text>
      </LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
.server {
  fill: var(--tile);
}
.face {
  fill: var(--eye);
}
@container (max-width: 559px) {
  .instances {
    --stage-label: var(--stage-small);
  }
}
</style>
