<script lang="ts">
import Machine from '../../../drawing/Machine.svelte';
import Packet from '../../../drawing/Packet.svelte';
import { toPercent } from '../../../drawing/percent.ts';
import SharedElement from '../../../drawing/SharedElement.svelte';
import Stage from '../../../drawing/Stage.svelte';
import type { StageProps } from '../../../player/stage.ts';
import Glyph from './Glyph.svelte';
import { gameView } from './game-view.ts';
import HatchTable from './HatchTable.svelte';
import { knownOf, workOut } from './known.svelte.ts';
import { LABEL_WORDS } from './label-words.ts';
import { networkView } from './network-view.ts';
import { type FlpFrame, schedulerView } from './scheduler-view.ts';
import { settledIn } from './settled-view.ts';

/** Machines, and messages on their way. The reader is the network, and may be slow. */
const { frame, frames, scenario, controller }: StageProps = $props();
const shown = $derived(frame as FlpFrame);
const run = $derived(frames as readonly FlpFrame[]);
/** What can still be decided is worked out for the model as it is. */
const analysis = $derived(shown.state.config.hatch ? null : knownOf(shown.state));
$effect(() => {
  if (!shown.state.config.hatch) workOut(shown.state);
});
const view = $derived(schedulerView(shown, analysis));
const network = $derived(networkView(shown, view));
const game = $derived(gameView(shown.state, analysis));
const settled = $derived(
  analysis && game.tone === 'lost' ? settledIn(run, frame.index, analysis) : null,
);
/** The frames at which the reader has asked what is still possible. */
let hints = $state<readonly number[]>([]);
const hinted = $derived(hints.includes(frame.index));
const rounds = $derived(shown.state.config.protocol.name === 'majority-rounds');
const mover = $derived(view.rows.findIndex(({ touched }) => touched));
const placeOf = (p: number) => network.machines.findIndex((machine) => machine.p === p);
const look = (p: number) =>
  [mover < 0 ? 0 : Math.sign(placeOf(mover) - placeOf(p)) * 0.9, 0.2] as const;

/** CSS pixels. */
const MIDDLE = 92;
const ROW = 31;
/** Rows of messages above and below the middle. */
const MOST = 3;
const widthOf = (text: string) => (text.length < 3 ? 38 : text.length < 4 ? 46 : 56);
const visible = $derived(network.messages.filter(({ row }) => Math.abs(row) <= MOST));
const tile = $derived(Math.min(25, 74 / Math.max(...network.machines.map((m) => m.memory.length))));

/** Goes back to before the step that settled it, and stops whoever took it. */
function stopBefore() {
  if (!settled) return;
  const { at, took } = settled;
  controller?.goToFrame(at);
  controller?.act({ type: 'stop', p: took.p });
}
</script>

<Stage label={scenario.engine.caption(frame.state, frame.events)} height={236} overlay={controller && presses}>
  {#snippet picture()}
    {#each network.machines as { p, name, x, stopped, memory, decided } (p)}
      <svg x={toPercent(x)} y={MIDDLE} overflow="visible">
        <g class="machine">
          <Machine width={88} isSilent={stopped} gaze={look(p)}>
            {#if decided}
              <g data-shared-id="decision {p}" data-motion-phase="2">
                <rect class="decided" x="-36" y="-14" width="72" height="28" rx="14" />
                <text class="word" y="5.500" text-anchor="middle">{decided}</text>
              </g>
            {:else}
              {#each memory as value, i (i)}
                <g transform="translate({(i - (memory.length - 1) / 2) * (tile + 1)} 0)">
                  <rect class="tile" class:empty={value === null} x={-tile / 2} y="-12" width={tile} height="24" rx="3" />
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
    {#each visible as { id, x, row, text, way, copies, from } (id)}
      <SharedElement name={id} from="machine {from}" x={toPercent(x)} y={MIDDLE + row * ROW}>
        <Packet {text} width={widthOf(text)} height={26} direction={way} />
        {#if copies > 1}<text class="small" x="30" y="4">×{copies}</text>{/if}
      </SharedElement>
    {/each}
  {/snippet}
  {#snippet panel()}
    <div class="top">
      <p class={game.tone} role="status"><strong>{game.title}.</strong> {game.lines.join(' ')}</p>
      {#if controller && analysis && game.tone === 'open'}
        <button type="button" data-name="hint" aria-pressed={hinted} onclick={() => (hints = hinted ? hints.filter((at) => at !== frame.index) : [...hints, frame.index])}>
          {hinted ? 'Hide the hint' : 'Hint: what is still possible'}
        </button>
      {/if}
      {#if controller && game.stage}
        <button type="button" data-name="stage" onclick={() => game.stage?.forEach(controller.act)}>Let the adversary play on</button>
      {/if}
    </div>
    {#if hinted && game.label}<p class="hint"><svg viewBox="-13 -13 26 26" width="26" height="26" aria-hidden="true"><Glyph label={game.label} x={0} y={0} /></svg> Here {LABEL_WORDS[game.label]}. {hints.length === 1 ? 'One hint' : `${hints.length} hints`} so far.</p>{/if}
    {#if settled}
      <section class="settled">
        <h3>The step that settled it was p{settled.took.p}’s</h3>
        <ul>
          {#each [settled.took, settled.other] as chip, i (i)}
            {#if chip}
              <li class:not={i > 0}>
                <svg viewBox="-13 -13 26 26" width="26" height="26" aria-hidden="true"><Glyph label={chip.label} x={0} y={0} /></svg>
                {i === 0 ? 'It took this one' : 'This one was as good, and goes the other way'}: <b>{chip.name}</b> {chip.what}
              </li>
            {/if}
          {/each}
        </ul>
        {#if controller}
          <p class="choices">
            <button type="button" data-name="stop-before" class="main" onclick={stopBefore}>Stop p{settled.took.p} before it</button>
            <button type="button" data-name="before" onclick={() => controller.goToFrame(settled.at)}>Back to before it</button>
          </p>
        {/if}
      </section>
    {/if}
    {#if rounds}<p class="soft">0? reports a value, and 0! proposes it.</p>{/if}
    {#if game.loop.length > 0}<p class="loop">{game.loop.join(' · ')}</p>{/if}
    {#if controller && game.tone !== 'lost'}
      <h3>What may come next</h3>
      <ul class="steps">
        {#each view.rows as row (row.p)}
          {#each row.chips.filter(({ idle }) => !idle) as chip, i (`${chip.message} ${chip.action.coins}`)}
            <li>
              <button type="button" data-name="step-{row.p}-{i}" onclick={() => controller.act(chip.action)}>
                <b>{row.name}</b> {chip.what}
                {#if hinted && !chip.barred}<svg viewBox="-13 -13 26 26" width="24" height="24" aria-hidden="true"><Glyph label={chip.label} x={0} y={0} /></svg>{/if}
              </button>
            </li>
          {/each}
        {/each}
        {#each view.rows.filter(({ mayStop }) => mayStop) as { p, name } (p)}
          <li><button type="button" data-name="stop-{p}" class="stop" onclick={() => controller.act({ type: 'stop', p })}>Stop {name}</button></li>
        {/each}
      </ul>
    {/if}
    {#if shown.state.config.hatch}<HatchTable state={shown.state} />{/if}
  {/snippet}
</Stage>

{#snippet presses()}
  <div>
    {#each visible as { id, x, row, text, to, from, message } (id)}
      <button
        type="button"
        data-name={id.replace(' ', '-')}
        aria-label="{text}, from p{from} to p{to}. Let it through."
        style="left: calc({toPercent(x)} - 31px); top: {MIDDLE + row * ROW - 15}px; width: 62px; height: 30px"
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
