<script lang="ts">
import type { Snippet } from 'svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Packet from '#drawing/Packet.svelte';
import type { StageParts } from '#drawing/panel-outlet.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import type { TraversalAction } from '../../engine/traversal/engine.ts';
import HeaderCard from './HeaderCard.svelte';
import HeaderStrip from './HeaderStrip.svelte';
import type { Layout } from './layout.ts';
import Nodes from './Nodes.svelte';
import PacketButtons from './PacketButtons.svelte';
import type { Scene } from './scene.ts';

/** Hosts, NATs and servers with the packets between them, and the stage's other parts. */
interface Props extends StageParts {
  layout: Layout;
  scene: Scene;
  /** Takes an action on a packet; absent if the figure cannot be operated. */
  onact?: ((action: TraversalAction) => void) | undefined;
  /** Further contents of the picture, and further buttons over it. */
  annotations?: Snippet;
  buttons?: Snippet | undefined;
  /** ID of the device that is being edited. */
  selectedDevice?: string | null;
}
const {
  layout,
  scene,
  onact,
  annotations,
  buttons,
  selectedDevice = null,
  ...parts
}: Props = $props();

const toY = (y: number): string => toPercent(y / layout.height);
const focus = $derived(scene.packets.find(({ isFocus }) => isFocus));
const isFocusCentred = $derived(focus?.beside === 'nothing');

describePicture(() => ({
  [`Packet: ${scene.header.title}`]:
    scene.header.fields.length > 0 &&
    scene.header.fields
      .map(
        ({ name, value, before }) =>
          `${name ? `${name} ` : ''}${value}${before ? `, was ${before}` : ''}`,
      )
      .join('; '),
  Dropped: scene.drop?.summary,
  Devices: [
    ['Device', 'Address', 'Mapped ports'],
    ...[
      ...layout.hosts,
      ...layout.walls,
      ...(layout.shared ? [layout.shared] : []),
      ...layout.servers,
    ].map(({ id, name, address }) => [
      name,
      address || 'none',
      scene.ports.flatMap(({ device, port }) => (device === id ? port : [])).join(', ') || 'none',
    ]),
  ],
  'Packets in flight': scene.packets.flatMap(({ key, name }) => (key === null ? [] : name)),
}));
</script>

<div
  class="network"
  class:crowded={layout.isCrowded}
  class:dense={layout.isDense}
  class:low-labels={layout.walls.some(({ hasLowLabel }) => hasLowLabel)}
  style:--narrow-picture="{layout.narrowHeight}px"
>
  <Stage height={layout.height} {picture} overlay={onact && overlay} {...parts} />
  <HeaderStrip header={scene.header} />
</div>

{#snippet picture()}
  {#each layout.zones as { from, to, side, name } (from)}
    <rect
      class="well"
      class:outer={!name}
      x={toPercent(from)}
      width={toPercent(to - from)}
      height="100%"
    />
    {#if name}
      <text
        class="small full"
        x={side === 'a' ? '0' : '100%'}
        y="100%"
        dx={side === 'a' ? 6 : -6}
        dy="-5"
        text-anchor={side === 'a' ? 'start' : 'end'}
      >
        {name}
      </text>
    {/if}
  {/each}
  <svg class="paths" viewBox="0 0 100 {layout.height}" preserveAspectRatio="none">
    <path class="trail" d={scene.trail} />
    <path class="lost" d={scene.drop?.path ?? ''} />
    <path class="ahead" d={scene.ahead} />
    <path class="travelled" d={scene.travelled} />
  </svg>
  <Nodes {layout} {selectedDevice} />
  {@render annotations?.()}
  {#each scene.ports as { device, port, x, y, isUsed } (`${device} ${port}`)}
    <svg x={toPercent(x)} y={toY(y)} overflow="visible">
      <g
        class="port"
        class:used={isUsed}
        data-shared-id="port {device} {port}"
        data-motion-phase="2"
      >
        <rect x="-30" y="-12" width="60" height="24" rx="12" />
        <text y="4.5">:{port}</text>
      </g>
    </svg>
  {/each}
  {#if scene.drop}
    {@const { x, y, beside, side, summary, lines } = scene.drop}
    <svg x={toPercent(x)} y={toY(y)} overflow="visible">
      <g class="drop" data-shared-id="cross {lines[0]}" data-motion-phase="2">
        <path class="cross by-{beside}" style:--side={side} d="M-6 -6 6 6M6 -6 -6 6" />
      </g>
    </svg>
    <svg x={toPercent(layout.middle)} y={toY(layout.dropNoteY)} overflow="visible">
      <g class="drop" data-shared-id="drop {lines[0]}" data-motion-phase="2">
        <text class="full halo">{lines[0]}</text>
        <text class="full halo" y="16">{lines[1]}</text>
        <text class="compact halo" y="10">{summary}</text>
      </g>
    </svg>
  {/if}
  {#each scene.packets as { id, x, y, beside, side, label, direction, isFocus, stackIndex } (id)}
    <svg x={toPercent(x)} y={toY(y)} overflow="visible">
      <g data-shared-id="packet {id}">
        <g
          class="token by-{beside}"
          class:high={y < layout.rows.peer}
          style:--side={side}
          style:--stack={stackIndex}
        >
          <Packet text="" width={52} height={24} {direction} state={isFocus ? 'moving' : 'late'} />
          <text class:waiting={!isFocus} x={direction === 'right' ? -3 : 3} y="4.5">{label}</text>
        </g>
      </g>
    </svg>
  {/each}
  <svg x={toPercent(layout.middle)} y={toY(layout.rows.peer)} overflow="visible">
    <HeaderCard header={scene.header} direction={isFocusCentred ? focus!.direction : null} />
  </svg>
{/snippet}

{#snippet overlay()}
  {@render buttons?.()}
  <PacketButtons packets={scene.packets} height={layout.height} onact={onact!} />
{/snippet}

<style>
/*
 * A part with the class `full` needs a wide middle. One with `compact` replaces it. Selectors include
 * the picture's siblings, among which is the exit layer. With `:has` on the stage instead, each
 * change of the DOM would restyle the whole picture.
 */
:global(.stage > :is(.network, .network ~ *)) {
  --full: inline;
  --compact: none;
  --compact-grid: none;
}
:global(.stage > :is(.network, .network ~ *) .full) {
  display: var(--full);
}
:global(.stage > :is(.network, .network ~ *) .compact) {
  display: var(--compact);
}
:global(.stage > :is(.network, .network ~ *) .halo) {
  paint-order: stroke;
  stroke: var(--board);
  stroke-width: 4px;
  stroke-linejoin: round;
}
/* Offsets of a packet, and of its button, from the shape beside it. */
:global(.stage > :is(.network, .network ~ *) :is(.token, .cross)) {
  --gap: 0px;
  --lift: 0px;
  translate: calc(var(--side) * var(--gap)) calc(var(--lift) + var(--stack, 0) * 27px);
}
:global(.stage > :is(.network, .network ~ *) .by-host) {
  --gap: 80px;
}
:global(.stage > :is(.network, .network ~ *) .by-port) {
  --gap: 58px;
}
:global(.stage > :is(.network, .network ~ *) .by-server) {
  --gap: 112px;
}
:global(.stage > :is(.network, .network ~ *) .by-shared) {
  --lift: 26px;
}
.drop .cross.by-port {
  --gap: 42px;
}
.outer {
  opacity: 0.5;
}
.paths path {
  fill: none;
  stroke-linecap: round;
  vector-effect: non-scaling-stroke;
}
.trail {
  stroke: var(--edge);
  stroke-width: 1.6;
  stroke-dasharray: 1 5;
}
.travelled,
.ahead {
  stroke: var(--active-line);
  stroke-width: 3;
}
.ahead {
  stroke-dasharray: 1 7;
}
.lost {
  stroke: var(--danger);
  stroke-width: 1.8;
  stroke-dasharray: 6 5;
}
.cross {
  stroke: var(--danger);
  stroke-width: 3.5;
  stroke-linecap: round;
}
.drop text {
  font-size: 13px;
  fill: var(--danger-ink);
  text-anchor: middle;
}
.port rect {
  fill: var(--card);
  stroke: var(--fresh);
  stroke-width: 2;
}
.port text {
  font: 700 13px var(--mono);
  letter-spacing: -0.04em;
  text-anchor: middle;
}
.used rect {
  fill: var(--active);
  stroke: var(--active-line);
}
.used text,
.token text {
  fill: var(--on-active);
}
.token text {
  font-size: 13px;
  font-weight: 700;
  text-anchor: middle;
}
.token .waiting {
  fill: var(--ink);
}
/* In a wide picture the header card covers a packet in the middle. */
.token.by-nothing text {
  display: var(--compact);
}
.dense.low-labels :global(.sheet) {
  margin-bottom: 34px;
}
:global(.figure):has(.network) {
  --min-slide-width: 720px;
}
@container (max-width: 859px) {
  :global(.stage > :is(.crowded, .crowded ~ *)) {
    --full: none;
    --compact: inline;
    --compact-grid: grid;
  }
  :global(.stage > :is(.network.crowded, .network.crowded ~ *) .by-server) {
    --gap: 52px;
  }
  .low-labels :global(.sheet) {
    margin-bottom: 34px;
  }
}
@container (max-width: 659px) {
  :global(.stage > :is(.network, .network ~ *)) {
    --full: none;
    --compact: inline;
    --compact-grid: grid;
  }
  .network :global(.sheet) {
    height: var(--narrow-picture) !important;
  }
  :global(.stage > :is(.network, .network ~ *) .token:is(.by-host, .by-port)) {
    --gap: 34px;
    --lift: -21px;
    scale: 0.55;
  }
  :global(.stage > :is(.network, .network ~ *) .token.by-host) {
    --gap: 46px;
  }
  :global(.stage > :is(.network, .network ~ *) .token.by-port.high) {
    --lift: 21px;
  }
  :global(.stage > :is(.network, .network ~ *) .by-server) {
    --gap: 40px;
    scale: 0.55;
  }
  .drop .cross.by-port {
    --gap: 37px;
  }
  .token:is(.by-host, .by-port, .by-server) text,
  .dense .port text {
    display: none;
  }
  .port rect {
    scale: 0.88;
  }
  .dense .port rect {
    scale: 0.45 0.88;
  }
  .port text,
  .drop text {
    font-size: 12px;
  }
}
</style>
