<script lang="ts">
import Machine from '../../../drawing/Machine.svelte';
import Packet from '../../../drawing/Packet.svelte';
import { toPercent } from '../../../drawing/percent.ts';
import SharedElement from '../../../drawing/SharedElement.svelte';
import Stage from '../../../drawing/Stage.svelte';
import type { StageProps } from '../../../player/stage.ts';
import { readAnalysis, requestAnalysis } from './analysis-store.svelte.ts';
import { findDecidingStep } from './deciding-step.ts';
import ExtensionTable from './ExtensionTable.svelte';
import Glyph from './Glyph.svelte';
import { createGameView } from './game-view.ts';
import { createNetworkView } from './network-view.ts';
import { createSchedulerView, type FlpFrame } from './scheduler-view.ts';
import { VALENCY_PHRASES } from './valency-phrases.ts';

/**
 * Game stage: processes and messages in flight. The reader plays the network and may delay
 * messages.
 */
const { frame, frames, scenario, controller }: StageProps = $props();
const current = $derived(frame as FlpFrame);
const run = $derived(frames as readonly FlpFrame[]);
/** Valencies are computed for the plain model only. */
const analysis = $derived(current.state.config.hatch ? null : readAnalysis(current.state));
$effect(() => {
  if (!current.state.config.hatch) requestAnalysis(current.state);
});
const view = $derived(createSchedulerView(current, analysis));
const network = $derived(createNetworkView(current, view));
const game = $derived(createGameView(current.state, analysis));
const decidingStep = $derived(
  analysis && game.tone === 'lost' ? findDecidingStep(run, frame.index, analysis) : null,
);
/** Indices of the frames at which the reader requested a hint. */
let hintFrames = $state<readonly number[]>([]);
const isHintVisible = $derived(hintFrames.includes(frame.index));
const hasRounds = $derived(current.state.config.protocol.name === 'majority-rounds');
const activeProcess = $derived(view.rows.findIndex(({ isActive }) => isActive));
const getColumn = (p: number) => network.machines.findIndex((machine) => machine.p === p);
const getGaze = (p: number) =>
  [activeProcess < 0 ? 0 : Math.sign(getColumn(activeProcess) - getColumn(p)) * 0.9, 0.2] as const;

/** CSS pixels. */
const CENTER_Y = 92;
const ROW_HEIGHT = 31;
/** Rows of messages above and below the middle. */
const MAX_ROW_OFFSET = 3;
const getPacketWidth = (text: string) => (text.length < 3 ? 38 : text.length < 4 ? 46 : 56);
const visible = $derived(network.messages.filter(({ row }) => Math.abs(row) <= MAX_ROW_OFFSET));
const tileWidth = $derived(
  Math.min(25, 74 / Math.max(...network.machines.map((m) => m.memory.length))),
);

/** Rewinds to before the deciding step and stops the process that took it. */
function stopBefore() {
  if (!decidingStep) return;
  const { frameIndex, event } = decidingStep;
  controller?.goToFrame(frameIndex);
  controller?.act({ type: 'stop', p: event.p });
}
</script>

<Stage label={scenario.engine.caption(frame.state, frame.events)} height={236} overlay={controller && presses}>
  {#snippet picture()}
    {#each network.machines as { p, name, x, stopped, memory, decision } (p)}
      <svg x={toPercent(x)} y={CENTER_Y} overflow="visible">
        <g class="machine">
          <Machine width={88} isSilent={stopped} gaze={getGaze(p)}>
            {#if decision}
              <g data-shared-id="decision {p}" data-motion-phase="2">
                <rect class="decided" x="-36" y="-14" width="72" height="28" rx="14" />
                <text class="word" y="5.500" text-anchor="middle">{decision}</text>
              </g>
            {:else}
              {#each memory as value, i (i)}
                <g transform="translate({(i - (memory.length - 1) / 2) * (tileWidth + 1)} 0)">
                  <rect class="tile" class:empty={value === null} x={-tileWidth / 2} y="-12" width={tileWidth} height="24" rx="3" />
                  {#if value !== null}<text class="kept" y="4.500" text-anchor="middle">{value}</text>{/if}
                </g>
              {/each}
            {/if}
          </Machine>
        </g>
        <text class="lane" data-shared-id="machine {p}" y="106" text-anchor="middle">{name}</text>
        <text class="small" y="124" text-anchor="middle">{view.rows[p]!.status}</text>
      </svg>
    {/each}
    {#each visible as { id, x, row, text, direction, copies, from } (id)}
      <SharedElement name={id} from="machine {from}" x={toPercent(x)} y={CENTER_Y + row * ROW_HEIGHT}>
        <Packet {text} width={getPacketWidth(text)} height={26} {direction} />
        {#if copies > 1}<text class="small" x="30" y="4">×{copies}</text>{/if}
      </SharedElement>
    {/each}
  {/snippet}
  {#snippet panel()}
    <div class="top">
      <p class={game.tone} role="status"><strong>{game.title}.</strong> {game.lines.join(' ')}</p>
      {#if controller && analysis && game.tone === 'open'}
        <button type="button" data-name="hint" aria-pressed={isHintVisible} onclick={() => (hintFrames = isHintVisible ? hintFrames.filter((at) => at !== frame.index) : [...hintFrames, frame.index])}>
          {isHintVisible ? 'Hide the hint' : 'Hint: what is still possible'}
        </button>
      {/if}
      {#if controller && game.adversaryActions}
        <button type="button" data-name="stage" onclick={() => game.adversaryActions?.forEach(controller.act)}>Let the adversary play on</button>
      {/if}
    </div>
    {#if isHintVisible && game.valency}<p class="hint"><svg viewBox="-13 -13 26 26" width="26" height="26" aria-hidden="true"><Glyph valency={game.valency} x={0} y={0} /></svg> Here {VALENCY_PHRASES[game.valency]}. {hintFrames.length === 1 ? 'One hint' : `${hintFrames.length} hints`} so far.</p>{/if}
    {#if decidingStep}
      <section class="settled">
        <h3>The step that settled it was p{decidingStep.event.p}’s</h3>
        <ul>
          {#each [decidingStep.event, decidingStep.alternative] as option, i (i)}
            {#if option}
              <li class:not={i > 0}>
                <svg viewBox="-13 -13 26 26" width="26" height="26" aria-hidden="true"><Glyph valency={option.valency} x={0} y={0} /></svg>
                {i === 0 ? 'It took this one' : 'This one was as good, and goes the other way'}: <b>{option.name}</b> {option.description}
              </li>
            {/if}
          {/each}
        </ul>
        {#if controller}
          <p class="choices">
            <button type="button" data-name="stop-before" class="main" onclick={stopBefore}>Stop p{decidingStep.event.p} before it</button>
            <button type="button" data-name="before" onclick={() => controller.goToFrame(decidingStep.frameIndex)}>Back to before it</button>
          </p>
        {/if}
      </section>
    {/if}
    {#if hasRounds}<p class="soft">0? reports a value, and 0! proposes it.</p>{/if}
    {#if game.loop.length > 0}<p class="loop">{game.loop.join(' · ')}</p>{/if}
    {#if controller && game.tone !== 'lost'}
      <h3>What may come next</h3>
      <ul class="steps">
        {#each view.rows as row (row.p)}
          {#each row.options.filter(({ isNoOp }) => !isNoOp) as option, i (`${option.message} ${option.action.coins}`)}
            <li>
              <button type="button" data-name="step-{row.p}-{i}" onclick={() => controller.act(option.action)}>
                <b>{row.name}</b> {option.description}
                {#if isHintVisible && !option.isForbidden}<svg viewBox="-13 -13 26 26" width="24" height="24" aria-hidden="true"><Glyph valency={option.valency} x={0} y={0} /></svg>{/if}
              </button>
            </li>
          {/each}
        {/each}
        {#each view.rows.filter(({ canStop }) => canStop) as { p, name } (p)}
          <li><button type="button" data-name="stop-{p}" class="stop" onclick={() => controller.act({ type: 'stop', p })}>Stop {name}</button></li>
        {/each}
      </ul>
    {/if}
    {#if current.state.config.hatch}<ExtensionTable state={current.state} />{/if}
  {/snippet}
</Stage>

{#snippet presses()}
  <div>
    {#each visible as { id, x, row, text, to, from, message } (id)}
      <button
        type="button"
        data-name={id.replace(' ', '-')}
        aria-label="{text}, from p{from} to p{to}. Let it through."
        style="left: calc({toPercent(x)} - 31px); top: {CENTER_Y + row * ROW_HEIGHT - 15}px; width: 62px; height: 30px"
        onclick={() => controller?.act({ type: 'step', p: to, message })}
      ></button>
    {/each}
  </div>
{/snippet}

<style>
  .tile {
    fill: var(--paper);
  }
  .tile.empty {
    fill: none;
    stroke: var(--eye);
    stroke-opacity: 0.6;
    stroke-dasharray: 3 3;
  }
  .machine .kept {
    font-size: 13px;
    font-weight: 700;
    fill: var(--ink);
  }
  .decided {
    fill: var(--active);
  }
  .machine .word {
    font-size: 16px;
    font-weight: 700;
    fill: var(--on-active);
  }
  .top,
  .hint,
  .settled li,
  .choices,
  .steps {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 6px 12px;
  }
  .top {
    min-height: 44px;
    justify-content: space-between;
  }
  .top p {
    flex: 1 1 300px;
  }
  .lost strong {
    color: var(--danger-ink);
  }
  .won strong {
    color: var(--fresh-ink);
  }
  ul {
    margin: 6px 0;
    padding: 0;
    list-style: none;
  }
  .settled li {
    gap: 4px 8px;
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
  .soft {
    color: var(--soft);
  }
  .loop {
    font-family: var(--mono);
  }
  @container (max-width: 559px) {
    .machine {
      transform: scale(0.78);
    }
    .machine .kept {
      font-size: 15.5px;
      letter-spacing: -0.05em;
    }
  }
</style>
