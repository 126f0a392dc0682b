<script lang="ts">
import { provideFacts } from '#drawing/panel-outlet.svelte.ts';
import { hold } from '#player/motion/hold.svelte.ts';
import { getStage } from '#player/stage-context.ts';
import type { simEngine } from '../../engine/sim/engine.ts';
import { formatWrite } from '../../engine/sim/phrases.ts';

/** The client's latest writes, and whether the store has acknowledged them. */
const stage = getStage<typeof simEngine>();
const { frame, frames } = $derived(stage);
const MAX_WRITES = 4;

const getWrites = hold(() => {
  const bySeq = new Map<number, { name: string; value: string; isCurrent: boolean }>();
  for (const { index, state, events } of frames.slice(0, frame.index + 1))
    for (const event of events) {
      if (!('entry' in event)) continue;
      bySeq.set(event.entry.seq, {
        name: formatWrite(state.config, event.entry),
        value: event.kind === 'acknowledged' ? 'acknowledged' : 'unacknowledged',
        isCurrent: index === frame.index,
      });
    }
  return [...bySeq.values()].slice(-MAX_WRITES);
});

provideFacts(getWrites);
</script>

<h3>The client’s latest writes</h3>
<ol>
  {#each getWrites() as { name, value, isCurrent }, i (i)}
    <li class={{ current: isCurrent }} data-current={isCurrent || undefined}>
      {name} <b>{value}</b>
    </li>
  {:else}
    <li>None yet.</li>
  {/each}
</ol>

<style>
h3 {
  margin: 0 0 4px;
}
ol {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(200px, 1fr));
  column-gap: 24px;
  margin: 0;
  padding: 0;
}
li {
  display: flex;
  justify-content: space-between;
  margin: 0;
  padding: 2px 4px;
}
.current {
  background: var(--active-wash);
}
</style>
