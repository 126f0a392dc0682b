import { render } from 'svelte/server';
import { findFigure } from '../../components/figure-registry.ts';
import { loadMainTimeline } from '../../components/main-timeline.ts';
import type { StageController } from '../../player/stage.ts';

/**
 * A response of type `rich`, as https://oembed.com §2.3.4 has it. It is a file, so it cannot
 * heed `maxwidth`: the frame that it holds takes whatever width there is.
 */
export interface OEmbed {
  readonly type: 'rich';
  readonly version: '1.0';
  readonly title: string;
  readonly provider_name: string;
  readonly provider_url: string;
  /** Seconds. */
  readonly cache_age: number;
  readonly html: string;
  readonly width: number;
  readonly height: number;
  readonly thumbnail_url: string;
  readonly thumbnail_width: number;
  readonly thumbnail_height: number;
}

interface Wanted {
  readonly site: URL;
  /** Of what was asked for: the scenario, or its article. */
  readonly title: string;
  readonly topic: string;
  readonly figure: string;
  readonly scenario: string;
  /** The label or number of the frame that it opens at. */
  readonly frame?: number | string;
}

const WIDTH = 960;
/** Head, caption of two lines, buttons, and the space around the picture. */
const FURNITURE = 240;
/** A row of controls that is a figure's own. */
const CONTROLS = 80;
const A_DAY = 86_400;
/** Where a picture says its height. */
const SHEET = /class="sheet[^>]*height: ?([\d.]+)px/;

/** A picture that can be played in is larger, and it can be in a frame. */
const PLAY: StageController = {
  act: () => {},
  refusedAction: null,
  selection: {},
  select: () => {},
  open: async () => {},
  playToEnd: () => {},
  goToFrame: () => {},
};

/** Text as an attribute's value between double quotes. */
function escaped(text: string): string {
  return text
    .replaceAll('&', '&amp;')
    .replaceAll('"', '&quot;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;');
}

/** A figure with the run that it opens with, and whose picture it is. */
async function drawnOf(topic: string, figure: string, id: string) {
  const { spec, scenario: plain } = await findFigure(topic, figure, id);
  const { scenario, branches } = await loadMainTimeline(plain);
  return { topic, spec, scenario, frames: branches[0]!.frames };
}

type Drawn = Awaited<ReturnType<typeof drawnOf>>;

/** By topic and scenario: pages of one scenario are many, and its figure is as high in each. */
const known = new Map<string, Promise<Drawn & { readonly height: number }>>();

function measured(topic: string, figure: string, id: string) {
  const key = `${topic}/${id}`;
  const found =
    known.get(key) ??
    drawnOf(topic, figure, id).then((drawn) => ({ ...drawn, height: heightOf(drawn) }));
  known.set(key, found);
  return found;
}

/** Pixels that a figure takes at full width: it is drawn once, and the picture measured. */
function heightOf({ topic, spec, scenario, frames }: Drawn): number {
  const props = { frame: frames[0]!, frames, scenario, controller: PLAY };
  const { body } = render(spec.stage, { props });
  const [, height] = SHEET.exec(body) ?? [];
  if (!height) throw new Error(`${topic}/${scenario.id}: its figure says no height.`);
  const controls = spec.controls ? CONTROLS : 0;
  return Math.ceil(Number(height)) + FURNITURE + controls + (spec.panelHeight ?? 0);
}

export async function oembedOf(wanted: Wanted): Promise<OEmbed> {
  const { site, title, topic, figure, scenario, frame } = wanted;
  const { height, ...drawn } = await measured(topic, figure, scenario);
  const source = new URL(`/embed/${topic}/${scenario}/`, site);
  if (frame !== undefined) source.searchParams.set('f', String(frame));
  return {
    type: 'rich',
    version: '1.0',
    title,
    provider_name: 'Lockstep',
    provider_url: new URL('/', site).href,
    cache_age: A_DAY,
    // WordPress gives a frame its true height only where a quoted link stands before it, and shows
    // that link until then. It takes the style away; everybody else keeps it.
    html:
      `<blockquote style="display:none"><a href="${escaped(source.href)}">${escaped(title)}</a></blockquote>` +
      `<iframe src="${escaped(source.href)}" title="${escaped(drawn.scenario.title)}" ` +
      `width="${WIDTH}" height="${height}" loading="lazy" ` +
      `style="width:100%;aspect-ratio:${WIDTH}/${height};border:0" ` +
      'allow="fullscreen; clipboard-write" sandbox="allow-scripts allow-popups allow-downloads"></iframe>',
    width: WIDTH,
    height,
    // `scripts/cards.ts` draws it when a release is built.
    thumbnail_url: new URL(`/cards/${topic}/${scenario}.png`, site).href,
    thumbnail_width: 1200,
    thumbnail_height: 630,
  };
}
