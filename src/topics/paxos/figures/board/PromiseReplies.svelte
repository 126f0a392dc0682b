<script lang="ts">
import { valueName } from '../../engine/game/names.ts';
import type { BoardView } from './board-view.ts';

/** Each acceptor's reply to the prepare request of the focused ballot. */
const { view }: { view: BoardView } = $props();
</script>

<section>
  <h3>
    {view.focusedBallot === null
      ? 'Replies to prepare'
      : `Replies to prepare(${view.focusedBallot})`}
  </h3>
  <dl>
    {#each view.rows as { member, name, promise } (member)}
      <div class:highest={promise?.isHighest} class:missing={!promise?.isReceived}>
        <dt>{name}</dt>
        <dd>
          {#if promise && promise.value !== null}voted {valueName(promise.value)}{/if}
          {promise?.text ?? 'not asked'}
        </dd>
      </div>
    {/each}
  </dl>
  <p>{view.promisesSummary}</p>
</section>

<style>
dl,
dd,
p {
  margin: 0;
}
div {
  display: flex;
  gap: 6px;
  margin-inline: -4px;
  padding-inline: 4px;
  border-radius: 3px;
  white-space: nowrap;
}
dt,
p {
  font-weight: 700;
}
.missing {
  color: var(--soft);
}
.highest {
  background: var(--active-wash);
}
</style>
