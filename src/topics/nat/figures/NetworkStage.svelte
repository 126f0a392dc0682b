<script lang="ts">
import { type Snippet, tick } from 'svelte';
import Door from '#drawing/Door.svelte';
import Machine from '#drawing/Machine.svelte';
import Packet from '#drawing/Packet.svelte';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import Slider from '#drawing/Slider.svelte';
import Stage from '#drawing/Stage.svelte';
import { interpolate } from '#player/motion/interpolation.svelte.ts';
import type { StageProps } from '#player/stage.ts';
import { getOutcome, needsRemedy } from '../engine/connect.ts';
import { describeLead, getEndReason, getLeadMs } from '../engine/traversal/action-rules.ts';
import { describeOverrides, listEditableAxes, withAxis } from '../engine/traversal/axes.ts';
import type { TraversalAction, traversalEngine } from '../engine/traversal/engine.ts';
import { getPacketKey } from '../engine/traversal/packets.ts';
import { listTableRows } from '../engine/traversal/rows.ts';
import { CONFIG_CHANGES } from '../engine/traversal/settings.ts';
import type { TraversalConfig } from '../engine/traversal/types.ts';
import { SIDES } from './network/lanes.ts';
import RouterTable from './network/RouterTable.svelte';
import RulesPanel from './network/RulesPanel.svelte';
import { RemedySearch } from './network/remedy-search.svelte.ts';
import { createScene, HEIGHT, type Scene, WIRE_Y } from './network/scene.ts';
import { countMaxRows, createNetworkView } from './network/view.ts';

/** Two peers, their routers drawn as walls, and the packets in flight. */
interface Props extends StageProps<typeof traversalEngine> {
  /** Snippets of an external device editor: controls over the picture, and content of the panel. */
  editorOverlay?: Snippet<[Scene]>;
  editorPanel?: Snippet;
  /** ID of the device being edited. */
  selectedDevice?: string | null;
}
const {
  frame,
  frames,
  scenario,
  controller,
  editorOverlay,
  editorPanel,
  selectedDevice = null,
}: Props = $props();
const current = $derived(frames[frame.index]!.state);
const view = $derived(createNetworkView(frames, frame.index));
const scene = $derived(createScene(view));
const capacities = $derived(
  new Map(Object.keys(frames[0]!.state.net.tables).map((id) => [id, countMaxRows(frames, id)])),
);
const getWallX = (id: string): number => scene.walls.find((wall) => wall.id === id)?.x ?? 0.5;
/** Devices in the order of the picture, from left to right. */
const devices = $derived(view.devices.toSorted((a, b) => getWallX(a.id) - getWallX(b.id)));
const now = interpolate(() => view.now);
/** Half a machine, in CSS pixels. */
const EDGE = 28;

const remedies = new RemedySearch();
const ended = $derived(frame.index === frames.length - 1 && getEndReason(current) !== null);
const isStuck = $derived(ended && needsRemedy(current.net));
const isTrying = $derived(current.config === remedies.active?.config);
const report = $derived(remedies.getReport(current.config));

/** The report is in the panel, which can be a screen below the button that requested it. */
const scrollIntoView = (element: Element) => element.scrollIntoView({ block: 'nearest' });

/** Total length of device names that fits a phone, without and with a figure margin. */
const MAX_NAME_CHARS = { phone: 28, inset: 20 } as const;
const letters = $derived(
  scene.walls.length < 4 ? scene.walls.map(({ name }) => name).join('').length : Infinity,
);

/** Lead of A's first probe over B's, in milliseconds. */
const lead = $derived(getLeadMs(current.config));
const LEADS = [-60_000, -200, -100, -50, 0, 50, 100, 200, 60_000];
const nearest = $derived(
  LEADS.reduce(
    (best, ms, i) => (Math.abs(ms - lead) < Math.abs(LEADS[best]! - lead) ? i : best),
    0,
  ),
);
const settable = $derived(
  editorPanel ? [] : SIDES.filter((side) => listEditableAxes(current.config, side).length > 0),
);

/** The packet whose menu is open, and the frame it was opened in. */
let picked = $state.raw<{ readonly packet: number; readonly index: number } | null>(null);
const chosen = $derived(
  picked?.index === frame.index ? scene.packets.find(({ id }) => id === picked?.packet) : undefined,
);
let layer = $state<HTMLElement>();

/** Closes the menu; after Escape, focus returns to the packet. */
async function closePacketMenu(byKey: boolean) {
  const packet = picked?.packet;
  picked = null;
  if (!byKey) return;
  await tick();
  layer?.querySelector<HTMLElement>(`[data-name="packet-${packet}"]`)?.focus();
}

function act(action: TraversalAction) {
  picked = null;
  controller?.act(action);
  layer?.closest<HTMLElement>('section[tabindex]')?.focus({ preventScroll: true });
}

function expire(device: string, id: number) {
  const row = listTableRows(current.net.tables[device]!).find((each) => each.id === id);
  if (row) controller?.act({ type: 'expire', device, row: row.key });
}
function restartWith(config: TraversalConfig) {
  controller?.configure?.(config);
  controller?.playToEnd('through');
}
</script>

<Stage
  height={HEIGHT}
  overlay={controller && presses}
  panelPlace="below"
  settings={controller && settings}
>
  {#snippet picture()}
    {#each scene.wires as [x1, y1, x2, y2] (`${x1} ${y1} ${x2} ${y2}`)}
      <line class="wire" x1={toPercent(x1)} {y1} x2={toPercent(x2)} {y2} />
    {/each}
    {#if ended && getOutcome(current.net, null).path === 'relayed' && !view.lanes.shared}
      {#each ['5%', '95%'] as x (x)}<line
          class="relayed"
          x1={x}
          y1={WIRE_Y - 30}
          x2="50%"
          y2="17"
        />{/each}
    {/if}
    {#each SIDES as side (side)}
      <svg x={side === 'a' ? '0' : '100%'} y={WIRE_Y} overflow="visible">
        <g transform="translate({side === 'a' ? EDGE : -EDGE})">
          <Machine width={2 * EDGE} gaze={[side === 'a' ? 0.9 : -0.9, 0]}>
            <text class="peer" y="8" text-anchor="middle">{side.toUpperCase()}</text>
          </Machine>
        </g>
      </svg>
    {/each}
    {#if scene.sharedRouterName}
      <rect class="wall" x="41%" width="18%" y="56" height="12" />
      <text class="small" x="60%" y="67">{scene.sharedRouterName}</text>
    {/if}
    {#if !view.lanes.shared}<text
        class="small internet"
        x="50%"
        y={HEIGHT - 19}
        text-anchor="middle"
      >
        internet
      </text>{/if}
    {#if scene.showsServer}
      <!-- Beside a router in the middle. -->
      {@const [name, kind = ''] = view.server.name.split(/(?= )/)}
      <SharedElement
        name="server"
        x={view.lanes.shared && !scene.sharedRouterName ? '58%' : '50%'}
        y={17}
      >
        <Machine isHeadOnly width={30} gaze={[0, 1]} />
        <text class="small" y="32" text-anchor="middle">
          {name}<tspan class="kind">{kind}</tspan>
        </text>
      </SharedElement>
    {/if}
    {#each scene.walls as { id, name, x, bars, doors, opensTo }, i (id)}
      <svg x={toPercent(x)} overflow="visible">
        {#if id === selectedDevice}<rect
            class="setting {opensTo}"
            class:wide={scene.walls.length < 3}
            y="2"
            rx="5"
          />{/if}
        <text
          class="name"
          class:middle={scene.walls.length === 3 && i === 1}
          class:chosen={id === selectedDevice}
          class:fits={letters <= MAX_NAME_CHARS.phone}
          class:tight={letters > MAX_NAME_CHARS.inset}
          y={HEIGHT - (scene.walls.length > 3 && i % 2 ? 3 : 19)}
          text-anchor="middle"
        >
          {name}
        </text>
        {#each bars as [from, to], i (i)}
          <rect
            class="wall"
            data-shared-id="wall {id} {i}"
            data-motion-phase="2"
            x="-6"
            width="12"
            y={from}
            height={to - from}
          />
        {/each}
        {#each doors as { id: door, y, open, port, note } (door)}
          <g transform="translate(0 {y - 22})">
            <Door name="door {door}" {open} {opensTo} height={44} />
          </g>
          {@const end = opensTo === 'right'}
          <g
            class="door-label"
            class:lower={y > WIRE_Y}
            class:open
            class:chosen={id === selectedDevice}
            data-shared-id="note {door}"
            data-motion-phase="2"
            text-anchor={end ? 'end' : 'start'}
          >
            <text x={end ? -12 : 12} y={y - 23}>
              {#if scene.walls.length < 3}<tspan class="annotation">{note}</tspan>{/if}
              <tspan class="port" class:many={scene.walls.length > 2}>{port}</tspan>
            </text>
            {#if !controller && scene.walls.length < 3}<text
                class="annotation stacked"
                x={end ? -12 : 12}
                y={y - (port ? 41 : 23)}
              >
                {note}
              </text>{/if}
          </g>
        {/each}
      </svg>
    {/each}
    {#each scene.packets as { id, x, dx, y, label, direction, lost } (id)}
      <SharedElement name="packet {id}" x={toPercent(x)} {y}>
        <g transform="translate({dx} {lost ? 6 : 0})">
          <Packet
            text={label}
            width={48}
            height={34}
            {direction}
            state={lost ? 'lost' : 'moving'}
          />
        </g>
      </SharedElement>
    {/each}
    <text class="small mono" x="100%" y={HEIGHT - 6} text-anchor="end">{Math.round(now())} ms</text>
  {/snippet}
  {#snippet panel()}
    {@render editorPanel?.()}
    {#if controller}
      {#if report}
        {#await import('./network/Fixes.svelte') then { default: Fixes }}
          <div {@attach scrollIntoView}>
            <Fixes
              advice={report}
              selected={isTrying ? remedies.active!.result : null}
              last={remedies.active?.result ?? report.works[0]}
              onselect={(result) => remedies.play(controller, result)}
            />
          </div>
        {/await}
      {:else if remedies.status === 'failed'}
        <p role="alert">The remedies could not be tried. Please load the page again.</p>
      {:else if remedies.status === 'running'}
        <p role="status">Playing the pair again with each remedy…</p>
      {/if}
    {/if}
    <div class="tables">
      {#each devices as device (device.id)}
        {@const { side } = device}
        <RouterTable
          {device}
          capacity={capacities.get(device.id) ?? 0}
          changed={side !== null && describeOverrides(current.config, side).length > 0}
          onchoose={controller && side && !editorPanel
            ? (kind) => restartWith(CONFIG_CHANGES.kind(current.config, { side, kind }))
            : undefined}
          onexpire={controller && ((row) => expire(device.id, row))}
        />
      {/each}
    </div>
  {/snippet}
</Stage>

{#snippet settings()}
  <div class="lead">
    <Slider
      label="Who sends first"
      min={0}
      max={LEADS.length - 1}
      value={nearest}
      format={(i) => describeLead(i === nearest ? lead : LEADS[i]!)}
      onchange={(i) => {
        const ms = LEADS[i]!;
        if (ms !== lead) restartWith(CONFIG_CHANGES.lead(current.config, { ms }));
      }}
    />
  </div>
  <RulesPanel
    config={current.config}
    sides={settable}
    onset={(setting) => restartWith(withAxis(current.config, setting))}
  />
{/snippet}

{#snippet presses()}
  {@render editorOverlay?.(scene)}
  {#if isStuck && !report}
    <button type="button" class="button main fix" onclick={() => remedies.start(scenario, current)}>
      What would fix it?
    </button>
  {/if}
  <div bind:this={layer}>
    {#each scene.packets.filter(({ isInFlight }) => isInFlight) as { id, name, x, dx, y } (id)}
      <button
        type="button"
        data-name="packet-{id}"
        aria-label="{name}: lose it, hold it back or double it"
        style="left: calc({toPercent(x)} + {dx - 24}px); top: {y - 22}px; width: 48px; height: 44px"
        onclick={() => (picked = { packet: id, index: frame.index })}
      ></button>
    {/each}
  </div>
  {#if chosen}
    {#await import('./network/PacketMenu.svelte') then { default: PacketMenu }}
      <PacketMenu
        packet={getPacketKey(current.net, chosen.id)!}
        name={chosen.name}
        x="calc({toPercent(chosen.x)} + {chosen.dx}px)"
        y={chosen.y}
        onact={act}
        onleave={closePacketMenu}
      />
    {/await}
  {/if}
{/snippet}

<style>
.peer {
  font-size: 24px;
  font-weight: 750;
}
.name {
  font-weight: 650;
}
.setting {
  x: -86px;
  width: 172px;
  height: 246px;
  fill: var(--card);
  stroke: var(--accent);
  stroke-width: 2;
}
.port {
  font: 650 17px var(--mono);
  fill: var(--ink);
}
/* A wire may run behind it. */
.door-label text {
  paint-order: stroke;
  stroke: var(--board);
  stroke-width: 5px;
  stroke-linejoin: round;
}
.door-label.chosen text {
  stroke: var(--card);
}
.annotation {
  font-size: 14px;
  fill: var(--danger-ink);
}
/* A slide is laid out wide enough for the notes between machine and wall. */
:global(.figure):has(.peer) {
  --min-slide-width: 700px;
}
.stacked {
  display: none;
}
/* A slide has no room for a note beside its port, but above it. */
@container (560px <= width < 800px) {
  :global([data-min-font]) .stacked {
    display: inline;
  }
  /* A packet on the wire would cover the note of the door below it. */
  :global([data-min-font]) .lower text {
    translate: 0 12px;
  }
}
.open .annotation {
  fill: var(--fresh-ink);
}
.fix {
  position: absolute;
  top: 0;
  left: 0;
}
.relayed {
  stroke: var(--accent);
  stroke-width: 3;
}
.tables {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(min(100%, 300px), 1fr));
  gap: 8px 28px;
}
.lead :global(label) {
  flex-wrap: wrap;
  row-gap: 0;
}
.lead :global(b) {
  min-width: 13em;
}
/* Around what is written beside its doors, and the doors themselves. */
@container (min-width: 800px) {
  .wide {
    x: -60px;
    width: 274px;
  }
  .wide.right {
    x: -214px;
  }
}
@container (max-width: 799px) {
  .internet,
  .annotation {
    display: none;
  }
}
@container (max-width: 559px) {
  .kind {
    display: none;
  }
  .port {
    font-size: 12px;
  }
  .setting {
    x: -22px;
    width: 44px;
    height: 214px;
  }
  .fix {
    max-width: 104px;
    padding: 2px 6px;
    font-size: 14px;
    line-height: 1.2;
    white-space: normal;
  }
  .name.middle {
    translate: 0 16px;
  }
  .port.many,
  .name:not(.chosen, .fits) {
    display: none;
  }
}
/* Between a machine and its door there is room for six digits, and no more. */
@container (max-width: 370px) {
  .port {
    letter-spacing: -1px;
  }
  .door-label text {
    stroke-width: 2px;
  }
}
/* The tables below repeat the ports. */
@container (max-width: 335px) {
  .name.tight:not(.chosen),
  .port {
    display: none;
  }
}
</style>
