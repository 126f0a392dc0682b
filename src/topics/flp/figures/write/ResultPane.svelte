<script lang="ts">
import { formatInteger } from '#core/format.ts';
import Button from '#drawing/controls/Button.svelte';
import { getNextLimit } from '../../engine/custom/verdict-text.ts';
import { describeProgress } from '../../workers/custom-client.ts';
import RunDiagram from '../custom/RunDiagram.svelte';
import type { CheckState } from './check-state.svelte.ts';
import type { EditorState } from './editor-state.svelte.ts';
import { formatFragment } from './link.ts';
import { TABS } from './tabs.ts';
import Valencies from './Valencies.svelte';

/** The progress of a check, or its verdict and valencies above the run that shows it. */
interface Props {
  editor: EditorState;
  check: CheckState;
  onsearch: (limit: number) => void;
  onstop: () => void;
}
const { editor, check, onsearch, onstop }: Props = $props();
const { report, lastReport, progress } = $derived(check);
const states = $derived(lastReport?.run.map(({ state }) => state) ?? []);
const nextLimit = $derived(report?.summary && getNextLimit(report.summary));
const nextTab = $derived(TABS[TABS.indexOf(editor.tab) + 1]!);
let width = $state(0);
let height = $state(0);

interface Verdict {
  readonly status: 'solved' | 'violated' | 'unproved' | 'error' | 'none';
  readonly title: string;
  readonly detail: string;
}

const verdict = $derived.by((): Verdict | undefined => {
  if (check.isBusy) return { status: 'none', title: 'Checking…', detail: '' };
  if (check.failure)
    return { status: 'error', title: 'The check failed', detail: check.failure.message };
  if (report?.error)
    return { status: 'error', title: 'The code has an error', detail: report.error.fault };
  if (report) return report.grade;
  if (!lastReport) {
    const detail = 'Press “Check my protocol”, and the checker looks for a run that breaks it.';
    return { status: 'none', title: 'Not checked yet', detail };
  }
  const detail = `Check it again. ${lastReport.error?.fault ?? (states.length > 0 ? 'The run below belongs to the previous code.' : '')}`;
  return { status: 'none', title: 'The code has changed', detail };
});
const MARKS = { solved: '✓', violated: '✕', unproved: '?', error: '✕', none: '' } as const;
</script>

<div class="result-pane">
  <div class="head">
    <div class="outcome" role="status" data-status={verdict?.status}>
      {#if verdict}
        <strong><span aria-hidden="true">{MARKS[verdict.status]}</span> {verdict.title}</strong>
        <p>{verdict.detail}</p>
      {/if}
    </div>
    {#if verdict?.status === 'solved'}
      <a class="button" href={formatFragment(nextTab)}>
        {nextTab.exercise ? 'Next exercise' : 'Write your own'}
      </a>
    {/if}
  </div>
  {#if report?.valencies}
    {const size = $derived(states.length === 0 ? 'list' : report.grade ? 'line' : 'headed')}
    <Valencies valencies={report.valencies} {size} />{/if}
  {#if check.isBusy}
    <div class="row">
      <progress
        aria-label="Configurations explored"
        max={check.limit}
        {...progress?.stage === 'explore' && { value: progress.configurations }}
      ></progress>
      <Button onclick={onstop}>Stop</Button>
    </div>
    <p>{describeProgress(progress)}</p>
  {:else if lastReport && states.length > 0}
    <div
      class={['sheet', { expected: lastReport.grade?.status === 'solved' }]}
      bind:clientWidth={width}
      bind:clientHeight={height}
    >
      {#if width > 0 && height > 0}
        <svg class="picture" aria-hidden="true">
          <RunDiagram
            {states}
            current={check.position}
            showsFuture
            fault={lastReport.fault}
            {width}
            {height}
          />
        </svg>
      {/if}
    </div>
    <ol class="visually-hidden" aria-label="The run">
      {#each lastReport.run as { caption }, i (i)}<li>{caption}</li>{/each}
    </ol>
  {/if}
  {#if nextLimit}
    <Button class="as-text" onclick={() => onsearch(nextLimit)}>
      Search up to {formatInteger(nextLimit)} configurations
    </Button>
  {/if}
</div>

<style>
.result-pane {
  display: flex;
  flex-direction: column;
  height: 100%;
}
.head,
.row {
  display: flex;
  align-items: center;
  gap: 4px 12px;
}
.outcome,
progress {
  flex: 1;
  min-width: 0;
  accent-color: var(--accent);
}
strong {
  font: 800 19px / 1.2 var(--display);
  letter-spacing: -0.02em;
}
[data-status]:not([data-status='none']) strong {
  color: var(--danger-ink);
}
.outcome[data-status='solved'] strong {
  color: var(--fresh-ink);
}
p {
  margin: 1px 0 0;
  font-size: 15px;
  line-height: 1.3;
}
a.button {
  display: flex;
  align-items: center;
  font-size: 15px;
  text-decoration: none;
}
.result-pane > :global(.as-text) {
  align-self: start;
  padding: 0;
  font-size: 15px;
}
.sheet {
  position: relative;
  flex: 1;
  min-height: 148px;
  max-height: 340px;
  margin: 2px -6px -6px;
}
/* The flaw that remains in a solution is not drawn as an error. */
.expected {
  --danger: var(--soft);
  --danger-ink: var(--soft);
  --on-danger: var(--card);
}
.picture {
  position: absolute;
  width: 100%;
  height: 100%;
}
@media (prefers-reduced-motion: no-preference) {
  .picture :global(.current) {
    transition: 0.2s;
    transition-property: cx, cy, r;
  }
}
@container (max-width: 859px) {
  .sheet {
    min-height: 200px;
  }
}
@container (max-width: 559px) {
  .head {
    flex-wrap: wrap;
  }
  .outcome {
    flex-basis: 100%;
  }
}
</style>
