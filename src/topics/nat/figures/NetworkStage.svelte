<script lang="ts">
import type { Snippet } from 'svelte';
import { toPercent } from '#drawing/percent.ts';
import { getStage } from '#player/stage-context.ts';
import { needsRemedy } from '../engine/connect.ts';
import { PEER_IDS } from '../engine/pair.ts';
import { getEndReason } from '../engine/traversal/action-rules.ts';
import type { traversalEngine } from '../engine/traversal/engine.ts';
import type { TraversalConfig } from '../engine/traversal/types.ts';
import { createLayout, findParties, type Layout } from './network/layout.ts';
import MappingTables from './network/MappingTables.svelte';
import NatTypes from './network/NatTypes.svelte';
import NetworkLegend from './network/NetworkLegend.svelte';
import NetworkPicture from './network/NetworkPicture.svelte';
import { RemedySearch } from './network/remedy-search.svelte.ts';
import { createScene } from './network/scene.ts';
import { getStunResult } from './network/stun-result.ts';
import { countTableRows, createTables, hasPortMismatch } from './network/tables.ts';

/** The simulator's picture and tables, with only the parties that take part in the run. */
interface Props {
  /** Snippets of an external device editor: controls over the picture, and content of the panel. */
  editorOverlay?: Snippet<[Layout]>;
  editorPanel?: Snippet;
  /** ID of the device being edited. */
  selectedDevice?: string | null;
}
const stage = getStage<typeof traversalEngine>();
const { frame, frames, controller } = $derived(stage);
const { editorOverlay, editorPanel, selectedDevice = null }: Props = $props();

// Values of the whole run, which a step does not recompute.
const run = $derived(frames);
const parties = $derived(findParties(run));
const layout = $derived(createLayout(run[0]!.state, parties));
const rowCount = $derived(parties.hasPeer ? countTableRows(run) : 1);
const hasDrops = $derived(run.some(({ events }) => events.some(({ kind }) => kind === 'drop')));
const hasMismatches = $derived(hasPortMismatch(run));

const current = $derived(frame.state);
const scene = $derived(createScene(run, frame.index, layout));
const tables = $derived(createTables(run, frame.index, layout, rowCount));
const sides = $derived(parties.hasPeer ? PEER_IDS : (['a'] as const));

const remedies = new RemedySearch();
const report = $derived(remedies.getReport(current.config));
const isStuck = $derived(
  frame.index === run.length - 1 &&
    !current.config.manual &&
    getEndReason(current) !== null &&
    needsRemedy(current.net),
);

/** The report is in the panel, which can be a screen below the button that requested it. */
const scrollIntoView = (element: Element) => element.scrollIntoView({ block: 'nearest' });

function configure(config: TraversalConfig): void {
  controller?.configure?.(config, { pace: 'through' });
}
</script>

<NetworkPicture
  {layout}
  {scene}
  {selectedDevice}
  {annotations}
  {panel}
  {legend}
  panelPlace="below"
  isPanelBrief={!editorPanel && !layout.isCrowded}
  onact={controller?.act}
  buttons={editorOverlay && buttons}
  settings={controller && !editorPanel ? settings : undefined}
  action={controller && isStuck && !report ? action : undefined}
/>

{#snippet annotations()}
  <g class="results">
    {#if !layout.isDense && !current.net.topology.hosts.c}
      {#each sides as side (side)}
        {@const result = getStunResult(current.net, side)}
        <svg
          x={side === 'a' ? '0' : '100%'}
          y={toPercent(layout.rows.peer / layout.height)}
          overflow="visible"
          text-anchor={side === 'a' ? 'start' : 'end'}
        >
          <text class="small" x={side === 'a' ? 6 : -6} y="-66">STUN result</text>
          <text class="result" class:known={result} x={side === 'a' ? 6 : -6} y="-50">
            {result ?? 'none yet'}
          </text>
        </svg>
      {/each}
    {/if}
    {#if parties.hasPeer}
      <text class="small" x="100%" dx="-6" y="14" text-anchor="end">
        Clock: {(current.net.now / 1000).toFixed(2)} s
      </text>
    {/if}
  </g>
{/snippet}

{#snippet buttons()}{@render editorOverlay?.(layout)}{/snippet}

{#snippet panel()}
  {@render editorPanel?.()}
  {#if controller}
    {#if report}
      {#await import('./network/Fixes.svelte') then { default: Fixes }}
        <div data-fixes {@attach scrollIntoView}>
          <Fixes
            advice={report}
            selected={current.config === remedies.active?.config ? remedies.active.result : null}
            last={remedies.active?.result ?? report.works[0]}
            onselect={(result) => remedies.play(controller, result)}
          />
        </div>
      {/await}
    {:else if remedies.status === 'failed'}
      <p role="alert">The fixes could not be simulated. Reload the page and try again.</p>
    {:else if remedies.status === 'running'}
      <p role="status">Simulating the connection with each fix…</p>
    {/if}
  {/if}
  <div class="inset">
    <MappingTables
      {tables}
      {rowCount}
      onexpire={controller && ((device, row) => controller.act({ type: 'expire', device, row }))}
    />
    {#if tables.length === 0}<p>Neither host is behind a NAT or a firewall.</p>{/if}
  </div>
{/snippet}

{#snippet legend()}<NetworkLegend {hasDrops} {hasMismatches} />{/snippet}

{#snippet settings()}<NatTypes config={current.config} {sides} onchange={configure} />{/snippet}

{#snippet action()}
  <button type="button" class="button main" onclick={() => remedies.start(current)}>
    Find a fix
  </button>
{/snippet}

<style>
.inset {
  margin: -4px -8px;
}
.result {
  font-size: 13px;
  fill: var(--soft);
}
.known {
  font: 700 13px var(--mono);
  letter-spacing: -0.04em;
  fill: var(--ink);
}
@container (max-width: 899px) {
  .results {
    display: none;
  }
}
</style>
