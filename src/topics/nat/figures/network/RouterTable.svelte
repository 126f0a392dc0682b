<script lang="ts">
import { DEVICE_KINDS, type DeviceKindId } from '../../engine/kinds.ts';
import type { DeviceView, RowView } from './view.ts';

/** NAT table of one device: a row for each filter rule, with its remaining time. */
interface Props {
  device: DeviceView;
  /** Number of rows for which there is room. */
  capacity: number;
  /** Whether its rules are no longer those of its kind. */
  changed: boolean;
  onchoose?: ((kind: DeviceKindId) => void) | undefined;
  onexpire?: ((row: number) => void) | undefined;
}
const { device, capacity, changed, onchoose, onexpire }: Props = $props();
const CHANGED = 'changed';
const SHORT_NAMES: Partial<Record<RowView['badge'], string>> = { S: 'STUN', R: 'relay' };
const rows = $derived(
  device.mappings.flatMap((mapping) => mapping.rows.map((row) => ({ mapping, row }))),
);
const portOf = (address: string) => address.slice(address.lastIndexOf(':'));
</script>

<section style:--rows={Math.max(1, capacity)}>
  <header>
    <h3>{device.name}</h3>
    {#if onchoose && device.kind}
      <select
        aria-label="In front of {device.side?.toUpperCase()}"
        value={changed ? CHANGED : device.kind}
        onchange={(event) => onchoose(event.currentTarget.value as DeviceKindId)}
      >
        {#if changed}<option value={CHANGED} disabled>Rules of your own</option>{/if}
        {#each DEVICE_KINDS as { id, title } (id)}<option value={id}>{title}</option>{/each}
      </select>
    {/if}
  </header>
  {#if device.translationLabel}
    <p>{device.translationLabel}</p>
  {:else}
    <table>
      <thead>
        <tr>
          <th scope="col">{device.firewall ? 'Host' : 'Port'}</th>
          <th scope="col">Accepts packets from</th>
          <th scope="col">Expires</th>
        </tr>
      </thead>
      <tbody>
        {#each rows as { mapping, row } (`${mapping.id} ${row.id}`)}
          <tr
            class:active={row.tone === 'active'}
            data-shared-id="row {device.id} {mapping.id} {row.id}"
            data-motion-phase="2"
          >
            <td title="{mapping.inside} is seen as {mapping.outside}">
              {@render address(device.firewall ? mapping.inside : portOf(mapping.outside))}
            </td>
            <td>
              {#if row.remoteName}
                <span class="remote-name">{row.remoteName}</span>
                <span class="remote-name short">{SHORT_NAMES[row.badge] ?? row.badge}</span>
              {/if}
              {#if onexpire && !mapping.isExplicit}
                <button
                  type="button"
                  class="has-content"
                  aria-label="Expire the row for {row.remote}"
                  onclick={() => onexpire(row.id)}
                >
                  <span>{@render address(row.remote)}</span>
                </button>
              {:else}
                {@render address(row.remote)}
              {/if}
            </td>
            <td>{row.timeLeft}</td>
          </tr>
        {:else}
          <tr><td class="empty" colspan="3">no entries</td></tr>
        {/each}
      </tbody>
    </table>
  {/if}
</section>

<!-- The port wraps to the next line if the endpoint does not fit. -->
{#snippet address(text: string)}
  {@const port = text.lastIndexOf(':') + 1}{text.slice(0, port)}{#if port > 1}<wbr
    />{/if}{text.slice(port)}
{/snippet}

<style>
section {
  --row-height: 27px;
  container-type: inline-size;
  min-height: calc(var(--control-height) + (var(--rows) + 1) * var(--row-height));
}
header {
  display: flex;
  align-items: center;
  justify-content: space-between;
  gap: 10px;
  min-height: var(--control-height);
}
tr > * {
  height: var(--row-height);
  padding-block: 0;
}
td {
  font: 600 13px var(--mono);
}
.remote-name,
.empty {
  font: 400 14px var(--sans);
}
.empty {
  color: var(--soft);
}
.short {
  display: none;
}
@container (width < 440px) {
  .remote-name {
    display: none;
  }
  .short {
    display: inline;
  }
}
.active td {
  background: var(--active-wash);
  border-color: var(--active-line);
}
td:nth-child(3),
th:last-child {
  padding-right: 0;
  text-align: right;
  white-space: nowrap;
}
td button {
  min-height: 24px;
  padding: 0;
  border: 0;
  background: none;
  font: inherit;
  text-align: left;
  text-decoration: underline dotted;
  text-underline-offset: 3px;
}
select {
  min-width: 0;
  max-width: 200px;
}
</style>
