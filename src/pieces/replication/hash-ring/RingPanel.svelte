<script lang="ts">
import Switch from '#drawing/controls/Switch.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import { COPIED_KEY, type ringEngine } from './engine.ts';
import { POINT_COUNTS, SERVER_NAMES } from './ring.ts';
import Shares from './Shares.svelte';
import { COPY_COUNTS } from './state.ts';

const stage = getStage<typeof ringEngine>();
const { frame, controller } = $derived(stage);
const { servers, pointCount, copies } = $derived(frame.state);

const absent = $derived([...SERVER_NAMES].findIndex((_, server) => !servers.includes(server)));
const actions: [object, string][] = $derived([
  [{ type: 'add', server: Math.max(0, absent) }, `Add ${SERVER_NAMES[absent] ?? 'a server'}`],
  [{ type: 'remove', server: servers.at(-1) }, `Remove ${SERVER_NAMES[servers.at(-1)!]}`],
]);
const reached = $derived(
  frame.state.config.hasOwnSettings
    ? [...POINT_COUNTS]
    : stage.frames.slice(0, frame.index + 1).map(({ state }) => state.pointCount),
);

/** Only a lookup shows the copies, so the latest is repeated unless the run has one ahead. */
function setCopies(count: (typeof COPY_COUNTS)[number]): void {
  controller?.act({ type: 'replicate', copies: count });
  const hasLookup = stage.frames.slice(frame.index).some(({ state }) => state.focus === 'lookup');
  if (frame.index === 0 || hasLookup) return;
  const latest = stage.frames.findLast(({ action }) => action?.type === 'look-up')?.action;
  controller?.act(latest ?? { type: 'look-up', key: COPIED_KEY });
}
</script>

<Moves {actions} columns={2} />
<div class="choices by-hand">
  <Switch
    label="Virtual nodes"
    labelPlace="column"
    options={POINT_COUNTS.map((count) => [count, `${count}`] as const)}
    value={pointCount}
    onchange={(count) => controller?.act({ type: 'spread', pointCount: count })}
  />
  <Switch
    label="Copies of a key"
    labelPlace="column"
    options={COPY_COUNTS.map((count) => [count, `${count}`] as const)}
    value={copies}
    onchange={setCopies}
  />
</div>
<Shares {servers} {pointCount} {reached} />

<style>
.choices {
  display: grid;
  gap: 4px;
  margin-top: 6px;
}
</style>
