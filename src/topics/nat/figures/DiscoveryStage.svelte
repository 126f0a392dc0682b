<script lang="ts">
import Menu from '#drawing/controls/Menu.svelte';
import { provideFacts } from '#drawing/panel-outlet.svelte.ts';
import { getStage } from '#player/stage-context.ts';
import { discoverClassic } from '../engine/discovery/classic.ts';
import { getDiscoveryClient } from '../engine/discovery/discover.ts';
import { type discoveryEngine, withKind } from '../engine/discovery/engine.ts';
import { explainWrongVerdict, formatVerdict } from '../engine/discovery/findings.ts';
import { inferBehavior } from '../engine/discovery/tests.ts';
import { STUN_ALTERNATE, STUN_PRIMARY } from '../engine/discovery/topology.ts';
import { DEVICE_KINDS, type DeviceKindId } from '../engine/kinds.ts';
import { createTestRows } from './discovery-view.ts';
import NetworkLegend from './network/NetworkLegend.svelte';
import NetworkPicture from './network/NetworkPicture.svelte';

/** NAT behavior discovery: a host, its router, two server addresses, and the table of tests. */
const stage = getStage<typeof discoveryEngine>();
const { frame, frames, controller } = $derived(stage);
const config = $derived(frame.state.config);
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

const SERVERS = [STUN_PRIMARY, STUN_ALTERNATE].map(({ ip }, i) => ({
  id: 'stun',
  ip,
  name: `Server ${i + 1}`,
  address: ip,
}));
const topology = $derived(frame.state.net.topology);
const cast = $derived({ topology, hosts: ['host'], servers: SERVERS, kinds: {} });

function choose(kind: DeviceKindId) {
  controller?.configure?.(withKind(config, { kind }), { pace: 'through' });
}

provideFacts(() =>
  createTestRows(frame)
    .filter(({ conclusion }) => conclusion)
    .map(({ request, response }) => ({ name: request, value: response })),
);
</script>

<NetworkPicture {frames} index={frame.index} {cast} panelPlace="below">
  {#snippet legend()}<NetworkLegend hasPeer={false} hasDrops />{/snippet}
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
        <div class="by-hand">
          <Menu
            label="The router is"
            options={DEVICE_KINDS.map(({ id, title }) => [id, title] as const)}
            value={config.kind}
            disabled={!controller}
            onchange={choose}
          />
        </div>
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
</NetworkPicture>

<style>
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
  border-top: 1px solid var(--rule);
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
  .tests {
    order: 1;
  }
  .tests tr > :last-child {
    display: none;
  }
  .tests td {
    height: 45px;
  }
}
</style>
