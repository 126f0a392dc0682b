import type { Locator, Page } from '@playwright/test';
import { simulateReader } from './site.ts';

/** What a reader saw of one passage. */
export interface Sighting {
  readonly figure: string;
  readonly text: string;
  /** Parts that were wrong, hidden or covered while the passage was current. */
  readonly faults: readonly string[];
  readonly figureHeight: number;
  readonly isDocked: boolean;
  /** Height of the state that was scrolled out of its box, in CSS pixels. */
  readonly hiddenState: number;
}

/** Checks that run in the page, since a round trip takes several animation frames. */
interface ReadingProbe {
  /** Waits until no figure loads or plays. */
  rest(): Promise<void>;
  /** Scrolls until a passage has just passed the reading line, and waits for its figure. */
  read(passage: HTMLElement): Promise<void>;
  /** Describes the current passage, and its figure. */
  look(passage: HTMLElement): Promise<Sighting>;
  /**
   * Scrolls through the article, and describes each passage that became current. The steps are equal
   * while a passage is in the window, and up to a window high elsewhere.
   */
  sweep(step: number): Promise<readonly Sighting[]>;
}
declare global {
  interface Window {
    reading: ReadingProbe;
  }
}

function installReadingProbe(): void {
  const nextFrame = () => new Promise(requestAnimationFrame);
  const getBox = (element: Element) => element.getBoundingClientRect();
  const rest = async () => {
    await nextFrame();
    const moving = '.figure-slot.current .figure:is([aria-busy], [data-mode=playing])';
    if (!document.querySelector(moving)) return;
    while (document.querySelector(moving)) await nextFrame();
    // A dock adapts to its new picture later in this frame.
    await new Promise((resume) => setTimeout(resume));
  };
  /** The expected frame is that of the page to which the pointer links, built without a player. */
  const fetchLinkedFrame = async ({ href }: HTMLAnchorElement) =>
    /<section[^>]* data-frame="(\d+)"/.exec(await (await fetch(href)).text())![1];
  /** Tests that nothing covers an element's top and bottom edges, and that both are on screen. */
  const isSeen = (element: Element) => {
    const { left, right, top, bottom } = getBox(element);
    // The targets of a dock's buttons reach over the edge of the picture.
    return [top + 2, bottom - 4].every((y) =>
      element.contains(document.elementFromPoint((left + right) / 2, y)),
    );
  };
  /** Waits for a pointer's marks, and tests that its tag is in the picture and covers no ring. */
  const checkMarks = async ({ dataset }: HTMLElement, figure: HTMLElement) => {
    if (!dataset.at) return { 'no marks': !figure.querySelector('.marks') };
    const deadline = performance.now() + 20_000;
    do await nextFrame();
    while (figure.dataset.marks !== 'shown' && performance.now() < deadline);
    const tag = figure.querySelector('.mark-tag');
    const rings = [...figure.querySelectorAll('.mark-ring')];
    if (!tag) return { rings: rings.length > 0, tag: dataset.note === '' };
    const [box, host] = [getBox(tag), getBox(tag.closest('.stage, .panel')!)];
    // The box of a slanted ring says little about its place.
    const upright = rings.filter((ring) => ring.matches('[transform^="rotate(0 "]')).map(getBox);
    const isApart = ({ left, right, top, bottom }: DOMRect) =>
      box.left >= right || box.right <= left || box.top >= bottom || box.bottom <= top;
    return {
      'tag inside':
        box.left >= host.left &&
        box.right <= host.right &&
        box.top >= host.top &&
        box.bottom <= host.bottom,
      'tag clear of rings': upright.every(isApart),
    };
  };
  const look = async (passage: HTMLElement) => {
    const pointer = passage.querySelector<HTMLAnchorElement>('a[data-points]')!;
    const figure = document.getElementById(pointer.dataset.points!)!;
    const part = (selector: string) => figure.querySelector<HTMLElement>(`:scope > ${selector}`);
    const state = part('.side > .state');
    const { left, top } = getBox(passage);
    const dock = figure.closest('[data-docked]');
    // In one column, the title leaves the window before the figure docks.
    const parts = [
      '.stage',
      'footer',
      ...(dock ? [] : ['.caption']),
      ...(innerWidth < 1000 ? [] : ['header']),
    ];
    const checks = {
      scenario: figure.dataset.scenario === pointer.dataset.scenario,
      marked: passage.matches('.current:not(.left, .waiting, .ahead, .masked)'),
      // One step of a sweep may carry the first line under a dock, whose reading line is that near.
      passage: passage.contains(document.elementFromPoint(left + 30, top + (dock ? 32 : 6))),
      ...Object.fromEntries(parts.map((name) => [name, !part(name) || isSeen(part(name)!)])),
      frame: figure.dataset.frame === (await fetchLinkedFrame(pointer)),
      ...(await checkMarks(pointer, figure)),
    };
    return {
      figure: figure.id,
      text: passage.textContent.trim().slice(0, 50),
      faults: Object.entries(checks).flatMap(([name, holds]) => (holds ? [] : [name])),
      figureHeight: figure.offsetHeight,
      isDocked: dock !== null,
      hiddenState: state ? state.scrollHeight - state.clientHeight : 0,
    };
  };
  /** Returns the distance from the window to the nearest passage; at most 0 if one is inside. */
  const measureGap = () => {
    const boxes = Array.from(document.querySelectorAll('.passage'), getBox);
    const shown = boxes.filter(({ height }) => height > 0);
    return Math.min(...shown.map(({ top, bottom }) => Math.max(top - innerHeight, -bottom)));
  };
  window.reading = {
    rest,
    look,
    async read(passage) {
      // Without an input, a scroll that follows a move of the focus would be a screen reader's.
      dispatchEvent(new WheelEvent('wheel'));
      // In one column the line depends on the dock, so the passage rises until it is current.
      const isOneColumn = passage.closest('.dock')!.getClientRects().length > 0;
      scrollBy(0, getBox(passage).top - (isOneColumn ? innerHeight - 100 : 0.45 * innerHeight - 8));
      await rest();
      for (let i = 0; i < 40 && !passage.matches('.current'); i++) {
        scrollBy(0, 25);
        await rest();
      }
      if (!passage.matches('.current')) throw new Error('The passage does not become current.');
    },
    async sweep(step) {
      const sightings: Sighting[] = [];
      let [previous, position]: [Element | null, number] = [null, -1];
      while (scrollY !== position) {
        position = scrollY;
        const distance = Math.max(Math.abs(step), Math.min(measureGap(), innerHeight));
        scrollBy(0, Math.sign(step) * distance);
        await rest();
        const passage = document.querySelector<HTMLElement>('.passage.current');
        if (passage && passage !== previous) sightings.push(await look(passage));
        previous = passage;
      }
      return sightings;
    },
  };
}

export const listFaults = (sightings: readonly Sighting[]) =>
  sightings
    .filter(({ faults }) => faults.length > 0)
    .map(({ figure, text, faults }) => `#${figure} “${text}”: ${faults.join(', ')}`);

/** Opens an article or piece, and waits until its text moves its figures. */
export async function openArticle(page: Page, path: string): Promise<void> {
  await page.goto(path);
  await page.evaluate(() => document.fonts.ready);
  await simulateReader(page);
  await page.waitForSelector('.narrative[data-ready]');
  await page.evaluate(installReadingProbe);
}

/** Scrolls until a passage is current, and waits until its figure is at rest. */
export const read = (passage: Locator): Promise<void> =>
  passage.evaluate((element: HTMLElement) => window.reading.read(element));

/** Lists what is wrong, hidden or covered of a passage and its figure. */
export const look = (passage: Locator): Promise<readonly string[]> =>
  passage.evaluate(async (element: HTMLElement) => (await window.reading.look(element)).faults);

/** Records the layout shifts of the text and of the figures' frames, but not within a picture. */
export const watchShifts = (page: Page) =>
  page.evaluateHandle(() => {
    const shifted = new Set<string>();
    new PerformanceObserver((list) => {
      const entries = list.getEntries() as unknown as { sources: { node: Node | null }[] }[];
      for (const { node } of entries.flatMap(({ sources }) => sources)) {
        const element = node instanceof Element ? node : node?.parentElement;
        if (!element || element.closest('.figure > * > *')) continue;
        // In one column a figure changes its form when it docks, and a piece's when it joins the text.
        if (element.closest(innerWidth < 1000 ? '.figure-place' : '.piece .figure-place')) continue;
        shifted.add(
          `#${element.closest('.figure')?.id} ${element.localName}.${element.classList[0]}`,
        );
      }
    }).observe({ type: 'layout-shift' });
    return shifted;
  });
