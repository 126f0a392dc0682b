<script lang="ts">
import { onMount, tick, untrack } from 'svelte';
import type { AnyScenario } from '#core/engine.ts';
import Panel from '#drawing/Panel.svelte';
import { PanelOutlet, setPanelOutlet } from '#drawing/panel-outlet.svelte.ts';
import Caption from './Caption.svelte';
import { getComparableBranches } from './comparable-branches.ts';
import { forwardDrop, interceptRunFile } from './drop.ts';
import { replayEarlyInput } from './early-input.ts';
import Head, { type HeaderPanel } from './FigureHeader.svelte';
import { announceFrame, onFigureRequest } from './figure-events.ts';
import { FullScreen } from './full-screen.svelte.ts';
import type { Invitation } from './invitation.ts';
import { handleKey } from './keys.ts';
import { Navigation } from './navigation.ts';
import PanelToggle from './PanelToggle.svelte';
import { PanelDisclosure } from './panel-disclosure.svelte.ts';
import type { Player } from './player.svelte.ts';
import StageFrame from './StageFrame.svelte';
import type { FigureSpec } from './stage.ts';
import { createStageController } from './stage-controller.ts';
import Transport from './Transport.svelte';

interface Props {
  spec: FigureSpec;
  /** Player, already at the initial frame. */
  player: Player;
  /** Scenarios of the scenario menu. */
  scenarios: readonly AnyScenario[];
  topic: string;
  /** Element ID, to which sentences and links point. */
  id: string;
  number?: number;
  /** Default: the title of `spec`. */
  title?: string | undefined;
  controls?: 'full' | 'min' | 'stage' | 'none';
  /** Invitation shown until the first interaction; if absent, all controls show at once. */
  invitation?: Invitation | undefined;
  /** URL parameters of a link to open after hydration. */
  link?: URLSearchParams;
  /** Scenario to which `link` refers. Default: the player's. */
  linkedScenario?: AnyScenario;
  /** Connector to the host page; present on embed pages. */
  embed?: (player: Player, root: HTMLElement) => Promise<{ connect(): void }>;
}
const props: Props = $props();
// The props never change; another scenario is opened through the player.
const {
  player,
  spec,
  topic,
  id,
  number,
  title = spec.title,
  controls = 'full',
} = untrack(() => ({ ...props }));

let root = $state() as HTMLElement;
let panel = $state<HeaderPanel>(null);
const initialPosition = untrack(() => [player.scenario, player.branchId, player.index] as const);
const outlet = setPanelOutlet(new PanelOutlet());
let comparedId = $state<number | null>(null);
const disclosure = new PanelDisclosure(player);
const fullScreen = new FullScreen(() => root);
const expanded = $derived(fullScreen.isActive);
let hydrated = $state(false);
/** Whether the reader has interacted with the figure, or a link has selected a frame. */
let touched = $state(untrack(() => props.invitation === undefined));
/** Invitation while it is shown; else `undefined`. */
const invitation = $derived(touched || !player.isUntouched ? undefined : props.invitation);

/** Whether all controls are hidden, by the prop or by the URL parameter `controls=none`. */
const bare = $derived(
  controls === 'none' || (hydrated && document.documentElement.dataset.controls === 'none'),
);
const comparableBranches = $derived(
  getComparableBranches(player.timeline, player.branchId, props.scenarios),
);
const comparedBranch = $derived(comparableBranches.find(({ id }) => id === comparedId) ?? null);

/** Playback rate of a step's motion; 0 while scrubbing and while a link is opened. */
const speed = $derived.by(() => {
  if (!hydrated || player.mode === 'scrubbing') return 0;
  return player.mode === 'playing' ? player.playbackRate : 1;
});

const navigation = new Navigation({
  player,
  scenarios: () => props.scenarios,
  switchScenario(open) {
    comparedId = null;
    const focused = root.contains(document.activeElement) && document.activeElement;
    open();
    // If the focused button was removed, the figure takes the focus.
    if (focused) void tick().then(() => focused.isConnected || root.focus({ preventScroll: true }));
  },
});
const openScenario: Navigation['open'] = (...scenario) => navigation.open(...scenario);
const openFile = (file: File) => navigation.openFile(file);
const controller = createStageController(player, openScenario);

function compareNext() {
  const after = comparableBranches.findIndex((b) => b.id === comparedId) + 1;
  comparedId = comparableBranches[after]?.id ?? null;
}

/** Opens the link and connects the host, then replays early input, which the link would undo. */
async function initialize() {
  if (props.link) revealControls();
  try {
    if (props.link)
      await navigation.followLink(props.linkedScenario ?? player.scenario, props.link);
  } finally {
    const embedded = await props.embed?.(player, root);
    hydrated = true;
    if (props.link?.has('share')) panel = 'share';
    await tick();
    embedded?.connect();
    replayEarlyInput(root);
  }
}

onMount(() => {
  initialize();
  const stopGoto = onFigureRequest(id, (request) => navigation.handleRequest(request));
  const pause = () => player.mode === 'playing' && player.send({ type: 'PAUSE' });
  const onHide = () => document.hidden && pause();
  document.addEventListener('visibilitychange', onHide);
  const observer = new IntersectionObserver(([entry]) => !entry?.isIntersecting && pause());
  observer.observe(root);
  return () => {
    stopGoto();
    observer.disconnect();
    document.removeEventListener('visibilitychange', onHide);
    player.destroy();
  };
});

$effect(() => {
  announceFrame({
    figure: id,
    scenario: player.scenario.id,
    index: player.index,
    labels: player.currentLabels,
  });
});

function revealControls() {
  touched = true;
  disclosure.isOpen = true;
}

/** Dismisses the invitation at any click except on its button. */
function onclick({ target }: Event) {
  if (!invitation || !(target as Element).closest('.main')) touched = true;
}

function onMainButton() {
  if (invitation) {
    player.playStory(invitation.to, invitation.prompt);
    touched = true;
  } else if (player.story) player.advanceStory();
  else if (player.index < player.last) player.send({ type: 'STEP' });
  else restart();
}

/** Opens the follow-up scenario, and plays it after the transition. */
async function openNextScenario() {
  const { scenario: id, from } = player.scenario.next!;
  await openScenario(
    props.scenarios.find((s) => s.id === id)!,
    [],
    from,
  );
  if (player.index < player.last) player.playStory(player.last);
}

/** Returns to the invitation's frame if there was one; else to the start of the clip or branch. */
function restart() {
  const [scenario, branchId, frame] = initialPosition;
  const isInitialBranch = player.scenario === scenario && player.branchId === branchId;
  const returnsToInvitation = props.invitation && !props.link && isInitialBranch;
  const start = Math.max(player.first, player.branch.forkAt);
  player.send({ type: 'GOTO', frame: returnsToInvitation ? frame : start });
}

function onkeydown(event: KeyboardEvent) {
  // Enter or Space on the invitation's button is handled as its click.
  const accepts = /^(Enter| )$/.test(event.key) && (event.target as Element).closest('.main');
  if (event.key !== 'Tab' && !accepts) touched = true;
  handleKey(event, player, {
    toggleHelp: () => (panel = panel === 'keys' ? null : 'keys'),
    escape: () => {
      if (panel || player.mode === 'branching') {
        panel = null;
        if (player.mode === 'branching') player.send({ type: 'DISMISS' });
        root.focus();
        return true;
      }
      if (expanded) {
        fullScreen.toggle();
        return true;
      }
      return false;
    },
  });
}
</script>

<!-- The keys belong to the whole figure, so its root takes focus and listens. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_no_noninteractive_element_interactions, a11y_click_events_have_key_events -->
<section
  bind:this={root}
  {id}
  class="figure"
  class:expanded
  class:bare={controls !== 'full'}
  class:inviting={invitation}
  class:untouched={player.isUntouched}
  class:mid-story={player.story}
  role="group"
  tabindex="0"
  aria-label={number ? `Figure ${number}: ${title}` : title}
  data-ready={hydrated || undefined}
  data-frame={player.index}
  data-mode={player.mode}
  {onkeydown}
  onfullscreenchange={fullScreen.onchange}
  {onclick}
  ondragover={forwardDrop}
  ondragleave={forwardDrop}
  ondropcapture={(event) => {
    revealControls();
    interceptRunFile(event, openFile);
  }}
  ondrop={forwardDrop}
  onclickcapture={(event) => (hydrated ? disclosure.onInput(event) : event.stopPropagation())}
  oninputcapture={disclosure.onInput}
  onkeydowncapture={(event) => event.key !== 'Tab' && disclosure.onInput(event)}
>
  {#if controls === 'full'}
    <Head
      {player}
      {number}
      {title}
      scenarios={props.scenarios}
      {panel}
      hasFormalView={spec.loadFormalView !== undefined}
      {expanded}
      comparing={comparedBranch !== null}
      isOnlyBranch={comparableBranches.length === 0}
      onscenario={openScenario}
      onpanel={(name) => (panel = panel === name ? null : name)}
      oncompare={compareNext}
      onexpand={fullScreen.toggle}
    />
    {#if panel === 'share'}
      {#await import('./share/Share.svelte') then { default: Share }}
        <Share {player} stage={spec.stage} {topic} {id} />
      {/await}
    {:else if panel === 'more'}
      {#await import('./More.svelte') then { default: More }}
        <More
          {player}
          {root}
          {id}
          scenarios={props.scenarios}
          comparing={comparedBranch !== null}
          isOnlyBranch={comparableBranches.length === 0}
          {expanded}
          loadExtraControls={spec.loadMoreControls}
          onscenario={openScenario}
          onfile={openFile}
          onlist={() => (panel = 'list')}
          onkeys={() => (panel = 'keys')}
          onformal={spec.loadFormalView && (() => (panel = 'formal'))}
          oncompare={compareNext}
          onexpand={fullScreen.toggle}
        />
      {/await}
    {:else if panel === 'keys'}
      {#await import('./KeyHelp.svelte') then { default: KeyHelp }}
        <KeyHelp framed={window.parent !== window} />
      {/await}
    {:else if panel === 'list'}
      {#await import('./FrameList.svelte') then { default: FrameList }}
        <FrameList {player} />
      {/await}
    {/if}
  {/if}

  <StageFrame
    stage={spec.stage}
    frame={player.frame}
    frames={player.frames}
    scenario={player.scenario}
    {speed}
    controller={bare ? undefined : controller}
  />
  {#if panel === 'formal' && spec.loadFormalView}
    {#await spec.loadFormalView() then { default: Formal }}
      <div class="formal">
        <Formal
          frame={player.frame}
          frames={player.frames}
          scenario={player.scenario}
          {controller}
        />
      </div>
    {/await}
  {/if}
  <Caption {player} prompt={invitation?.prompt} />
  {#if comparedBranch}
    {#await import('./ComparedBranch.svelte') then { default: ComparedBranch }}
      <ComparedBranch {player} branch={comparedBranch} stage={spec.stage} />
    {/await}
  {/if}

  {#if controls === 'full' || controls === 'min'}
    <footer>
      <Transport
        {player}
        {controls}
        {hydrated}
        buttonLabel={invitation?.buttonLabel}
        onstep={onMainButton}
        onnext={openNextScenario}
      />
      <!-- Tabs come below the buttons, so that these do not move. -->
      {#if player.timeline.branches.length > 1}
        {#await import('./Tabs.svelte') then { default: Tabs }}
          <Tabs {player} />
        {/await}
      {/if}
    </footer>
    {#if player.mode === 'branching'}
      {#await import('./WhatIf.svelte') then { default: WhatIf }}
        <WhatIf {player} />
      {/await}
    {/if}
  {/if}
  {#if controls === 'full' && spec.controls}
    {@const Controls = spec.controls}
    <Controls open={openScenario} frame={player.frame} {controller} />
  {/if}
  {#if outlet.panel}
    <PanelToggle
      bind:isOpen={disclosure.isOpen}
      explainsRefusal={spec.explainsRefusals === true && player.refusedAction !== null}
    />
    <Panel>{@render outlet.panel()}</Panel>
  {/if}
</section>

<style>
.figure {
  container-type: inline-size;
  font-family: var(--sans);
  font-size: 16px;
  line-height: 1.5;
  color: var(--ink);
  background: var(--board);
  border-radius: 6px;
  margin: 18px 0 30px;
  overflow: clip;
}
.figure:focus-visible {
  outline: 2px solid var(--accent);
  outline-offset: 2px;
  border-radius: 6px;
}
.figure.expanded {
  position: fixed;
  inset: 0;
  z-index: 20;
  margin: 0;
  border-radius: 0;
  overflow: auto;
}
footer {
  background: var(--well);
}
/* Invitation: picture, sentence and one button. Hidden parts keep their space. */
@media screen {
  :global(html[data-js]:not([data-controls])) .inviting {
    :global(
      :is(
        .tools,
        .transport :not(.main, :has(.main)),
        .picture :is(.small, .detail),
        .figure-controls:not(:has([type='file'], .paste))
      )
    ) {
      visibility: hidden;
    }
    :global(:is(.caption .count, .words)),
    > :global(.panel) {
      display: none;
    }
    footer {
      background: none;
    }
  }
}
.formal {
  padding: 0 24px 12px;
}
@media (max-width: 600px) {
  .figure:not(.expanded) {
    border-radius: 0;
  }
}
@media print {
  .figure {
    break-inside: avoid;
    border: 1px solid var(--edge);
  }
  footer,
  .figure > :global(.panel) {
    display: none;
  }
}
</style>
