<script lang="ts">
import { attachArrowKeys } from '../../../drawing/arrow-keys.ts';
import Machine from '../../../drawing/Machine.svelte';
import { toPercent } from '../../../drawing/percent.ts';
import SharedElement from '../../../drawing/SharedElement.svelte';
import Stage from '../../../drawing/Stage.svelte';
import type { StageProps } from '../../../player/stage.ts';
import Glyph from './Glyph.svelte';
import { HEIGHT, marksOf } from './graph-drawing.ts';
import { foundOf, knownOf, workOut } from './known.svelte.ts';
import { LABEL_WORDS } from './label-words.ts';
import ProcessCard from './ProcessCard.svelte';
import { type FlpFrame, schedulerView } from './scheduler-view.ts';
import { shortened, whyView } from './why-view.ts';

/** Every configuration that can come of the run, and the processes whose steps lead through them. */
const { frame, frames, scenario, controller }: StageProps = $props();
const shown = $derived(frame as FlpFrame);
const run = $derived(frames as readonly FlpFrame[]);
const analysis = $derived(knownOf(shown.state));
const view = $derived(schedulerView(shown, analysis));
$effect(() => {
  workOut(shown.state);
});
/** Whether what can be decided is hidden, to be guessed first. */
let hidden = $state(false);
const marks = $derived(marksOf(shown, run, analysis, foundOf(shown.state)));
const here = $derived(marks.nodes.find(({ current }) => current));
const why = $derived(analysis && whyView(shown.state, analysis, controller?.selection.node));
const first = (p: number) =>
  view.rows.slice(0, p).reduce((sum, { chips }) => sum + chips.length, 0);
/** Processes look at the one that has moved. */
const mover = $derived(view.rows.findIndex(({ touched }) => touched));
const look = (p: number) =>
  [mover < 0 || mover === p ? 0.5 : Math.sign(mover - p) * 0.9, 0] as const;
</script>

<Stage label={scenario.engine.caption(frame.state, frame.events)} height={HEIGHT} overlay={controller && presses}>
  {#snippet picture()}
    {#each marks.edges as { from, to, kind }, i (`${i} ${kind}`)}
      <line class="edge {hidden && kind !== 'run' ? 'plain' : kind}" x1={toPercent(from.x)} y1={from.y} x2={toPercent(to.x)} y2={to.y} />
    {/each}
    <g class="processes">
      {#each view.rows as { p, name, stopped, output } (p)}
        <g transform="translate({24 + p * 50} 42)">
          <Machine width={40} isSilent={stopped} gaze={look(p)}>
            <text class="name" y="5" text-anchor="middle">{name}</text>
          </Machine>
          {#if output !== null}
            <g data-shared-id="decision {p}" transform="translate(17 -32) scale(1.42)">
              <Glyph label={output === 0 ? 'zero' : 'one'} x={0} y={0} r={7.5} />
            </g>
          {/if}
        </g>
      {/each}
    </g>
    {#each marks.nodes.filter(({ current }) => !current) as { id, x, y, label, on, node } (id)}
        <svg x={toPercent(x)} {y} overflow="visible">
          {#if node === controller?.selection.node}<circle class="picked" r="13" />{/if}
          <Glyph label={hidden ? null : label} x={0} y={0} r={on === 'run' ? 8 : 6.5} />
        </svg>
    {/each}
    {#each marks.events as { name, x, y }, i (i)}
      <text class="event small mono" data-shared-id="event {i}" data-motion-phase="2" x={toPercent(x)} y={y - 12} text-anchor="middle">{name}</text>
    {/each}
    {#if here}
      <SharedElement name="here" x={toPercent(here.x)} y={here.y}>
        <circle class="here" r="21" />
        <Glyph label={hidden ? null : here.label} x={0} y={0} r={13} />
        {#if here.critical && !hidden}<text class="critical" y="38" text-anchor="middle">critical</text>{/if}
      </SharedElement>
    {/if}
  {/snippet}
  {#snippet panel()}
    <div class="top">
      <p>{marks.title}. {view.label && !hidden ? `Here ${LABEL_WORDS[view.label]}. ` : ''}{view.promise}</p>
      {#if controller}
        <button type="button" data-name="hide" aria-pressed={hidden} onclick={() => (hidden = !hidden)}>
          {hidden ? 'Show what can be decided' : 'Hide what can be decided'}
        </button>
      {/if}
    </div>
    <div class="cards" data-arrows="" {@attach controller && attachArrowKeys(1)}>
      {#each view.rows as row (row.p)}
        <ProcessCard
          {row}
          {hidden}
          first={first(row.p)}
          onstep={controller && ((chip) => controller.act(chip.action))}
          onstop={controller && (() => controller.act({ type: 'stop', p: row.p }))}
        />
      {/each}
    </div>
    {#if why && !hidden}
      <h3>{why.title}</h3>
      {#each why.lines as { value, names, actions } (value)}
        <p class="why">
          <svg viewBox="-11 -11 22 22" width="22" height="22" aria-hidden="true"><Glyph label={value === 0 ? 'zero' : 'one'} x={0} y={0} r={8} /></svg>
          {#if names === null}no schedule decides {value} any more
          {:else if names.length === 0}has been decided
          {:else}
            <span class="schedule-text">{shortened(names, 60)}</span>
            {#if controller && actions.length > 0}
              <button type="button" data-name="why-{value}" aria-label="Play it: the shortest way to {value}, {names.join(' ')}" onclick={() => actions.forEach(controller.act)}>Play it</button>
            {/if}
          {/if}
        </p>
      {/each}
    {/if}
  {/snippet}
</Stage>

{#snippet presses()}
  <div>
    {#each marks.nodes as { id, node, x, y, label } (id)}
      <button
        type="button"
        tabindex="-1"
        data-name="node-{id}"
        aria-label="Configuration {node}: {hidden || !label ? 'not shown' : LABEL_WORDS[label]}"
        style="left: calc({toPercent(x)} - 12px); top: {y - 12}px; width: 24px; height: 24px"
        onclick={() => controller?.select('node', node === controller.selection.node ? null : node)}
      ></button>
    {/each}
  </div>
{/snippet}

<style>
  /* Legible on the lines that it stands on. */
  .event {
    stroke: var(--board);
    stroke-width: 5px;
    paint-order: stroke;
  }
  .edge {
    stroke: var(--edge);
  }
  .run {
    stroke: var(--accent);
    stroke-width: 5;
    stroke-linecap: round;
  }
  .ahead {
    stroke: var(--accent);
    stroke-width: 1.6;
    stroke-dasharray: 5 4;
  }
  /* Who is asked what will happen is not shown it. */
  :global(html[data-js]:not([data-controls]) .inviting) .ahead {
    stroke: var(--edge);
    stroke-width: 1;
    stroke-dasharray: none;
  }
  .zero {
    stroke: var(--a);
    stroke-width: 3;
  }
  .one {
    stroke: var(--b);
    stroke-width: 3;
  }
  .gone {
    opacity: 0.35;
    stroke-dasharray: 2 4;
  }
  .here {
    fill: var(--card);
    stroke: var(--accent);
    stroke-width: 3;
  }
  .picked {
    fill: none;
    stroke: var(--accent);
    stroke-width: 2;
  }
  .name {
    font-size: 17px;
    font-weight: 700;
  }
  .critical {
    font-weight: 700;
    fill: var(--accent);
  }
  .top,
  .why {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 6px 14px;
  }
  .why {
    justify-content: start;
  }
  .schedule-text {
    font-family: var(--mono);
  }
  .cards {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 270px), 1fr));
    gap: 12px;
    margin: 10px 0 14px;
  }
  @container (max-width: 559px) {
    .processes {
      transform: scale(0.72);
    }
    .event {
      display: none;
    }
  }
</style>
