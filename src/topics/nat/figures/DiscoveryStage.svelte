<script lang="ts">
import Door from '#drawing/Door.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Machine from '#drawing/Machine.svelte';
import Packet from '#drawing/Packet.svelte';
import { provideFacts } from '#drawing/panel-outlet.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import { getStage } from '#player/stage-context.ts';
import { discoverClassic } from '../engine/discovery/classic.ts';
import { getDiscoveryClient } from '../engine/discovery/discover.ts';
import { type discoveryEngine, withKind } from '../engine/discovery/engine.ts';
import { explainWrongVerdict, formatVerdict } from '../engine/discovery/findings.ts';
import { inferBehavior } from '../engine/discovery/tests.ts';
import { STUN_ALTERNATE, STUN_PRIMARY } from '../engine/discovery/topology.ts';
import { DEVICE_KINDS, type DeviceKindId } from '../engine/kinds.ts';
import { createPacketView, createTestRows, listExternalPorts } from './discovery-view.ts';

/** NAT behavior discovery: a host, its router, two server addresses, and the table of tests. */
const stage = getStage<typeof discoveryEngine>();
const { frame, controller } = $derived(stage);
const config = $derived(frame.state.config);
const doors = $derived(listExternalPorts(frame));
const packet = $derived(createPacketView(frame));
const client = $derived(getDiscoveryClient(frame.state.net));
const verdict = $derived(
  client.phase === 'done' ? formatVerdict(inferBehavior(client.tests)) : null,
);
const classic = $derived(verdict && discoverClassic(config.kind, frame.state.seed).verdict);
const findings = $derived([
  ['Mapping (RFC 5780)', verdict?.[0]],
  ['Filtering (RFC 5780)', verdict?.[1]],
  ['Type (RFC 3489)', classic],
]);

/** CSS pixels down; across, shares of the width. */
const HEIGHT = 236;
const WIRE_Y = 118;
const SLOTS = [WIRE_Y, 164, 72, 210];
const SERVERS = [62, 174];
const WALL = 0.36;
const DOOR = 34;
const bars = $derived.by(() => {
  const cuts = doors.map((_, i) => SLOTS[i]!).toSorted((a, b) => a - b);
  const ends = [6, ...cuts.flatMap((y) => [y - DOOR / 2, y + DOOR / 2]), HEIGHT - 6];
  return Array.from(
    { length: cuts.length + 1 },
    (_, i) => [ends[2 * i]!, ends[2 * i + 1]!] as const,
  );
});
const door = $derived(packet ? SLOTS[Math.max(0, doors.indexOf(packet.port))]! : WIRE_Y);
const place = $derived.by(() => {
  if (!packet) return { x: '0%', dx: 0, y: WIRE_Y };
  switch (packet.position) {
    case 'host':
      return { x: '0%', dx: 104, y: WIRE_Y };
    case 'device':
      return { x: toPercent(WALL), dx: 46, y: door };
    case 'between':
      return { x: '66%', dx: 0, y: WIRE_Y };
    case 'server':
      return { x: '100%', dx: -104, y: SERVERS[packet.server]! };
  }
});

function choose(kind: DeviceKindId) {
  controller?.configure?.(withKind(config, { kind }), { pace: 'through' });
}

provideFacts(() =>
  createTestRows(frame)
    .filter(({ conclusion }) => conclusion)
    .map(({ request, response }) => ({ name: request, value: response })),
);

const PLACES = {
  host: 'at the host',
  device: 'at the router',
  between: 'on the internet',
  server: 'at the server',
};
describePicture(() => ({
  'External ports of the router': doors.join(', ') || 'none',
  Packet:
    packet &&
    `${packet.is === 'question' ? 'request' : 'response'}, ${packet.isDropped ? 'dropped ' : ''}${PLACES[packet.position]}`,
}));
</script>

<Stage height={HEIGHT} panelPlace="below">
  {#snippet picture()}
    {#each SERVERS as y, i (i)}
      <line class="wire" x1={toPercent(WALL + 0.03)} y1={WIRE_Y} x2="92%" y2={y} />
      <svg x="100%" {y} overflow="visible">
        <g transform="translate(-20)"><Machine isHeadOnly width={40} gaze={[-1, 0]} /></g>
        <text class="small" x="0" y="38" text-anchor="end">
          {[STUN_PRIMARY, STUN_ALTERNATE][i]!.ip}
        </text>
      </svg>
    {/each}
    <line class="wire" x1="6%" x2={toPercent(WALL - 0.03)} y1={WIRE_Y} y2={WIRE_Y} />
    <svg x="0%" y={WIRE_Y} overflow="visible">
      <g transform="translate(28)"><Machine width={56} gaze={[0.9, 0]} /></g>
    </svg>
    {#if frame.state.net.topology.devices.nat}
      <svg x={toPercent(WALL)} overflow="visible">
        {#each bars as [from, to], i (i)}<rect
            class="wall"
            data-shared-id="bar {i}"
            data-motion-phase="2"
            x="-6"
            width="12"
            y={from}
            height={to - from}
          />{/each}
        {#each doors as port, i (port)}
          <g transform="translate(0 {SLOTS[i]! - DOOR / 2})">
            <Door name="door {i}" open opensTo="right" height={DOOR} />
          </g>
          <text
            class="port"
            data-shared-id="port {i}"
            data-motion-phase="2"
            x="-12"
            y={SLOTS[i]! - 8}
            text-anchor="end"
          >
            :{port}
          </text>
        {/each}
      </svg>
    {/if}
    {#if packet}
      <SharedElement name="packet {packet.id}" x={place.x} y={place.y}>
        <g transform="translate({place.dx})">
          <Packet
            text={packet.is === 'question' ? '?' : `:${packet.port}`}
            width={packet.is === 'question' ? 48 : 84}
            height={32}
            direction={packet.is === 'question' ? 'right' : 'left'}
            state={packet.isDropped ? 'lost' : 'moving'}
          />
        </g>
      </SharedElement>
    {/if}
  {/snippet}
  {#snippet panel()}
    <div class="columns">
      <table class="tests">
        <thead>
          <tr>
            <th scope="col">Request</th><th scope="col">STUN result</th><th scope="col">
              Conclusion
            </th>
          </tr>
        </thead>
        <tbody>
          {#each createTestRows(frame) as { id, name, request, state, response, conclusion } (id)}
            <tr class={state}>
              <td title={name}>{request}</td><td>{response}</td><td>{conclusion}</td>
            </tr>
          {/each}
        </tbody>
      </table>
      <div>
        <label class="by-hand">
          The router is
          <select
            value={config.kind}
            disabled={!controller}
            onchange={(event) => choose(event.currentTarget.value as DeviceKindId)}
          >
            {#each DEVICE_KINDS as { id, title } (id)}<option value={id}>{title}</option>{/each}
          </select>
        </label>
        <table class="findings">
          <tbody>
            {#each findings as [name, finding] (name)}
              <tr><th scope="row">{name}</th><td>{finding ?? '?'}</td></tr>
            {/each}
          </tbody>
        </table>
      </div>
    </div>
    {#if verdict && explainWrongVerdict(frame.state)}<p>{explainWrongVerdict(frame.state)}</p>{/if}
  {/snippet}
</Stage>

<style>
.port {
  font: 650 16px var(--mono);
}
.columns {
  display: grid;
  gap: 8px 28px;
}
@container (min-width: 760px) {
  .columns {
    grid-template-columns: minmax(0, 1fr) 330px;
  }
}
.tests td {
  height: 26px;
}
.tests td:first-child {
  width: 226px;
}
.tests td:nth-child(2) {
  width: 160px;
  font: 600 13px var(--mono);
}
.findings {
  margin-top: 6px;
}
.findings th {
  width: 134px;
  white-space: nowrap;
}
.findings td {
  padding-right: 0;
  font-size: 13px;
  font-weight: 700;
}
.waiting,
.skipped {
  color: var(--soft);
}
.asking td {
  background: var(--active-wash);
}
.silent td:nth-child(2) {
  color: var(--danger-ink);
}
@container (max-width: 559px) {
  .tests tr > :last-child {
    display: none;
  }
  .tests td {
    height: 45px;
  }
  .port {
    font-size: 12px;
  }
}
/* A slide is laid out wide enough for a packet between the machine and a port. */
:global(.figure):has(.wire) {
  --min-slide-width: 690px;
}
</style>
