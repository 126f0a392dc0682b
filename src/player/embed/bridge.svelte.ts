import { type Component, mount, tick } from 'svelte';
import { resolveFrame } from '../../lab/timeline.ts';
import { handlesKeyItself } from '../keys.ts';
import type { Player } from '../player.svelte.ts';
import type { StageProps } from '../stage.ts';
import {
  type FigureMessage,
  type HostCommand,
  parseCommand,
  type RevealEvent,
} from './messages.ts';

/** Lazy layouts for iframes of fixed height, by the value of the URL parameter `view`. */
const LAYOUTS: Readonly<Record<string, () => Promise<(root: HTMLElement) => void>>> = {
  slide: async () => (await import('./slide.ts')).fillFrame,
  fit: async () => (await import('./slide.ts')).fitFrame,
};

/** Figure on an embed page, inside an iframe or not. */
export interface EmbedContext {
  readonly player: Player;
  readonly root: HTMLElement;
  readonly topic: string;
  readonly stage: Component<StageProps>;
  /** Parameters of the page's URL: from, to, view, steps, stops, autoplay and print. */
  readonly searchParams: URLSearchParams;
}

const isFramed = (): boolean => window.parent !== window;

/** Posts a message to the host, of any origin: messages contain nothing about the reader. */
function postToHost(message: FigureMessage): void {
  if (isFramed()) window.parent.postMessage({ lockstep: 1, ...message }, '*');
}

/** Connects a figure to its host page. Call after its link has been opened. */
export function connectHost(context: EmbedContext): void {
  listenToHost(context);
  startReporting(context);
  bindKeys(context);
  autoplay(context);
}

/** Applies the URL parameters for clipping and for the print layout. */
export async function applyParameters(context: EmbedContext): Promise<void> {
  const { player, root, stage, searchParams } = context;
  applyClip(context);
  if (searchParams.get('print') !== 'strip') return;
  const { default: Strip } = await import('./Strip.svelte');
  mount(Strip, { target: root.parentElement!, props: { player, stage } });
  document.documentElement.dataset.print = 'strip';
}

/** Clips the run, and reports an invalid link, clip or stop to the host. */
function applyClip(context: EmbedContext): void {
  const { player, searchParams } = context;
  const { notice } = player;
  if (notice) postToHost({ type: 'error', code: 'link', message: notice });
  const [from, to] = [searchParams.get('from'), searchParams.get('to')];
  try {
    if (from !== null || to !== null) player.clipTo(from, to);
    resolveStops(context);
  } catch (error) {
    const { message } = error as Error;
    searchParams.delete('stops');
    player.notice = `It cannot be cut: ${message}. Here are all frames instead.`;
    postToHost({ type: 'error', code: 'frame', message });
  }
}

/** Sends `ready`, and from then on each change of frame and height. */
function startReporting(context: EmbedContext): void {
  reportReady(context);
  $effect.root(() => {
    $effect(() => reportFrame(context.player));
  });
  const layout = LAYOUTS[context.searchParams.get('view') ?? ''];
  if (layout) {
    // The host determines the height.
    layout().then((layOut) => layOut(context.root));
    return;
  }
  const reportHeight = createHeightReporter(context.root);
  // Off-screen iframes get no resize events, and a late height would shift the host page.
  reportHeight();
  new ResizeObserver(reportHeight).observe(context.root);
}

function reportReady({ player, root, topic }: EmbedContext): void {
  const { width, height } = root.getBoundingClientRect();
  postToHost({
    type: 'ready',
    topic,
    scenario: player.scenario.id,
    frames: player.frames.length,
    f: player.index,
    last: player.last,
    ratio: Math.round((width / height) * 1000) / 1000,
  });
}

function reportFrame(player: Player): void {
  postToHost({
    type: 'frame',
    f: player.index,
    label: player.currentLabels[0] ?? null,
    caption: player.caption,
    atStart: player.index === player.first,
    atEnd: player.index === player.last,
  });
}

/**
 * Smallest height change that is reported. Resizing the iframe causes smaller ones, which would
 * loop.
 */
const MIN_HEIGHT_CHANGE_PX = 2;

function createHeightReporter(root: HTMLElement): () => void {
  let reportedHeight = 0;
  // WordPress ignores a height without the secret that it gave the iframe.
  const secret = /[#&?]secret=(\w+)/.exec(location.hash)?.[1];
  const reportHeight = () => {
    const height = Math.ceil(root.getBoundingClientRect().bottom + window.scrollY);
    if (Math.abs(height - reportedHeight) < MIN_HEIGHT_CHANGE_PX) return;
    reportedHeight = height;
    postToHost({ type: 'resize', height });
    // Resize message of Embedly's protocol.
    if (isFramed()) {
      const message = { context: 'iframe.resize', height, src: location.href };
      window.parent.postMessage(message, '*');
      if (secret) window.parent.postMessage({ message: 'height', value: height, secret }, '*');
    }
  };
  // WordPress's script may load after the figure, and then requests the height.
  window.addEventListener('message', ({ source, data }) => {
    if (!secret || source !== window.parent || data?.message !== 'ready') return;
    reportedHeight = 0;
    reportHeight();
  });
  return reportHeight;
}

/** Executes commands of the parent window, and ignores all other sources. */
function listenToHost(context: EmbedContext): void {
  window.addEventListener('message', ({ source, data }) => {
    if (!isFramed() || source !== window.parent) return;
    const command = parseCommand(data);
    if (command) executeCommand(context, command);
  });
}

function executeCommand(context: EmbedContext, command: HostCommand | RevealEvent): void {
  const { player, searchParams } = context;
  if (command === 'slide:start') {
    if (mayAutoplay(searchParams)) player.send({ type: 'PLAY' });
  } else if (command === 'slide:stop') player.send({ type: 'PAUSE' });
  else if (command.type === 'goto') goto(player, command.f);
  else if (command.type === 'step') step(player, command.by);
  else if (command.type === 'play') player.send({ type: 'PLAY' });
  else if (command.type === 'pause') player.send({ type: 'PAUSE' });
  else if (command.type === 'set') applySettings(command);
  else {
    reportReady(context);
    reportFrame(player);
  }
}

/** Sets theme and motion. `auto` restores the system's preference. */
function applySettings(settings: Extract<HostCommand, { type: 'set' }>): void {
  const { dataset } = document.documentElement;
  for (const name of ['theme', 'motion'] as const) {
    const value = settings[name];
    if (value === 'auto') delete dataset[name];
    else if (value) dataset[name] = value;
  }
}

function goto(player: Player, indexOrLabel: number | string): void {
  try {
    const frame = resolveFrame(player.timeline, player.branchId, String(indexOrLabel));
    player.send({ type: 'GOTO', frame });
  } catch (error) {
    postToHost({ type: 'error', code: 'frame', message: (error as Error).message });
  }
}

/** Steps by the current step size; backwards if `by` is negative. */
function step(player: Player, by: number): void {
  const count = Math.min(Math.abs(by), player.frames.length);
  for (let i = 0; i < count; i += 1) player.send({ type: by > 0 ? 'STEP' : 'BACK' });
}

/** Tests whether autoplay is requested and permitted. */
function mayAutoplay(searchParams: URLSearchParams): boolean {
  const isMotionOff =
    matchMedia('(prefers-reduced-motion: reduce)').matches ||
    document.documentElement.dataset.motion === 'off';
  return searchParams.get('autoplay') === '1' && !isMotionOff && !document.hidden;
}

/** Starts autoplay when the figure first becomes visible. */
function autoplay({ player, root, searchParams }: EmbedContext): void {
  if (searchParams.get('autoplay') !== '1') return;
  const observer = new IntersectionObserver(([entry]) => {
    if (!entry?.isIntersecting) return;
    observer.disconnect();
    // The figure's own observer pauses hidden figures, and may be notified after this one.
    void tick().then(() => mayAutoplay(searchParams) && player.send({ type: 'PLAY' }));
  });
  observer.observe(root);
}

const KEY_DIRECTIONS: Readonly<Record<string, 'next' | 'prev'>> = {
  ArrowRight: 'next',
  PageDown: 'next',
  ArrowLeft: 'prev',
  PageUp: 'prev',
};

/** Resolves the URL parameter `stops` to frame indices; empty if it is absent. */
function resolveStops({ player, searchParams }: EmbedContext): readonly number[] {
  const names = searchParams.get('stops')?.split(' ') ?? [];
  return names.map((name) => resolveFrame(player.timeline, player.branchId, name));
}

/** Goes to the adjacent stop, or sends `edge` if there is none. */
function goToAdjacentStop(context: EmbedContext, dir: 'next' | 'prev'): void {
  const { player, searchParams } = context;
  const stops = resolveStops(context);
  const frame =
    dir === 'next'
      ? stops.find((stop) => stop > player.index)
      : stops.findLast((stop) => stop < player.index);
  const end = dir === 'next' ? player.last : player.first;
  if (searchParams.has('stops') ? frame === undefined : player.index === end) {
    postToHost({ type: 'edge', dir });
  } else if (frame !== undefined) player.send({ type: 'GOTO', frame });
  else player.send({ type: dir === 'next' ? 'STEP' : 'BACK' });
}

/** Shorter movements are taps. */
const MIN_SWIPE_PX = 48;

/** Steps on a swipe, and on any press if the page is a slide outside an iframe. */
function bindPointer(context: EmbedContext): void {
  let start: PointerEvent | undefined;
  window.addEventListener('pointerdown', (event) => {
    start = event;
  });
  window.addEventListener('pointerup', ({ clientX, clientY, pointerType, target }) => {
    if (!start || (target as Element).closest('a, button, input, select')) return;
    const [dx, dy] = [clientX - start.clientX, clientY - start.clientY];
    const swiped = Math.abs(dx) >= MIN_SWIPE_PX && Math.abs(dx) > 2 * Math.abs(dy);
    if (swiped && pointerType !== 'mouse') goToAdjacentStop(context, dx < 0 ? 'next' : 'prev');
    else if (!isFramed() && context.searchParams.get('view') === 'slide')
      goToAdjacentStop(context, 'next');
  });
}

/** Returns the focus to the host on Escape. With `steps=1`, handles the clicker's keys. */
function bindKeys(context: EmbedContext): void {
  const { root, searchParams } = context;
  const steps = searchParams.get('steps') === '1';
  if (steps) bindPointer(context);
  const onstep = (event: KeyboardEvent) => {
    const dir = KEY_DIRECTIONS[event.key];
    const hasModifier = event.altKey || event.ctrlKey || event.metaKey || event.shiftKey;
    if (!steps || !dir || hasModifier || handlesKeyItself(event.target, event.key)) return;
    event.preventDefault();
    event.stopPropagation();
    goToAdjacentStop(context, dir);
  };
  const onescape = (event: KeyboardEvent) => {
    if (event.key !== 'Escape' || event.defaultPrevented || !isFramed()) return;
    (document.activeElement as HTMLElement | null)?.blur();
    window.parent.focus();
  };
  // Capturing on the window precedes the figure's handler, and needs no focus in the figure.
  window.addEventListener('keydown', onstep, { capture: true });
  window.addEventListener('keydown', onescape);
  if (!isFramed()) return;
  root.dataset.framed = '';
  root.setAttribute('aria-description', 'Escape gives the keys back to the page around it.');
}
