<script lang="ts">
import { untrack } from 'svelte';
import { formatInteger } from '#core/format.ts';
import { Cancelled } from '#core/slices.ts';
import CodeEditor from '#drawing/CodeEditor.svelte';
import Machine from '#drawing/Machine.svelte';
import Packet from '#drawing/Packet.svelte';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import { Job } from '#player/job.svelte.ts';
import type { StageProps } from '#player/stage.ts';
import type { customEngine } from '../engine/custom/engine.ts';
import { SEARCH_LIMITS } from '../engine/custom/limits.ts';
import { describeSearchSummary } from '../engine/custom/verdict-text.ts';
import { createCustomScenario, templateScenarios } from '../scenarios/custom.ts';
import { checkProtocolSource, type SearchProgress } from '../workers/custom-client.ts';
import { layOutPackets } from './custom-view.ts';

/** Editor for a custom protocol, beside three processes that replay its counterexample. */
const { frame, frames, scenario, controller }: StageProps<typeof customEngine> = $props();
const current = $derived(frame.state);
/** Edited source, with the scenario's source that it is based on. */
let draft = $state.raw<{ readonly baseText: string; readonly text: string } | null>(null);
const text = $derived(draft?.baseText === current.text ? draft.text : current.text);
/** Last source that the reader edited, which outlasts a change of scenario; `null` before that. */
let ownText = $state<string | null>(null);
/** Whether the displayed run belongs to a different source than the editor's. */
const isStale = $derived(text !== current.text);
const verdict = $derived(
  current.verdict && !isStale ? describeSearchSummary(current.verdict) : null,
);
let lastError = $state.raw<{
  readonly text: string;
  readonly message: string;
  readonly line: number | null;
} | null>(null);
const currentError = $derived(lastError?.text === text ? lastError : null);
/** A run of one frame has no bar that could hold the search button. */
const hasBar = $derived(frames.length > 1);
const job = new Job<SearchProgress>();
/** Limit for “Look further”; undefined if the search was complete or found a conflict. */
const nextLimit = $derived.by(() => {
  const { limit, fate } = current.verdict ?? {};
  if (isStale || !limit || fate?.kind === 'conflict') return undefined;
  return SEARCH_LIMITS.find((each) => each > limit);
});

/** Cancels a search when its source leaves the editor. */
$effect(() => {
  void text;
  untrack(() => job.busy && job.cancel());
});

const JAVASCRIPT_TOKENS =
  /(\/\/.*)|('[^']*'|"[^"]*"|`[^`]*`)|\b(function|return|if|else|const|let|for|of|while|null|true|false)\b/g;

const getXPercent = (p: number) => 14 + 36 * p;
const getGaze = (p: number) =>
  [current.lastProcess === null ? 0 : Math.sign(current.lastProcess - p) * 0.9, 0.2] as const;
const CENTER_Y = 64;

function describeProgress(progress: SearchProgress | null | undefined): string {
  if (progress?.isStalled) return 'One step takes long, and may never end.';
  const positions = `${formatInteger(progress?.configurations ?? 0)} positions`;
  return progress?.stage === 'structures'
    ? `${positions}; trying longer runs`
    : `${positions} so far`;
}

function edit(text: string) {
  draft = { baseText: current.text, text };
  ownText = text;
}

/** Frame 1 has the verdict and the inputs; frame 0 only the source. */
function playFromVerdict() {
  controller?.goToFrame(1);
  controller?.playToEnd('story');
}

async function playScenario(next: typeof scenario) {
  await controller?.open(next);
  if (draft?.text === next.config.text) draft = null;
  playFromVerdict();
}

function searchCounterexample() {
  const source = text;
  const template = templateScenarios.find(({ config }) => config.text === source);
  if (template) playScenario(template);
  else if (source === current.text && frames.length > 1) {
    playFromVerdict();
  } else startSearch(SEARCH_LIMITS[0]);
}

function startSearch(limit: number) {
  const source = text;
  lastError = null;
  job.start(
    (_, report, signal) => checkProtocolSource(source, limit, report, signal),
    (answer) => {
      if ('moves' in answer) playScenario(createCustomScenario(source, answer.moves));
      else lastError = { text: source, message: answer.fault, line: answer.line };
    },
  );
}
</script>

{#snippet beat()}
  <button
    type="button"
    class="button main danger"
    data-name="beat"
    disabled={job.busy}
    onclick={searchCounterexample}
  >
    Beat it
  </button>
{/snippet}

<div class="own">
  <div class="left">
    <CodeEditor
      label="One machine’s step, as JavaScript"
      tokenPattern={JAVASCRIPT_TOKENS}
      {text}
      activeLines={text === current.text ? current.activeLines : []}
      errorLine={currentError?.line ?? null}
      editable={controller !== undefined}
      oninput={edit}
    />
    {#if controller}
      <div class="row">
        {#if !hasBar}{@render beat()}{/if}
        {#if job.busy}
          <span role="status">{describeProgress(job.progress)}</span>
          <button type="button" class="more" data-name="stop-search" onclick={() => job.cancel()}>
            Stop
          </button>
        {:else if currentError}
          <span class="fault" role="alert">{currentError.message}</span>
        {:else if job.error && !(job.error instanceof Cancelled)}
          <span class="fault" role="alert">{job.error.message}</span>
        {:else if ownText !== null && ownText !== text}
          <button type="button" class="more" data-name="restore" onclick={() => edit(ownText!)}>
            Back to your text
          </button>
        {:else if nextLimit}
          <button
            type="button"
            class="more"
            data-name="look-further"
            onclick={() => startSearch(nextLimit)}
          >
            Look further
          </button>
          <span class="hint">up to {formatInteger(nextLimit)} positions</span>
        {:else}
          <span class="hint">It runs in this page, and nothing is sent.</span>
        {/if}
      </div>
    {/if}
  </div>
  <div class="right" class:stale-run={isStale}>
    <div
      class="verdict"
      class:partial={current.verdict?.limit}
      data-fate={verdict && current.verdict?.fate.kind}
      role="status"
    >
      {#if verdict}<strong>{verdict.title}</strong><span>{verdict.detail}</span>{/if}
    </div>
    <Stage
      label={isStale ? 'This text has not been run.' : undefined}
      height={166}
      action={controller && beat}
    >
      {#snippet picture()}
        {#each current.processes as { input, output, stopped }, p (p)}
          <svg x="{getXPercent(p)}%" y={CENTER_Y} overflow="visible">
            <Machine width={66} isSilent={stopped && !isStale} gaze={getGaze(p)}>
              {#if output === null || isStale}
                <rect class="empty" x="-22" y="-12" width="44" height="24" rx="4" />
              {:else}
                <g data-shared-id="decision {p}" data-motion-phase="2">
                  <rect
                    class={output === 0 ? 'zero' : 'one'}
                    x="-22"
                    y="-12"
                    width="44"
                    height="24"
                    rx={output === 0 ? 12 : 3}
                  />
                  <text class={output === 0 ? 'zero' : 'one'} y="6" text-anchor="middle">
                    {output}
                  </text>
                </g>
              {/if}
            </Machine>
            <text class="lane" data-shared-id="machine {p}" y="80" text-anchor="middle">p{p}</text>
            <text class="small" y="98" text-anchor="middle">
              {isStale ? '' : stopped ? 'silent' : input === null ? '' : `has ${input}`}
            </text>
          </svg>
        {/each}
        {#each isStale ? [] : layOutPackets(current) as { id, from, text, direction, gap, row } (id)}
          <SharedElement
            name="packet {id}"
            from="machine {from}"
            x="{getXPercent(gap + 0.5)}%"
            y={16 + row * 30}
          >
            <Packet {text} width={46} height={26} {direction} />
          </SharedElement>
        {/each}
      {/snippet}
    </Stage>
  </div>
</div>

<style>
.own {
  display: grid;
  grid-template-columns: minmax(0, 1.3fr) minmax(0, 1fr);
  gap: 8px 30px;
}
.left {
  display: grid;
  grid-template-rows: 280px auto;
  gap: 8px;
}
/* The player's caption describes the run of the previous source. */
:global(.figure:has(.stale-run) .caption :is(.words, [aria-live])) {
  visibility: hidden;
}
.more {
  flex: none;
  min-height: 44px;
  min-width: 44px;
  padding: 0;
  border: 0;
  background: none;
  color: inherit;
  font: 600 15px var(--sans);
  text-decoration: underline;
  cursor: pointer;
}
.stale-run :global(.picture) {
  opacity: 0.35;
}
.row {
  min-height: 44px;
  display: flex;
  align-items: center;
  gap: 14px;
  font-size: 14px;
  line-height: 1.3;
}
.hint {
  color: var(--soft);
}
.fault {
  color: var(--danger-ink);
  font-weight: 600;
}
.verdict {
  min-height: 112px;
  font-size: 16px;
  line-height: 1.35;
}
.verdict strong {
  display: block;
  font: 800 25px / 1.15 var(--display, var(--sans));
  letter-spacing: -0.02em;
  color: var(--danger-ink);
}
.empty {
  fill: none;
  stroke: var(--eye);
  stroke-opacity: 0.6;
  stroke-dasharray: 3 3;
}
rect.zero {
  fill: var(--a-wash);
}
rect.one {
  fill: var(--b-wash);
}
.own text.zero {
  fill: var(--a-ink);
}
.own text.one {
  fill: var(--b-ink);
}
.own :is(text.zero, text.one) {
  font-size: 17px;
  font-weight: 700;
}
@container (max-width: 699px) {
  /* The editor takes what the verdict leaves, so the figure keeps its height. */
  .own {
    --code: 13px / 17px;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    height: 518px;
    gap: 4px;
  }
  :global(.pinned) .own {
    height: 310px;
  }
  .left {
    grid-template-rows: minmax(0, 1fr) auto;
    gap: 4px;
  }
  /* Lines wrap, at the same places in the text area as in the highlighted copy below it. */
  .left :global(.editor .sheet) {
    width: auto;
  }
  .left :global(.editor :is(li, textarea)) {
    padding-inline: 30px 4px;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  .left :global(.editor li::before) {
    width: 24px;
  }
  /* A pinned figure has no room for controls. */
  :global(.pinned) .row {
    display: none;
  }
  .verdict {
    min-height: 26px;
  }
  .verdict strong {
    font-size: 19px;
  }
  .verdict span {
    font-size: 14px;
  }
  .verdict:not(.partial) span,
  :global(.pinned) .verdict span {
    display: none;
  }
}
:global(.figure):has(.own) {
  --min-slide-width: 700px;
}
/* On a slide lines wrap, and a long program is cut to the part around its active line. */
@container (min-width: 700px) {
  :global([data-min-font]) .own {
    --code: 14px / 17px;
    grid-template-columns: minmax(0, 1fr) 290px;
    column-gap: 16px;
  }
  :global([data-min-font]) .verdict {
    margin-bottom: 8px;
  }
  :global([data-min-font]) .left {
    display: block;
  }
  :global([data-min-font]) .left :global(.editor) {
    box-sizing: content-box;
    max-height: calc(20 * 17px);
    overflow: hidden auto;
  }
  :global([data-min-font]) .left :global(.editor ol) {
    padding: 0;
  }
  :global([data-min-font]) .left :global(.editor .sheet) {
    width: auto;
  }
  :global([data-min-font]) .left :global(.editor li) {
    padding-inline: 80px 4px;
    text-indent: -46px;
    letter-spacing: -0.07em;
    white-space: pre-wrap;
  }
  :global([data-min-font]) .left :global(.editor li::before) {
    width: 26px;
    text-indent: 0;
  }
}
</style>
