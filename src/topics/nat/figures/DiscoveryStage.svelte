<script lang="ts">
import Door from '../../../drawing/Door.svelte';
import Machine from '../../../drawing/Machine.svelte';
import Packet from '../../../drawing/Packet.svelte';
import { toPercent } from '../../../drawing/percent.ts';
import SharedElement from '../../../drawing/SharedElement.svelte';
import Stage from '../../../drawing/Stage.svelte';
import type { StageProps } from '../../../player/stage.ts';
import type { DiscoveryFrame } from '../discovery-scenarios.ts';
import { discoverClassic } from '../engine/discovery/classic.ts';
import { discovererIn } from '../engine/discovery/discover.ts';
import { withKind } from '../engine/discovery/engine.ts';
import { amissWords, verdictParts } from '../engine/discovery/findings.ts';
import { verdictOf } from '../engine/discovery/tests.ts';
import { OTHER, PRIMARY } from '../engine/discovery/world.ts';
import { KINDS, type KindId } from '../engine/kinds.ts';
import { doorsOf, packetIn, testRows } from './discovery-view.ts';

/** A host that asks two servers what its router makes of its packets. */
const { frame, scenario, controller }: StageProps = $props();
const now = $derived(frame as DiscoveryFrame);
const config = $derived(now.state.config);
const doors = $derived(doorsOf(now));
const packet = $derived(packetIn(now));
const asker = $derived(discovererIn(now.state.net));
const verdict = $derived(asker.phase === 'done' ? verdictParts(verdictOf(asker.tests)) : null);
const classic = $derived(verdict && discoverClassic(config.kind, now.state.seed).verdict);

/** CSS pixels down; across, shares of the width. */
const HEIGHT = 236;
const WIRE = 118;
const SLOTS = [WIRE, 164, 72, 210];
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
const door = $derived(packet ? SLOTS[Math.max(0, doors.indexOf(packet.port))]! : WIRE);
const place = $derived.by(() => {
  if (!packet) return { x: '0%', dx: 0, y: WIRE };
  switch (packet.at) {
    case 'host':
      return { x: '0%', dx: 104, y: WIRE };
    case 'device':
      return { x: toPercent(WALL), dx: 46, y: door };
    case 'between':
      return { x: '66%', dx: 0, y: WIRE };
    case 'server':
      return { x: '100%', dx: -104, y: SERVERS[packet.server]! };
  }
});

function choose(kind: KindId) {
  controller?.configure?.(withKind(config, { kind }));
  controller?.playToEnd('through');
}
</script>

<Stage label={scenario.engine.caption(frame.state, frame.events)} height={HEIGHT}>
  {#snippet picture()}
    {#each SERVERS as y, i (i)}
      <line class="wire" x1={toPercent(WALL + 0.03)} y1={WIRE} x2="92%" y2={y} />
      <svg x="100%" {y} overflow="visible">
        <g transform="translate(-20)"><Machine isHeadOnly width={40} gaze={[-1, 0]} /></g>
        <text class="small" x="0" y="38" text-anchor="end">{[PRIMARY, OTHER][i]!.ip}</text>
      </svg>
    {/each}
    <line class="wire" x1="6%" x2={toPercent(WALL - 0.03)} y1={WIRE} y2={WIRE} />
    <svg x="0%" y={WIRE} overflow="visible"><g transform="translate(28)"><Machine width={56} gaze={[0.9, 0]} /></g></svg>
    {#if now.state.net.world.devices.nat}
      <svg x={toPercent(WALL)} overflow="visible">
        {#each bars as [from, to], i (i)}<rect class="wall" data-shared-id="bar {i}" data-motion-phase="2" x="-6" width="12" y={from} height={to - from} />{/each}
        {#each doors as port, i (port)}
          <g transform="translate(0 {SLOTS[i]! - DOOR / 2})"><Door name="door {i}" open opensTo="right" height={DOOR} /></g>
          <text class="port" data-shared-id="port {i}" data-motion-phase="2" x="-12" y={SLOTS[i]! - 8} text-anchor="end">:{port}</text>
        {/each}
      </svg>
    {/if}
    {#if packet}
      <SharedElement name="packet {packet.id}" x={place.x} y={place.y}>
        <g transform="translate({place.dx})"><Packet text={packet.is === 'question' ? '?' : `:${packet.port}`} width={packet.is === 'question' ? 48 : 84} height={32} direction={packet.is === 'question' ? 'right' : 'left'} state={packet.dead ? 'lost' : 'moving'} /></g>
      </SharedElement>
    {/if}
  {/snippet}
  {#snippet panel()}
    <label>
      The router is
      <select value={config.kind} disabled={!controller} onchange={(event) => choose(event.currentTarget.value as KindId)}>
        {#each KINDS as { id, title } (id)}<option value={id}>{title}</option>{/each}
      </select>
    </label>
    <table>
      <thead><tr><th scope="col">asked</th><th scope="col">seen at</th><th scope="col">so</th></tr></thead>
      <tbody>
        {#each testRows(now) as { id, name, asks, state, seen, so } (id)}
          <tr class={state}><td title={name}>{asks}</td><td>{seen}</td><td>{so}</td></tr>
        {/each}
      </tbody>
    </table>
    {#if verdict}
      <p>By RFC 5780 the mapping is <strong>{verdict[0]}</strong>, and the filter <strong>{verdict[1]}</strong>. {amissWords(now.state) ?? ''}</p>
      <p>The older test, of RFC 3489, calls the same router <strong>{classic}</strong>.</p>
    {/if}
  {/snippet}
</Stage>

<style>
  .port {
    font: 650 16px var(--mono);
  }
  select {
    min-height: 40px;
    padding: 0 8px;
    border: 1px solid var(--rule);
    border-radius: 6px;
    background: var(--card);
    color: var(--ink);
    font: inherit;
  }
  td:nth-child(2) {
    font: 600 14px var(--mono);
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
    td:last-child,
    th:last-child {
      display: none;
    }
    .port {
      font-size: 12px;
    }
  }
</style>
