import type { Locator, Page } from '@playwright/test';
import { simulateReader } from './site.ts';

/** What a reader saw of one passage. */
export interface Sighting {
  readonly figure: string;
  readonly text: string;
  /** Parts that were wrong, hidden or covered while the passage was current. */
  readonly faults: readonly string[];
  readonly figureHeight: number;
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
  /** Scrolls through the article in equal steps, and describes each passage that became current. */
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
    while (document.querySelector(moving)) await nextFrame();
  };
  /** The expected frame is that of the page to which the pointer links, built without a player. */
  const fetchLinkedFrame = async ({ href }: HTMLAnchorElement) =>
    /<section[^>]* data-frame="(\d+)"/.exec(await (await fetch(href)).text())![1];
  /** Tests that nothing covers an element's top and bottom edges, and that both are on screen. */
  const isSeen = (element: Element, owner: Element) => {
    const { left, right, top, bottom } = getBox(element);
    return [top + 2, bottom - 2].every((y) =>
      owner.contains(document.elementFromPoint((left + right) / 2, y)),
    );
  };
  /** Returns the caption of a docked figure on a phone, whose place a passage takes. */
  const getFoldingCaption = (passage: Element) =>
    innerWidth < 600
      ? passage.closest('[data-docked]')?.querySelector('.figure > .caption:has(~ footer)')
      : null;
  const look = async (passage: HTMLElement) => {
    const pointer = passage.querySelector<HTMLAnchorElement>('a[data-points]')!;
    const figure = document.getElementById(pointer.dataset.points!)!;
    const part = (selector: string) => figure.querySelector<HTMLElement>(`:scope > ${selector}`);
    const state = part('.side > .state');
    const { left, top } = getBox(passage);
    const checks = {
      scenario: figure.dataset.scenario === pointer.dataset.scenario,
      frame: figure.dataset.frame === (await fetchLinkedFrame(pointer)),
      marked: passage.matches('.current:not(.left, .waiting)'),
      passage: passage.contains(document.elementFromPoint(left + 30, top + 6)),
      ...Object.fromEntries(
        ['header', '.stage', '.caption', 'footer'].map((selector) => {
          const element = part(selector);
          const isFolded = element === getFoldingCaption(passage) && !part('.has-notice');
          return [selector, !element || isSeen(element, element) !== isFolded];
        }),
      ),
    };
    return {
      figure: figure.id,
      text: passage.textContent.trim().slice(0, 50),
      faults: Object.entries(checks).flatMap(([name, holds]) => (holds ? [] : [name])),
      figureHeight: figure.offsetHeight,
      hiddenState: state ? state.scrollHeight - state.clientHeight : 0,
    };
  };
  window.reading = {
    rest,
    look,
    async read(passage) {
      const figure = passage.closest('[data-docked]')?.querySelector('.figure');
      const folded = Math.min(getFoldingCaption(passage)?.clientHeight ?? 0, 45);
      const cover = (figure?.clientHeight ?? 0) - folded;
      const line = cover + (cover ? 0.35 : 0.45) * (innerHeight - cover);
      scrollBy(0, getBox(passage).top - line + 8);
      while (!passage.matches('.current')) await nextFrame();
      await rest();
    },
    async sweep(step) {
      const sightings: Sighting[] = [];
      let [previous, position]: [Element | null, number] = [null, -1];
      while (scrollY !== position) {
        position = scrollY;
        scrollBy(0, step);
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
