import { parse } from 'node-html-parser';
import { render } from 'svelte/server';
import { findFigure } from '#catalog/figures.ts';
import Figure from '#player/Figure.svelte';
import { type Marks, splitNames } from '#player/marks/marks.ts';
import { Player } from '#player/player.svelte.ts';
import type { NamedFigure } from '../content/figure-names.ts';
import { checkName, type Place, SourceError } from '../content/source-error.ts';
import { loadMainTimeline } from './main-timeline.ts';

/** The drawing of `TwoLayouts` that each layout hides. */
const HIDDEN = { wide: 'g.narrow', narrow: '.is-wide-only' } as const;

/** Lists the names of the parts that a figure draws at a frame, for each layout. */
async function listParts(named: NamedFigure, frame: string): Promise<readonly string[][]> {
  const { topic, figure } = named;
  const { spec, scenarios } = await findFigure(topic, figure, named.scenario.id);
  const timeline = await loadMainTimeline(named.scenario);
  const player = new Player({ scenario: timeline.scenario, frame, timeline });
  player.display.readLink(new URLSearchParams(named.run));
  const props = { player, spec, scenarios, topic, id: 'parts', text: 'article' } as const;
  const parts = parse((await render(Figure, { props })).body).querySelectorAll('[data-part]');
  return Object.values(HIDDEN).map((hidden) =>
    parts
      .filter((part) => !part.closest(hidden))
      .flatMap((part) => splitNames(part.getAttribute('data-part'))),
  );
}

/** Throws unless the frame has each part of `at` in both layouts, and each of `keep` in one. */
export async function checkParts(
  place: Place,
  named: NamedFigure,
  { frame, show, at, keep, note }: Partial<Marks> & { frame: string; show?: string | undefined },
): Promise<void> {
  if (at === undefined) {
    if (keep === undefined && note === undefined) return;
    throw new SourceError(place, '“note” and “keep” need “at”, which names the parts to mark.');
  }
  if (show) throw new SourceError(place, `“at” marks the picture, which the view “${show}” hides.`);
  const layouts = await listParts(named, frame);
  const inAny = [...new Set(layouts.flat())];
  const inBoth = inAny.filter((name) => layouts.every((names) => names.includes(name)));
  const kind = `part of ${named.run ? 'this run' : `“${named.scenario.id}”`} at the frame “${frame}”`;
  if (at.trim() === '?') {
    const names = inBoth.toSorted().join(', ') || 'none';
    throw new SourceError(place, `Replace “?” with a ${kind}. Its parts are: ${names}.`);
  }
  const [first, ...others] = splitNames(at);
  for (const name of [first, ...others]) checkName(place, kind, name, inBoth);
  for (const name of splitNames(keep)) checkName(place, kind, name, inAny);
}
