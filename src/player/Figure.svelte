<script lang="ts">
import { onMount, tick, untrack } from 'svelte';
import Panel from '../drawing/Panel.svelte';
import { PanelOutlet, setPanelOutlet } from '../drawing/panel-outlet.svelte.ts';
import type { AnyScenario } from '../lab/engine.ts';
import { besideBranch } from './beside.ts';
import Caption from './Caption.svelte';
import { passOn, takeRun } from './drop.ts';
import { repeatEarly } from './early.ts';
import Head, { type Opened } from './Head.svelte';
import type { Invitation } from './invitation.ts';
import { handleKey } from './keys.ts';
import { Navigation } from './navigation.ts';
import { playIn } from './play.ts';
import type { Player } from './player.svelte.ts';
import { announceFrame, onGoto } from './prose.ts';
import StageFrame from './StageFrame.svelte';
import type { FigureSpec } from './stage.ts';
import Transport from './Transport.svelte';

interface Props {
  spec: FigureSpec;
  /** At the frame that it opens with. */
  player: Player;
  /** Those the reader can choose from. */
  scenarios: readonly AnyScenario[];
  topic: string;
  /** Its id in the page, which prose and links point to. */
  id: string;
  number?: number;
  controls?: 'full' | 'min' | 'none';
  /** Where it is to be quiet until somebody presses it. */
  invitation?: Invitation | undefined;
  /** Address parameters of a link to one of its states, and the scenario they are about. */
  link?: URLSearchParams;
  linked?: AnyScenario;
  /** On a page of its own: what joins it with the page around that. */
  embed?: (player: Player, root: HTMLElement) => Promise<{ connect(): void }>;
}
const props: Props = $props();
// A figure is made for one scenario; the reader changes it through the player.
const { player, spec, topic, id, number, controls = 'full' } = untrack(() => ({ ...props }));

let root = $state() as HTMLElement;
let panel = $state<Opened>(null);
const opening = untrack(() => [player.scenario, player.branchId, player.index] as const);
const place = setPanelOutlet(new PanelOutlet());
let compared = $state<number | null>(null);
let expanded = $state(false);
let hydrated = $state(false);
/** Whether the reader has taken it into their own hands, or a link has led to a frame of it. */
let touched = $state(untrack(() => props.invitation === undefined));
/** What it says while it is quiet. */
const invitation = $derived(touched || !player.fresh ? undefined : props.invitation);

/** Picture and caption alone: an address may ask for that of a page that was built with all. */
const bare = $derived(
  controls === 'none' || (hydrated && document.documentElement.dataset.controls === 'none'),
);
const others = $derived(besideBranch(player.timeline, player.branchId, props.scenarios));
const opposite = $derived(others.find(({ id }) => id === compared) ?? null);

/** How fast a step is shown. Where a link leads, a figure stands from the start. */
const speed = $derived.by(() => {
  if (!hydrated || player.mode === 'scrubbing') return 0;
  return player.mode === 'playing' ? player.pace : 1;
});

const navigation = new Navigation({
  player,
  scenarios: () => props.scenarios,
  exchange(open) {
    compared = null;
    const held = root.contains(document.activeElement) && document.activeElement;
    open();
    // The button that led here may be gone, and the keys would go nowhere.
    if (held) void tick().then(() => held.isConnected || root.focus({ preventScroll: true }));
  },
});
const openScenario: Navigation['open'] = (...scenario) => navigation.open(...scenario);
const openFile = (file: File) => navigation.openFile(file);
const controller = playIn(player, openScenario);

async function toggleExpanded() {
  expanded = !expanded;
  if (!root.requestFullscreen) return;
  if (expanded) await root.requestFullscreen().catch(() => {});
  else if (document.fullscreenElement === root) await document.exitFullscreen();
}

$effect(() => {
  if (!expanded) return;
  // Fetched when it is expanded: few figures are.
  const shrinking = import('./embed/slide.ts').then(({ fillScreen }) => fillScreen(root));
  return () => void shrinking.then((end) => end());
});

function compareNext() {
  const after = others.findIndex((b) => b.id === compared) + 1;
  compared = others[after]?.id ?? null;
}

/** What a reader does before a link is followed would be undone by it, so it is done after that. */
async function begin() {
  if (props.link) touched = true;
  try {
    if (props.link) await navigation.followLink(props.linked ?? player.scenario, props.link);
  } finally {
    const embedded = await props.embed?.(player, root);
    hydrated = true;
    await tick();
    embedded?.connect();
    repeatEarly(root);
  }
}
const wait = (event: Event) => !hydrated && event.stopPropagation();

onMount(() => {
  begin();
  const stopGoto = onGoto(id, (wanted) => navigation.follow(wanted));
  const rest = () => player.mode === 'playing' && player.send({ type: 'PAUSE' });
  const onHide = () => document.hidden && rest();
  const onFullscreen = () => {
    if (document.fullscreenElement !== root) expanded = false;
  };
  document.addEventListener('visibilitychange', onHide);
  root.addEventListener('fullscreenchange', onFullscreen);
  const observer = new IntersectionObserver(([entry]) => !entry?.isIntersecting && rest());
  observer.observe(root);
  return () => {
    stopGoto();
    observer.disconnect();
    document.removeEventListener('visibilitychange', onHide);
    root.removeEventListener('fullscreenchange', onFullscreen);
    player.destroy();
  };
});

$effect(() => {
  announceFrame({
    figure: id,
    scenario: player.scenario.id,
    index: player.index,
    labels: player.labelsHere,
  });
});

/** A press anywhere else than on its one button shows all that there is. */
function onclick({ target }: Event) {
  if (!invitation || !(target as Element).closest('.main')) touched = true;
}

function accept() {
  if (invitation) {
    player.send({ type: 'PLAY_TO', frame: invitation.to });
    touched = true;
  } else if (player.index < player.last) player.send({ type: 'STEP' });
  else again();
}

/** Opens what this run leads to, and plays that on once everything stands where it does there. */
async function leadOn() {
  const { scenario: id, from } = player.scenario.next!;
  await openScenario(props.scenarios.find((s) => s.id === id)!, [], from);
  if (player.index < player.last) player.send({ type: 'PLAY_TO', frame: player.last, rests: true });
}

/**
 * Back to the question that it opened with, where it had one; else to the start, or to where the
 * reader's own branch begins.
 */
function again() {
  const [scenario, branchId, frame] = opening;
  const same = player.scenario === scenario && player.branchId === branchId;
  const asked = props.invitation && !props.link && same;
  const start = Math.max(player.first, player.branch.forkAt);
  player.send({ type: 'GOTO', frame: asked ? frame : start });
}

function onkeydown(event: KeyboardEvent) {
  // Enter on its one button is a press like any other, and comes as a click.
  const accepts = /^(Enter| )$/.test(event.key) && (event.target as Element).closest('.main');
  if (event.key !== 'Tab' && !accepts) touched = true;
  handleKey(event, player, {
    help: () => (panel = panel === 'keys' ? null : 'keys'),
    escape: () => {
      if (panel || player.mode === 'branching') {
        panel = null;
        if (player.mode === 'branching') player.send({ type: 'DISMISS' });
        root.focus();
        return true;
      }
      if (expanded) {
        toggleExpanded();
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
  class:untouched={!touched}
  role="group"
  tabindex="0"
  aria-label={number ? `Figure ${number}: ${spec.title}` : spec.title}
  data-ready={hydrated || undefined}
  data-frame={player.index}
  data-mode={player.mode}
  {onkeydown}
  {onclick}
  ondragover={passOn}
  ondragleave={passOn}
  ondropcapture={(event) => {
    touched = true;
    takeRun(event, openFile);
  }}
  ondrop={passOn}
  onclickcapture={wait}
>
  {#if controls === 'full'}
    <Head
      {player}
      {number}
      title={spec.title}
      scenarios={props.scenarios}
      {panel}
      formal={spec.loadFormalView !== undefined}
      {expanded}
      comparing={opposite !== null}
      alone={others.length === 0}
      onscenario={openScenario}
      onpanel={(name) => (panel = panel === name ? null : name)}
      oncompare={compareNext}
      onexpand={toggleExpanded}
    />
    {#if panel === 'share'}
      {#await import('./Share.svelte') then { default: Share }}
        <Share {player} {topic} {id} />
      {/await}
    {:else if panel === 'more'}
      {#await import('./More.svelte') then { default: More }}
        <More
          {player}
          {root}
          {id}
          scenarios={props.scenarios}
          comparing={opposite !== null}
          alone={others.length === 0}
          {expanded}
          extra={spec.loadMoreControls}
          onscenario={openScenario}
          onfile={openFile}
          onlist={() => (panel = 'list')}
          onkeys={() => (panel = 'keys')}
          onformal={spec.loadFormalView && (() => (panel = 'formal'))}
          oncompare={compareNext}
          onexpand={toggleExpanded}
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

  <StageFrame stage={spec.stage} frame={player.frame} frames={player.frames} scenario={player.scenario} {speed} play={bare ? undefined : controller} />
  {#if panel === 'formal' && spec.loadFormalView}
    {#await spec.loadFormalView() then { default: Formal }}
      <div class="formal"><Formal frame={player.frame} frames={player.frames} scenario={player.scenario} {controller} /></div>
    {/await}
  {/if}
  <Caption {player} answered={spec.explainsRefusals ?? false} says={invitation?.says} />
  {#if opposite}
    {#await import('./Opposite.svelte') then { default: Opposite }}
      <Opposite {player} branch={opposite} stage={spec.stage} />
    {/await}
  {/if}

  {#if controls !== 'none'}
    <footer>
      <Transport {player} {controls} {hydrated} press={invitation?.press} onstep={accept} onnext={leadOn} />
      <!-- Below what is pressed, which stays where it is. -->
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
  {#if place.panel}<Panel>{@render place.panel()}</Panel>{/if}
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
  /* Quiet: a picture, a sentence and a button. Each part keeps its place, so that nothing jumps. */
  @media screen {
    :global(html[data-js]:not([data-controls])) .inviting {
      :global(:is(.tools, .transport :not(.main, :has(.main)), .picture :is(.small, .detail), .figure-controls:not(:has([type='file'], .paste)))) {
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
    /* What is told by scrolling alone does not push the text that is being read. */
    :global(html[data-js] .article) .untouched > :global(.panel) {
      display: none;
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
