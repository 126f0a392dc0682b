<script lang="ts">
import CodeEditor from '../../../drawing/CodeEditor.svelte';
import Machine from '../../../drawing/Machine.svelte';
import Packet from '../../../drawing/Packet.svelte';
import SharedElement from '../../../drawing/SharedElement.svelte';
import Stage from '../../../drawing/Stage.svelte';
import { formatInteger } from '../../../lab/format.ts';
import { Job } from '../../../player/job.svelte.ts';
import type { StageProps } from '../../../player/stage.ts';
import type { ClassifyProgress } from '../engine/classify.ts';
import type { OwnState } from '../engine/own/engine.ts';
import { LIMITS } from '../engine/own/limits.ts';
import { judgeText } from '../own-client.ts';
import { ownScenario, ownScenarios } from '../own-scenarios.ts';
import { packetsOf, verdictWords } from './own-view.ts';

/** A text that a reader may change, and three machines that run it. */
const { frame, frames, scenario, controller }: StageProps = $props();
const shown = $derived(frame.state as OwnState);
/** What the reader is writing, for the text that it began with. */
let draft = $state.raw<{ readonly of: string; readonly text: string } | null>(null);
const text = $derived(draft?.of === shown.text ? draft.text : shown.text);
/** Whether the run belongs to another text than the one that stands there. */
const isStale = $derived(text !== shown.text);
const verdict = $derived(shown.verdict && !isStale ? verdictWords(shown.verdict) : null);
let fault = $state.raw<{
  readonly text: string;
  readonly words: string;
  readonly line: number | null;
} | null>(null);
const wrong = $derived(fault?.text === text ? fault : null);
const job = new Job<ClassifyProgress>();

const JAVASCRIPT =
  /(\/\/.*)|('[^']*'|"[^"]*"|`[^`]*`)|\b(function|return|if|else|const|let|for|of|while|null|true|false)\b/g;

const placeOf = (p: number) => 14 + 36 * p;
const look = (p: number) =>
  [shown.mover === null ? 0 : Math.sign(shown.mover - p) * 0.9, 0.2] as const;
const MIDDLE = 64;

async function show(next: typeof scenario) {
  await controller?.open(next);
  controller?.playToEnd('through');
}

function beat() {
  const asked = text;
  const template = ownScenarios.find(({ config }) => config.text === asked);
  if (template) show(template);
  else if (asked === shown.text && frames.length > 1) {
    controller?.goToFrame(0);
    controller?.playToEnd('through');
  } else {
    job.start(
      (_, report, signal) => judgeText(asked, report, signal),
      (answer) => {
        if ('moves' in answer) show(ownScenario(asked, answer.moves));
        else fault = { text: asked, words: answer.fault, line: answer.line };
      },
    );
  }
}
</script>

<div class="own">
  <div class="left">
    <CodeEditor label="One machine’s step, as JavaScript" tokenPattern={JAVASCRIPT} {text} activeLines={text === shown.text ? shown.lines : []} errorLine={wrong?.line ?? null} editable={controller !== undefined} oninput={(text) => (draft = { of: shown.text, text: text.slice(0, LIMITS.text) })} />
    {#if controller}
      <div class="row">
        <button type="button" class="beat" data-name="beat" disabled={job.busy} onclick={beat}>Beat it</button>
        {#if job.busy}
          <span role="status">{formatInteger(job.progress?.configurations ?? 0)} positions so far</span>
        {:else if wrong}
          <span class="fault" role="alert">{wrong.words}</span>
        {:else if job.error}
          <span class="fault" role="alert">{job.error.message}</span>
        {:else}
          <span class="hint">It runs in this page, and nothing is sent.</span>
        {/if}
      </div>
    {/if}
  </div>
  <div class="right" class:stale={isStale}>
    <div class="verdict" role="status">
      {#if verdict}<strong>{verdict.title}</strong><span>{verdict.line}</span>{/if}
    </div>
    <Stage label={scenario.engine.caption(shown, frame.events)} height={166}>
      {#snippet picture()}
        {#each shown.machines as { input, output, stopped }, p (p)}
          <svg x="{placeOf(p)}%" y={MIDDLE} overflow="visible">
            <Machine width={66} isSilent={stopped} gaze={look(p)}>
              {#if output === null}
                <rect class="empty" x="-22" y="-12" width="44" height="24" rx="4" />
              {:else}
                <g data-shared-id="decision {p}" data-motion-phase="2">
                  <rect class={output === 0 ? 'zero' : 'one'} x="-22" y="-12" width="44" height="24" rx={output === 0 ? 12 : 3} />
                  <text class={output === 0 ? 'zero' : 'one'} y="6" text-anchor="middle">{output}</text>
                </g>
              {/if}
            </Machine>
            <text class="lane" data-shared-id="machine {p}" y="80" text-anchor="middle">p{p}</text>
            <text class="small" y="98" text-anchor="middle">{stopped ? 'silent' : input === null ? '' : `has ${input}`}</text>
          </svg>
        {/each}
        {#each packetsOf(shown) as { id, from, text, way, gap, row } (id)}
          <SharedElement name="packet {id}" from="machine {from}" x="{placeOf(gap + 0.5)}%" y={16 + row * 30}>
            <Packet {text} width={46} height={26} direction={way} />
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
  .stale :global(.picture) {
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
  .beat {
    flex: none;
    min-height: 44px;
    padding: 0 20px;
    border: 0;
    border-radius: 6px;
    background: var(--danger);
    color: var(--on-danger);
    font: 700 17px var(--sans);
    cursor: pointer;
  }
  .beat:disabled {
    opacity: 0.6;
  }
  :global(.inviting) .row {
    visibility: hidden;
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
    .own {
      grid-template-columns: minmax(0, 1fr);
      gap: 4px;
    }
    .left {
      grid-template-rows: 120px auto;
      gap: 4px;
    }
    /* Beside the text that speaks of it there is room for what is seen alone. */
    :global(.folded) .row {
      display: none;
    }
    .verdict {
      min-height: 26px;
    }
    .verdict strong {
      font-size: 19px;
    }
    .verdict span {
      display: none;
    }
  }
</style>
