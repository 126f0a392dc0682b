<script lang="ts">
import { capitalize } from '#core/format.ts';
import { provideFacts } from '#drawing/panel-outlet.svelte.ts';
import { ANOMALY_DEFINITIONS, nameAnomaly } from '../../engine/anomalies/classify.ts';
import { describeStop } from '../../engine/captions.ts';
import { findParentRow, getSchema } from '../../engine/display/schemas.ts';
import { isCompiledSql } from '../../engine/display/statement-sql.ts';
import { describeRows, findWording } from '../../engine/display/wording.ts';
import { isDuplicateToken } from '../../engine/scheduler.ts';
import type { Outcome } from '../../engine/serializability.ts';
import { getMiniValuesByKey, listCommittedRows, type State } from '../../engine/state.ts';
import { createArrowsView } from '../picture/arrows-view.ts';
import { createSessionsView } from '../picture/sessions-view.ts';

/** The invariant, the committed data, and at the end of a run its anomaly with the definition. */
const { database, outcome }: { database: State; outcome: Outcome | undefined } = $props();
const { wordingId } = $derived(database);
const invariant = $derived(
  findWording(wordingId)?.invariant ?? 'the result equals that of a serial order',
);
const anomaly = $derived(typeof outcome?.verdict === 'string' ? nameAnomaly(database) : null);
const committed = $derived(
  listCommittedRows(database).filter(({ key }) => !findParentRow(getSchema(wordingId), key)),
);
const committedText = $derived(
  isCompiledSql(database) ? null : describeRows(wordingId, getMiniValuesByKey(committed)),
);
const hasAbort = $derived(database.txns.some(({ status }) => status === 'aborted'));
const hasSerializationFailure = $derived(
  hasAbort &&
    createSessionsView(database, false).some(({ statements }) =>
      statements.some(({ result }) => result === 'error 40001'),
    ),
);
/** Whether the run ends with a violated unique key, which a retry may violate again. */
const hasDuplicate = $derived(outcome?.trace.some((token) => /^\d!duplicate/.test(token)));
const stop = $derived(database.stop ?? database.refusals?.[0]);
const latestArrow = $derived(createArrowsView(database).at(-1));

provideFacts(() => [
  { name: 'Invariant', value: invariant },
  ...(committedText ? [{ name: 'Committed', value: committedText }] : []),
]);
</script>

<div>
  <p><b>Invariant:</b> {invariant}.</p>
  {#if committedText !== null}<p><b>Committed:</b> {committedText}</p>{/if}
  <p data-name="verdict">
    {#if stop}
      <b class="wrong">No verdict.</b>
      {describeStop(database, stop)}
    {:else if anomaly}
      <b class="wrong">{capitalize(anomaly)}:</b>
      {ANOMALY_DEFINITIONS[anomaly]}
    {:else if hasSerializationFailure}
      {#if outcome}<b class="right">No anomaly.</b>{/if}
      Error 40001 is a serialization failure: the application must retry the transaction.
    {:else if outcome}
      <b class="right">No anomaly.</b>
      {#if outcome.trace.some(isDuplicateToken)}A duplicate key fails only its statement here, so a
        COMMIT keeps the other writes.
      {:else if !hasAbort}The invariant holds.
      {:else if hasDuplicate}The application must handle the duplicate key.
      {:else}The application must retry the aborted transaction.{/if}
    {:else if latestArrow}
      <b>{latestArrow.term}:</b>
      {latestArrow.explanation}
      {#if latestArrow.isCritical && latestArrow.victims.length === 0}This closes a cycle.{/if}
    {:else}
      <b>Outcome:</b> shown here when the run has ended.
    {/if}
  </p>
</div>

<style>
p {
  margin: 3px 0 0;
}
/* The longest definition, so that the figure keeps its height. */
p:last-child {
  min-height: 3lh;
}
@container (max-width: 299px) {
  p:last-child {
    min-height: 4lh;
  }
}
.wrong {
  color: var(--danger-ink);
}
.right {
  color: var(--fresh-ink);
}
</style>
