import type { Page } from '@playwright/test';
import type { KnownRun } from './runs.ts';

/** Words that are in two places by chance, by topic: another thing says the same. */
const CHANCE: Readonly<Record<string, RegExp>> = {
  // What can win in a ballot is said below each; votes of one kind are one text.
  paxos: /“(. is safe|(.)\2+|\d at most)”/,
  // How many are open is said of each sheet, when it has been worked out.
  flp: /“\d+ open”/,
  // A long text flows on, and its lines begin with other words.
  crdt: /“[a-z]+( [a-z.]+){3,}”/,
};

interface Place {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}
type Places = ReadonlyMap<string, Place | null>;
/** What a test asks of the page, which it could not see quickly enough from outside. */
interface Eyes {
  /** Beside the picture's upper left corner. */
  placeOf(element: Element): Place;
  /** The places of all named things. */
  things(): Places;
  /** Those of words that stand there once, and in no thing. */
  words(): Places;
  /** What has moved between two looks. */
  jumps(before: Places, now: Places): readonly string[];
  /** Presses a key, until the page has answered. */
  press(key: string): Promise<void>;
  goTo(frame: number): Promise<void>;
  /** Keeps whatever moves at its beginning. */
  hold(): void;
}
declare global {
  interface Window {
    eyes: Eyes;
  }
}

export function openEyes(): void {
  const figure = document.querySelector<HTMLElement>('section.figure')!;
  const stage = figure.querySelector('.stage')!;
  const placeOf = (element: Element): Place => {
    const [box, from] = [element.getBoundingClientRect(), stage.getBoundingClientRect()];
    const [left, top] = [box.x - from.x, box.y - from.y];
    return { left, top, right: left + box.width, bottom: top + box.height };
  };
  const answered = () => new Promise<void>((done) => setTimeout(done));
  const isDrawn = (e: Element) => !e.closest('.gone') && e.getClientRects().length > 0;
  /** None where one stretch holds the other, as words that grow do. */
  const gap = (a: number, b: number, c: number, d: number) =>
    (c - a) * (d - b) <= 0 ? 0 : Math.min(Math.abs(c - a), Math.abs(d - b));
  window.eyes = {
    placeOf,
    jumps(before, now) {
      const moved = [...now].filter(([name, b]) => {
        const a = before.get(name);
        if (!a || !b) return false;
        const across = gap(a.left, a.right, b.left, b.right);
        return Math.max(across, gap(a.top, a.bottom, b.top, b.bottom)) >= 2;
      });
      return moved.map(([name]) => name);
    },
    things() {
      const places = new Map<string, Place>();
      for (const element of stage.querySelectorAll<HTMLElement>('[data-shared-id]')) {
        const name = element.dataset.sharedId!;
        if (!isDrawn(element)) continue;
        if (places.has(name)) throw new Error(`two things are called ${name}`);
        if (element.parentElement!.closest('[data-shared-id]'))
          throw new Error(`${name} is in another`);
        places.set(name, placeOf(element));
      }
      return places;
    },
    words() {
      const places = new Map<string, Place | null>();
      for (const element of stage.querySelectorAll('text, span, p, td, th, li, button')) {
        const text = element.textContent!.trim();
        // A number or a single letter does not say whose it is.
        if (!/\p{L}{3}/u.test(text) || !isDrawn(element)) continue;
        const isSeen = places.has(text) || element.closest('[data-shared-id]') !== null;
        places.set(text, isSeen ? null : placeOf(element));
      }
      return places;
    },
    press(key) {
      figure.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }));
      return answered();
    },
    goTo(frame) {
      const slider = figure.querySelector<HTMLInputElement>('[aria-label=Frame]')!;
      slider.value = String(frame);
      slider.dispatchEvent(new Event('input', { bubbles: true }));
      slider.dispatchEvent(new Event('change', { bubbles: true }));
      return answered();
    },
    hold() {
      for (const animation of document.getAnimations()) {
        animation.pause();
        animation.currentTime = 0;
      }
    },
  };
}

/** Steps through a stretch twice: without motion, and held at the beginning of each step. */
function jumpsIn(page: Page, from: number, to: number): Promise<readonly string[]> {
  return page.evaluate(
    async ([from, to]) => {
      const { things, words, jumps, press, goTo, hold } = window.eyes;
      const { dataset } = document.documentElement;
      dataset.motion = 'off';
      // What still moves, or was held in a stretch before, ends where another frame is shown.
      for (const frame of [1, 0]) await goTo(frame);
      await goTo(from);
      const rest = [{ things: things(), words: words() }];
      for (let frame = from + 1; frame < to; frame += 1) {
        await press('ArrowRight');
        rest.push({ things: things(), words: words() });
      }
      await goTo(from);
      delete dataset.motion;
      const found: string[] = [];
      for (const [i, before] of rest.entries()) {
        await press('ArrowRight');
        hold();
        found.push(...jumps(before.things, things()).map((name) => `${from + i}: ${name}`));
        found.push(...jumps(before.words, words()).map((words) => `${from + i}: “${words}”`));
      }
      return found;
    },
    [from, to] as const,
  );
}

/** Steps that are looked at, of a long run. */
const BEGINNING = 9;
const END = 4;

/** What does not set out from where it stood, at the beginning of a run and at its end. */
export async function jumpsOf(page: Page, { topic, last }: KnownRun): Promise<readonly string[]> {
  await page.evaluate(openEyes);
  const found = [...(await jumpsIn(page, 0, Math.min(last, BEGINNING)))];
  if (last > BEGINNING) found.push(...(await jumpsIn(page, Math.max(BEGINNING, last - END), last)));
  const chance = CHANCE[topic.id];
  return found.filter((jump) => !chance?.test(jump));
}
