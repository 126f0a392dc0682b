<script lang="ts">
import { runInSlices } from '#core/slices.ts';
import CodeEditor from '#drawing/CodeEditor.svelte';
import Button from '#drawing/controls/Button.svelte';
import type { Draft } from '#paste/draft.svelte.ts';
import RestoreButton from '#paste/RestoreButton.svelte';
import { Job } from '#player/jobs/job.svelte.ts';
import type { Exploration } from '../engine/exploration/setup.ts';
import type { SimulatorState } from '../engine/simulator/engine.ts';
import { analyzeLevels } from '../engine/simulator/setup.ts';
import { getEditableSql, parseEditedSql } from './edited-sql.ts';
import type { InputError } from './parse-input.ts';
import { SQL_TOKEN_PATTERN } from './sql-tokens.ts';

/** Editors for the SQL of both sessions, which cover the simulator's picture. */
interface Props {
  current: SimulatorState;
  draft: Draft;
  onapply: (exploration: Exploration) => void;
  onclose: () => void;
}
const { current, draft, onapply, onclose }: Props = $props();

const initialTexts = $derived(getEditableSql(current));
const texts = $derived(draft.texts ?? initialTexts);
let error = $state.raw<InputError | null>(null);

function finish(): void {
  draft.finish();
  onclose();
}

/** An edit cancels the check, and so does closing the editor. */
const check = new Job<number>();

async function checkTexts(signal: AbortSignal): Promise<Exploration | InputError> {
  const parsed = await parseEditedSql(texts, current.setup);
  if (!('message' in parsed))
    await runInSlices(analyzeLevels(parsed), { isCancelled: () => signal.aborted });
  return parsed;
}

function accept(parsed: Exploration | InputError): void {
  if ('message' in parsed) error = parsed;
  else {
    onapply(parsed);
    finish();
  }
}

function apply(): void {
  if (texts.join() === initialTexts.join()) finish();
  else check.start((_api, _report, signal) => checkTexts(signal), accept);
}

function edit(txn: number, text: string): void {
  check.cancel();
  draft.edit(texts.with(txn, text));
}

function onrestore(): void {
  check.cancel();
  error = null;
}
</script>

<div
  class="sql-editor"
  role="group"
  aria-label="Edit the SQL"
  {@attach (root) => root.querySelector('textarea')?.focus()}
>
  {#each texts as text, txn (txn)}
    <div class="session">
      <b>Session T{txn + 1}</b>
      <CodeEditor
        label="Session {txn + 1}"
        tokenPattern={SQL_TOKEN_PATTERN}
        {text}
        activeLines={[]}
        wrapsLines
        errorLine={error?.txn === txn ? error.line : null}
        editable
        oninput={(next) => edit(txn, next)}
      />
    </div>
  {/each}
  <div class="footer">
    {#if error}<p class="error" role="alert">{error.message}</p>{:else}
      <p>
        <code>:n</code> is the n that a SELECT returned. <code>-- if n >= 2:</code> makes the next
        statement conditional. A new table gets sample rows, with <code>id</code> as its key.
      </p>
    {/if}
    <RestoreButton {draft} subject="SQL" {onrestore} />
    <Button onclick={onclose}>Cancel</Button>
    <Button isMain onclick={apply}>{check.busy ? 'Checking…' : 'Use this SQL'}</Button>
  </div>
</div>

<style>
.sql-editor {
  position: absolute;
  inset: 0;
  display: grid;
  align-content: start;
  /* The buttons stay above the caption of a low window. */
  grid-template: minmax(0, clamp(200px, 100vh - 305px, 340px)) auto / repeat(2, minmax(0, 1fr));
  gap: 8px;
  padding: var(--stage-padding);
  background: var(--board);
  font-size: 14px;
  --code: 13px / 20px;
}
.session {
  display: grid;
  grid-template-rows: auto minmax(0, 1fr);
}
.footer {
  display: flex;
  flex-wrap: wrap;
  grid-column: 1 / -1;
  align-items: center;
  gap: 4px 8px;
}
p {
  flex: 1 1 280px;
  margin: 0;
  line-height: 1.3;
}
.error {
  color: var(--danger-ink);
  font-weight: 600;
}
@container (max-width: 559px) {
  .sql-editor {
    position: static;
    grid-template: none / minmax(0, 1fr);
    padding: 0;
    --code: 12px / 16px;
  }
}
</style>
