import { flushSync, hydrate } from 'svelte';
import { loadConfig } from '../lab/engine.ts';
import { runInSlices, yieldToEventLoop } from '../lab/slices.ts';
import { openTimelineSliced } from '../lab/timeline.ts';
import { pageAddress } from '../player/address.ts';
import Figure from '../player/Figure.svelte';
import type { Invitation } from '../player/invitation.ts';
import { Player } from '../player/player.svelte.ts';
import type { FigureSpec } from '../player/stage.ts';
import type { FoundFigure } from './figure-registry.ts';
import type { LinkedRun } from './linked-run.ts';

/** What `Figure.astro` wrote beside each picture it rendered. */
export interface Mount {
  readonly topic: string;
  readonly figure: string;
  readonly scenario: string;
  readonly frame?: number | string;
  readonly id: string;
  readonly number?: number;
  readonly controls: 'full' | 'min' | 'none';
  readonly invitation?: Invitation;
}

/**
 * Makes a figure that was rendered when the site was built run. `linked` says whether the page's
 * address is a link to a run in this figure.
 */
export async function startFigure(
  element: Element,
  mount: Mount,
  found: FoundFigure,
  linked: boolean,
): Promise<void> {
  const { spec, scenario, scenarios } = found;
  const address = pageAddress().searchParams;
  const opened = await loadConfig(scenario);
  const link = linked || isEmbed() ? linkOf(address, mount) : undefined;
  const inArticle = link && !isEmbed();
  const run: LinkedRun = inArticle
    ? await (await import('./linked-run.ts')).linkedRun(element, mount.topic, link, found)
    : {};
  const following = link && !run.notice ? { link, linked: run.scenario ?? opened } : {};
  // In between, a slow machine can answer its reader.
  const timeline = await runInSlices(openTimelineSliced(opened));
  await yieldToEventLoop();
  const player = new Player({ scenario: opened, frame: mount.frame, timeline });
  await yieldToEventLoop();
  const joined = isEmbed() && (window.parent !== window || asksForMore(address));
  const embed = joined ? embedOf(mount.topic, spec, address) : undefined;
  hydrate(Figure, {
    target: element,
    props: {
      ...mount,
      player,
      spec,
      scenarios,
      ...following,
      ...(embed && { embed }),
    },
  });
  // From here on it hears what is asked of it.
  flushSync();
  if (run.notice) player.notice = run.notice;
}

function isEmbed(): boolean {
  return pageAddress().pathname.startsWith('/embed/');
}

/** What an address can ask for beside a state. A figure that is asked for it is never quiet. */
const MORE = ['from', 'to', 'view', 'steps', 'autoplay', 'print'];
const asksForMore = (address: URLSearchParams) => MORE.some((name) => address.has(name));

/** Joins a figure with what is around it; fetched only where there is something. */
function embedOf(topic: string, { stage }: FigureSpec, address: URLSearchParams) {
  return async (player: Player, root: HTMLElement) => {
    const bridge = await import('../player/embed/bridge.svelte.ts');
    const embedded = { player, root, topic, stage, address };
    await bridge.prepare(embedded);
    return { connect: () => bridge.connect(embedded) };
  };
}

/** The parameters of a link to a state, or nothing where the address has none. */
function linkOf(address: URLSearchParams, mount: Mount): URLSearchParams | undefined {
  const has = ['f', 'a', 'v', 'controls'].some((name) => address.has(name));
  if (!has && !asksForMore(address)) return undefined;
  // A frame that has a page of its own is what that page is asked for.
  if (isEmbed() && !mount.invitation && !address.has('f')) address.set('f', String(mount.frame));
  return address;
}
