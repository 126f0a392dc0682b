<script lang="ts">
import { provideFacts } from '#drawing/panel-outlet.svelte.ts';
import type { Analysis } from '../../engine/verdict.ts';

/** Whether a program's save is atomic and durable, over all of its crash states. */
const { analysis }: { analysis: Analysis } = $props();

const UNRELIABLE = 'Our recording contradicts the manual.';

const { damagedCount, total, guarantees } = $derived(analysis);
const rows = $derived([
  {
    name: 'Atomic',
    answer: guarantees.atomic,
    count: guarantees.atomic === 'not reliably' ? '' : `(${damagedCount} of ${total} corrupt)`,
    meaning: 'A crash must leave the old or new data.',
  },
  {
    name: 'Durable',
    answer: guarantees.durable,
    count: '',
    meaning: 'A crash must not undo a finished save.',
  },
]);

provideFacts(() => rows.map(({ name, answer, count }) => ({ name, value: `${answer} ${count}` })));
</script>

<dl>
  {#each rows as { name, answer, count, meaning } (name)}
    <div>
      <dt>{name}</dt>
      <dd class={['answer', { yes: answer === 'yes' }]} data-name={name}>{answer}</dd>
      <dd>{count}</dd>
      <dd class="meaning">{answer === 'not reliably' ? UNRELIABLE : meaning}</dd>
    </div>
  {/each}
</dl>

<style>
dl {
  display: flex;
  flex: 1 1 240px;
  flex-wrap: wrap;
  gap: 4px 24px;
  margin: 0;
}
div {
  display: grid;
  flex: 1 1 220px;
  grid-template-columns: auto auto 1fr;
  align-content: start;
  gap: 0 8px;
}
dt,
.answer {
  font-weight: 700;
}
dt::after {
  content: ':';
}
dd {
  margin: 0;
}
.answer {
  color: var(--danger-ink);
}
.yes {
  color: var(--fresh-ink);
}
.meaning {
  grid-column: 1 / -1;
  color: var(--soft);
  font-size: 13px;
  line-height: 1.25;
}
@media (width < 600px) {
  :global(.teaching) {
    dl {
      flex-wrap: nowrap;
      justify-content: space-between;
      column-gap: 0;
      font-size: 13px;
    }
    div {
      flex: 0 1 auto;
      column-gap: 4px;
    }
    .meaning {
      display: none;
    }
  }
}
</style>
