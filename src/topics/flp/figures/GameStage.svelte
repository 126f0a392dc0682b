<script lang="ts">
import Legend from '#drawing/Legend.svelte';
import type { StageProps } from '#player/stage.ts';
import type { flpEngine } from '../engine/run/engine.ts';
import { readAnalysis, requestAnalysis } from './analysis-store.svelte.ts';
import { findDecidingStep } from './deciding-step.ts';
import ExtensionTable from './ExtensionTable.svelte';
import Glyph from './Glyph.svelte';
import { createGameView } from './game-view.ts';
import NetworkStage from './NetworkStage.svelte';
import { createSchedulerView } from './scheduler-view.ts';
import { VALENCY_PHRASES } from './valency-phrases.ts';

/** Network with a panel of the game's status, hints and next events. */
const { frame, frames, scenario, controller }: StageProps<typeof flpEngine> = $props();
/** Valencies are computed for the plain model only. */
const analysis = $derived(frame.state.config.hatch ? null : readAnalysis(frame.state));
$effect(() => {
  if (!frame.state.config.hatch) requestAnalysis(frame.state);
});
const view = $derived(createSchedulerView(frame, analysis));
const game = $derived(createGameView(frame.state, analysis));
const decidingStep = $derived(
  analysis && game.tone === 'lost' ? findDecidingStep(frames, frame.index, analysis) : null,
);
/** Indices of the frames at which the reader requested a hint. */
let hintFrames = $state<readonly number[]>([]);
const isHintVisible = $derived(hintFrames.includes(frame.index));
const hasRounds = $derived(frame.state.config.protocol.name === 'majority-rounds');
/** Height of the panel at the highest frame of the article's runs, by protocol. */
const PANEL_HEIGHTS = { commit: { narrow: 196 }, rounds: { wide: 312, narrow: 494 } } as const;

/** Rewinds to before the deciding step and stops the process that took it. */
function stopBefore() {
  if (!decidingStep) return;
  const { frameIndex, event } = decidingStep;
  controller?.goToFrame(frameIndex);
  controller?.act({ type: 'stop', p: event.p });
}
</script>

<NetworkStage
  {frame}
  {frames}
  {scenario}
  {controller}
  outcome={game.tone === 'won' ? game.title : undefined}
  parts={{
    panel,
    legend,
    panelWidth: 420,
    panelHeight: hasRounds ? PANEL_HEIGHTS.rounds : PANEL_HEIGHTS.commit,
  }}
/>

{#snippet legend()}
  <Legend
    colours={[
      ['active', 'message in flight'],
      ['paper', 'what a process knows'],
    ]}
  >
    {#if hasRounds}<li><b>0?</b> reports 0</li>
      <li><b>0!</b> proposes 0</li>{/if}
  </Legend>
{/snippet}

{#snippet panel()}
  <div class="game">
    <div class="top">
      <p class={game.tone} role="status"><strong>{game.title}.</strong> {game.lines.join(' ')}</p>
      {#if controller && analysis && game.tone === 'open'}
        <button
          type="button"
          data-name="hint"
          aria-pressed={isHintVisible}
          onclick={() =>
            (hintFrames = isHintVisible
              ? hintFrames.filter((at) => at !== frame.index)
              : [...hintFrames, frame.index])}
        >
          {isHintVisible ? 'Hide the hint' : 'Hint: what is still possible'}
        </button>
      {/if}
      {#if controller && game.adversaryActions}
        <button
          type="button"
          data-name="stage"
          onclick={() => game.adversaryActions?.forEach(controller.act)}
        >
          Let the adversary play on
        </button>
      {/if}
    </div>
    {#if isHintVisible && game.valency}<p class="hint">
        <svg viewBox="-13 -13 26 26" width="26" height="26" aria-hidden="true">
          <Glyph valency={game.valency} x={0} y={0} />
        </svg>
        Here {VALENCY_PHRASES[game.valency]}. {hintFrames.length === 1
          ? 'One hint'
          : `${hintFrames.length} hints`} so far.
      </p>{/if}
    {#if decidingStep}
      <section class="settled">
        <h3>The step that settled it was p{decidingStep.event.p}’s</h3>
        <ul>
          {#each [decidingStep.event, decidingStep.alternative] as option, i (i)}
            {#if option}
              <li class:not={i > 0}>
                <svg viewBox="-13 -13 26 26" width="26" height="26" aria-hidden="true">
                  <Glyph valency={option.valency} x={0} y={0} />
                </svg>
                {i === 0 ? 'It took this one' : 'This one was as good, and goes the other way'}:
                <b>{option.name}</b>
                {option.description}
              </li>
            {/if}
          {/each}
        </ul>
        {#if controller}
          <p class="choices">
            <button type="button" data-name="stop-before" class="main" onclick={stopBefore}>
              Stop p{decidingStep.event.p} before it
            </button>
            <button
              type="button"
              data-name="before"
              onclick={() => controller.goToFrame(decidingStep.frameIndex)}
            >
              Back to before it
            </button>
          </p>
        {/if}
      </section>
    {/if}
    {#if game.loop.length > 0}<p class="loop">{game.loop.join(' · ')}</p>{/if}
    {#if controller && game.tone !== 'lost'}
      <h3>What may come next</h3>
      <ul class="steps">
        {#each view.rows as row (row.p)}
          {#each row.options.filter(({ isNoOp }) => !isNoOp) as option, i (`${option.message} ${option.action.coins}`)}
            <li>
              <button
                type="button"
                data-name="step-{row.p}-{i}"
                onclick={() => controller.act(option.action)}
              >
                <b>{row.name}</b>
                {option.description}
                {#if isHintVisible && !option.isForbidden}<svg
                    viewBox="-13 -13 26 26"
                    width="24"
                    height="24"
                    aria-hidden="true"
                  >
                    <Glyph valency={option.valency} x={0} y={0} />
                  </svg>{/if}
              </button>
            </li>
          {/each}
        {/each}
        {#each view.rows.filter(({ canStop }) => canStop) as { p, name } (p)}
          <li>
            <button
              type="button"
              data-name="stop-{p}"
              class="stop"
              onclick={() => controller.act({ type: 'stop', p })}
            >
              Stop {name}
            </button>
          </li>
        {/each}
      </ul>
    {/if}
    {#if frame.state.config.hatch}<ExtensionTable state={frame.state} />{/if}
  </div>
{/snippet}

<style>
.top,
.hint,
.settled li,
.choices,
.steps {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 4px;
}
.top {
  justify-content: space-between;
}
.top p {
  flex: 1 1 auto;
}
.lost strong {
  color: var(--danger-ink);
}
.won strong {
  color: var(--fresh-ink);
}
ul {
  margin: 4px 0 0;
  padding: 0;
  list-style: none;
}
.settled li {
  gap: 0 6px;
}
li {
  margin: 0;
}
h3 {
  margin-top: 6px;
}
button {
  padding: 0 8px;
}
.not {
  color: var(--soft);
}
.main {
  border-color: var(--danger);
  background: var(--danger);
  color: var(--on-danger);
}
.steps button {
  display: inline-flex;
  align-items: center;
  gap: 6px;
  font-weight: 400;
}
.stop {
  border-color: var(--danger);
  color: var(--danger-ink);
}
.loop {
  font: 12px / 1.35 var(--mono);
}
.game {
  --control-height: 44px;
}
@media (pointer: fine) and (min-width: 940px) {
  .game {
    --control-height: 30px;
  }
}
</style>
