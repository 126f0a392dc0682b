<script lang="ts">
import type { Snippet } from 'svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import type { StageParts } from '#drawing/panel-outlet.svelte.ts';
import Stage from '#drawing/Stage.svelte';
import TwoLayouts from '#drawing/TwoLayouts.svelte';
import { hold } from '#player/motion/hold.svelte.ts';
import { getStage } from '#player/stage-context.ts';
import type { flpEngine } from '../../engine/run/engine.ts';
import { findReceived } from '../../engine/run/rules.ts';
import type { FlpState } from '../../engine/run/types.ts';
import type { Valency } from '../../engine/valency.ts';
import { readAnalysis, readValency, requestAnalysis } from '../analysis-store.svelte.ts';
import { listProcesses } from '../configuration/configuration-view.ts';
import ProcessCard from '../configuration/ProcessCard.svelte';
import { formatValency } from '../valency-style.ts';
import { AdversaryPlay } from './adversary-play.svelte.ts';
import GameButtons from './GameButtons.svelte';
import GameKey from './GameKey.svelte';
import GameStatus from './GameStatus.svelte';
import HintPath from './HintPath.svelte';
import LanesLegend from './LanesLegend.svelte';
import LanesPicture from './LanesPicture.svelte';
import { createAxes, type LaneAxes, WIDE_HEIGHT } from './lane-axes.ts';
import { DECISION_RULE } from './lanes-scene.ts';
import { createLanesView } from './lanes-view.ts';
import MessageTray from './MessageTray.svelte';
import { listChips } from './tray-view.ts';
import ValencyStrip from './ValencyStrip.svelte';

/** A run of majority rounds: its past on one lane per process, and the messages in flight as buttons. */
interface Props extends StageParts {
  /** Controls beside the score of the game. */
  children?: Snippet;
}
const { children, ...parts }: Props = $props();
const stage = getStage<typeof flpEngine>();
const { frame, frames, scenario, controller } = $derived(stage);
const { state } = $derived(frame);
const play = new AdversaryPlay(stage);

/** CSS pixels. */
const STRIP_HEIGHT = 62;
const DESCRIBED_STEPS = 6;
/** More messages in one lane need the room of the decision rule. */
const MAX_CHIPS_BESIDE_RULE = 3;

const showsValency = $derived(!state.config.hidesValency);
$effect(() => {
  if (showsValency) requestAnalysis(state);
});
const read = (each: FlpState) => (showsValency ? readValency(each) : undefined);

const valencies = $derived.by((): readonly Valency[] => {
  if (!showsValency) return [];
  const hasCrash = frames.at(-1)!.state.stopped.includes(true);
  return ['zero', 'one', 'bivalent', ...(hasCrash ? (['blocked'] as const) : [])];
});

/** A run that an article tells. On a phone its lanes are higher, and its tray is in the panel. */
const isStory = $derived(
  Boolean(scenario.opening ?? state.config.hatch) && !parts.panel && !parts.settings,
);

const run = $derived(frames.slice(0, frame.index + 1));
const view = $derived(createLanesView(run));
const wide = $derived(createAxes(view, 'wide'));
const narrow = $derived(createAxes(view, 'narrow', isStory));
/** The lanes record a step when its message has arrived. */
const getPast = hold(() => ({ view, wide, narrow }));
const past = $derived(getPast());
const processes = $derived(listProcesses(frame));
const lanes = $derived(processes.map(({ p }) => listChips(state, p, read)));
const hinted = $derived.by(() => {
  const action = controller?.hintedAction;
  return action?.type === 'step' ? findReceived(state, action) : (play.hint?.message ?? null);
});
/** A scenario with a story of its own keeps that story's button until the reader moves. */
const isPlayer = $derived(!scenario.opening || controller?.isOwnRun === true);
const hasButtons = $derived(play.outcome && controller && isPlayer);
/** The simulator opens with the game, whose player may not have read the article. */
const explainsTerms = $derived(play.outcome !== null && !scenario.opening);

/** Process that has taken the current step. */
const actor = $derived(view.steps.find(({ step }) => step === view.now)?.p ?? 0);

/** Returns the place of the current step as a CSS `inset`. */
function placeCurrentStep(axes: LaneAxes): string {
  const { x, y } = axes.place(axes.getTime(view.now), actor);
  return `${y}px auto auto ${x}`;
}

describePicture(() => {
  const valency = read(state);
  return {
    Configuration: valency !== undefined && formatValency(valency),
    'Steps taken': state.steps,
    'Latest deliveries': view.steps
      .slice(-DESCRIBED_STEPS)
      .flatMap(({ p, arrow, result }) =>
        arrow ? `p${arrow.from} to p${p}: ${arrow.text}, ${result || 'late, ignored'}` : [],
      ),
    Cycle: view.cycle && `the configuration is the same as after step ${view.cycle.start}`,
  };
});
</script>

{#snippet messages(isStill: boolean)}
  <MessageTray
    {state}
    {lanes}
    {hinted}
    due={play.outcome === 'playing' ? state.buffer[0] : undefined}
    act={controller?.act}
    {isStill}
  />
{/snippet}

{#snippet foldedTray()}
  <div class="folded-tray">
    <p>Messages in flight</p>
    {@render messages(true)}
  </div>
{/snippet}

{#snippet buttons()}<GameButtons {play} />{/snippet}

{#if play.outcome}<GameStatus {run} outcome={play.outcome} {isPlayer} {children} />{/if}
<div
  class={[
    'lanes',
    {
      'is-story': isStory,
      'is-tall': past.view.cycle || isStory,
      'is-won': past.view.cycle && play.outcome === 'won',
    },
  ]}
  style:--past-height="{past.narrow.height}px"
  aria-busy={(showsValency && !readAnalysis(state)) || undefined}
>
  <div class="processes">
    {#each processes as process (process.p)}<ProcessCard {process} isLarge={false} />{/each}
  </div>
  {#if showsValency}<p class="strip-name">Configuration</p>{/if}
  <Stage
    {...parts}
    {...isStory && { panel: foldedTray, panelPlace: 'below' }}
    height={WIDE_HEIGHT + (showsValency ? STRIP_HEIGHT : 0)}
    action={hasButtons ? buttons : undefined}
    remark={play.remark}
  >
    {#snippet picture()}
      <rect class="past" width="100%" height={WIDE_HEIGHT} />
      <TwoLayouts>
        {#snippet children(layout)}
          <LanesPicture view={past.view} axes={past[layout]} />
          {#if showsValency && layout === 'wide'}
            <ValencyStrip view={past.view} axes={past.wide} readValency={read} />
          {/if}
        {/snippet}
      </TwoLayouts>
    {/snippet}
    {#snippet overlay()}
      {const received = $derived(state.visit?.received)}
      <i
        class="now"
        hidden={frame.action?.type !== 'step'}
        data-shared-id="step {state.steps}"
        data-from={received ? `message ${received.id}` : `start ${actor}`}
        style:--wide={placeCurrentStep(wide)}
        style:--narrow={placeCurrentStep(narrow)}
      ></i>
    {/snippet}
    {#snippet legend()}
      <LanesLegend {valencies} {explainsTerms} isGame={play.outcome !== null} />
    {/snippet}
  </Stage>
  <div class="tray">
    <p>
      Messages in flight{#if showsValency}<span>
          , oldest first. A symbol shows where a delivery leads.
        </span>{/if}
    </p>
    {@render messages(false)}
  </div>
  {#if explainsTerms && frame.index === 0 && !play.hint}
    <GameKey maxDelay={state.config.maxDelay!} />
  {:else if play.hint}
    <HintPath {state} hint={play.hint} />
  {:else if showsValency}
    <p
      class={[
        'decision-rule',
        {
          'has-room':
            !past.view.cycle &&
            !isStory &&
            lanes.every(({ length }) => length <= MAX_CHIPS_BESIDE_RULE),
        },
      ]}
    >
      {DECISION_RULE}
    </p>
  {/if}
</div>

<style>
.lanes {
  --chip-width: max(118px, 8.2 * var(--min-font, 0px));
  --columns: 2;
  display: grid;
  grid-template:
    'processes past tray' 308px
    'name past hint' auto / max(136px, 9.2 * var(--min-font, 0px)) minmax(0, 1fr)
    min(var(--columns) * (var(--chip-width) + 6px) + 6px, var(--max-tray-width, 100%));
}
.lanes > :global(.sheet) {
  grid-area: past;
}
.lanes > :global(:is(.legend, .panel)) {
  grid-column: 1 / -1;
}
/* A game's page has no height to spare. */
:global(.game) .lanes > :global(.legend) {
  display: none;
}
.processes,
.tray {
  display: grid;
  grid-template-rows: repeat(3, 96px);
}
.processes {
  grid-area: processes;
  align-items: center;
  padding: 20px 4px 0;
  border-radius: 4px 0 0 4px;
  background: var(--card);
}
.tray {
  grid-area: tray;
  grid-template-rows: 17px repeat(3, 96px);
}
p {
  margin: 0;
  font-size: 13px;
  font-weight: 700;
  line-height: 1.3;
  color: var(--soft);
  white-space: nowrap;
}
.tray p {
  padding-left: 7px;
}
/* Enlarged text has to clear the tag of a due message. */
:global([data-min-font]) .tray p {
  margin-top: -2px;
  line-height: 1;
}
.tray span {
  display: none;
}
.strip-name {
  grid-area: name;
  padding: 10px 12px;
}
.decision-rule {
  grid-area: hint;
  padding: 9px 0 0 7px;
  color: var(--ink);
  white-space: normal;
}
.past {
  fill: var(--card);
}
.now {
  position: absolute;
  inset: var(--wide);
  width: 20px;
  height: 20px;
  margin: -10px;
  border: 4px solid var(--active);
  border-radius: 50%;
  box-shadow: 0 0 0 1px var(--active-line);
}
/* Only a narrow figure in an article shows its panel. */
:global(.figure .side > .state):has(.folded-tray) {
  display: none;
}
.folded-tray {
  display: grid;
  grid-template: 16px 150px / repeat(3, minmax(0, 1fr));
  margin-inline: -8px;

  & > :global(.lane) {
    overflow: hidden auto;
  }
}
/* Beside an article's text, the closed cycle takes the room of one column of messages. */
@container (660px <= width < 900px) {
  @media not (pointer: coarse) {
    :global(.teaching) .is-won {
      --columns: 1;

      .decision-rule {
        font-size: 12px;
        font-weight: 400;
      }
    }
  }
}
@container (min-width: 900px) {
  .lanes {
    --columns: 3;
  }
}
@container (min-width: 1080px) {
  .lanes {
    --columns: 4;
    /* Firefox applies this query to the zoomed width of an expanded figure, which has less room. */
    --max-tray-width: 47%;
  }
  .tray span {
    display: inline;
  }
}
@container (max-width: 659px) {
  .lanes {
    grid-template: 'processes' 'past' 'tray' / minmax(0, 1fr);
    --picture-height: var(--past-height);
  }
  .past {
    height: var(--past-height);
  }
  .processes,
  .tray {
    grid-template: auto / repeat(3, minmax(0, 1fr));
  }
  .processes {
    padding: 0;
    border-radius: 4px 4px 0 0;
  }
  .tray {
    grid-template-rows: calc(362px - var(--past-height));
  }
  .is-tall .tray > :global(.lane) {
    overflow: hidden auto;
  }
  .now {
    inset: var(--narrow);
  }
  /* The lanes turn at a greater width than other pictures. */
  .lanes :global(.picture .is-wide-only),
  p {
    display: none;
  }
  /* A dock folds the panel, which leaves more room for the text. */
  :global(.teaching) .is-story .tray {
    display: none;
  }
  :global(.figure.teaching .side > .state):has(.folded-tray) {
    display: grid;
  }
  .folded-tray p {
    display: block;
    grid-column: 1 / -1;
  }
  /* The rule takes the place of a fourth row of messages. */
  .has-room {
    display: block;
    grid-area: tray;
    align-self: end;
    padding: 0 3px 4px;
    font-size: 12px;
    font-weight: 400;
  }
  .lanes :global(.picture .is-wide-only + .narrow) {
    display: inline;
  }
  :global(.figure):has(.lanes) :global(.side > .legend ul) {
    gap: 0 8px;
    font-size: 12px;
    & > :global(li) {
      gap: 3px;
    }
  }
}
</style>
