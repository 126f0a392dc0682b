import type { Page } from '@playwright/test';
import type { ExpectedRun } from './runs.ts';

/** Texts that different elements have in consecutive frames, by topic. These are not jumps. */
const COINCIDENTAL_TEXTS: Readonly<Record<string, RegExp>> = {
  // A long text flows on, and its lines begin with other words.
  crdt: /“[a-z]+( [a-z.]+){3,}”/,
};

interface Box {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}
type Boxes = ReadonlyMap<string, Box | null>;
/** Measurements that run in the page, since a round trip is slower than the motion. */
interface MotionProbe {
  /** Returns an element's box relative to the stage. */
  getBox(element: Element): Box;
  /** Measures all shared elements, by ID. */
  measureElements(): Boxes;
  /** Measures texts. A text that is repeated or inside a shared element maps to `null`. */
  measureTexts(): Boxes;
  /** Lists the keys whose box moved by 2 px or more. */
  listMoved(before: Boxes, now: Boxes): readonly string[];
  /** Presses a key, and waits for the update. */
  press(key: string): Promise<void>;
  goTo(frame: number): Promise<void>;
  /** Presses a key, and pauses all animations at their start, before any of them is drawn. */
  pressAndPause(key: string): Promise<void>;
  /** Moves all animations to a time in milliseconds, or finishes them, and waits for the picture. */
  seek(time: number): Promise<void>;
}
declare global {
  interface Window {
    motionProbe: MotionProbe;
  }
}

export function installMotionProbe(): void {
  const figure = document.querySelector<HTMLElement>('section.figure')!;
  const stage = figure.querySelector('.stage')!;
  const getBox = (element: Element): Box => {
    const [box, from] = [element.getBoundingClientRect(), stage.getBoundingClientRect()];
    const [left, top] = [box.x - from.x, box.y - from.y];
    return { left, top, right: left + box.width, bottom: top + box.height };
  };
  const nextTask = () => new Promise<void>((done) => setTimeout(done));
  const isDrawn = (e: Element) =>
    !e.closest('.gone, .visually-hidden') && e.getClientRects().length > 0;
  /** Distance between two intervals; 0 if one contains the other, as when text grows. */
  const gap = (a: number, b: number, c: number, d: number) =>
    (c - a) * (d - b) <= 0 ? 0 : Math.min(Math.abs(c - a), Math.abs(d - b));
  window.motionProbe = {
    getBox,
    listMoved(before, now) {
      const moved = [...now].filter(([name, b]) => {
        const a = before.get(name);
        if (!a || !b) return false;
        const across = gap(a.left, a.right, b.left, b.right);
        return Math.max(across, gap(a.top, a.bottom, b.top, b.bottom)) >= 2;
      });
      return moved.map(([name]) => name);
    },
    measureElements() {
      const boxes = new Map<string, Box>();
      for (const element of stage.querySelectorAll<HTMLElement>('[data-shared-id]')) {
        const name = element.dataset.sharedId!;
        if (!isDrawn(element)) continue;
        if (boxes.has(name)) throw new Error(`two things are called ${name}`);
        if (element.parentElement!.closest('[data-shared-id]'))
          throw new Error(`${name} is in another`);
        boxes.set(name, getBox(element));
      }
      return boxes;
    },
    measureTexts() {
      const boxes = new Map<string, Box | null>();
      for (const element of stage.querySelectorAll('text, span, p, td, th, li, button')) {
        const text = element.textContent!.trim();
        // Numbers and single letters do not identify an element.
        if (!/\p{L}{3}/u.test(text) || !isDrawn(element)) continue;
        // A legend makes room for an entry when a frame first draws it.
        if (element.closest('[aria-label=Legend]')) continue;
        const isAmbiguous = boxes.has(text) || element.closest('[data-shared-id]') !== null;
        boxes.set(text, isAmbiguous ? null : getBox(element));
      }
      return boxes;
    },
    press(key) {
      figure.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }));
      return nextTask();
    },
    goTo(frame) {
      const slider = figure.querySelector<HTMLInputElement>('[aria-label=Frame]')!;
      slider.value = String(frame);
      slider.dispatchEvent(new Event('input', { bubbles: true }));
      slider.dispatchEvent(new Event('change', { bubbles: true }));
      return nextTask();
    },
    async pressAndPause(key) {
      const pause = () => {
        for (const animation of document.getAnimations()) {
          animation.pause();
          animation.currentTime = 0;
        }
      };
      const request = requestAnimationFrame(pause);
      await window.motionProbe.press(key);
      cancelAnimationFrame(request);
      pause();
    },
    async seek(time) {
      for (const animation of document.getAnimations())
        if (Number.isFinite(time)) animation.currentTime = time;
        else animation.finish();
      await new Promise(requestAnimationFrame);
      await nextTask();
    },
  };
}

/** Steps through a stretch twice: without motion, and held at the beginning of each step. */
function findJumpsInRange(page: Page, from: number, to: number): Promise<readonly string[]> {
  return page.evaluate(
    async ([from, to]) => {
      const { measureElements, measureTexts, listMoved, press, goTo, pressAndPause } =
        window.motionProbe;
      const { dataset } = document.documentElement;
      dataset.motion = 'off';
      // A change of frame ends running and paused animations.
      for (const frame of [1, 0]) await goTo(frame);
      await goTo(from);
      const rest = [{ things: measureElements(), words: measureTexts() }];
      for (let frame = from + 1; frame < to; frame += 1) {
        await press('ArrowRight');
        rest.push({ things: measureElements(), words: measureTexts() });
      }
      await goTo(from);
      delete dataset.motion;
      const found: string[] = [];
      const figure = document.querySelector<HTMLElement>('section.figure')!;
      for (const [i, before] of rest.entries()) {
        // Steps of several frames reach the end early.
        if (figure.dataset.mode === 'ended') break;
        await pressAndPause('ArrowRight');
        found.push(
          ...listMoved(before.things, measureElements()).map((name) => `${from + i}: ${name}`),
        );
        found.push(
          ...listMoved(before.words, measureTexts()).map((words) => `${from + i}: “${words}”`),
        );
      }
      return found;
    },
    [from, to] as const,
  );
}

/** Numbers of steps that are checked at the start and the end of a run. */
const FIRST_STEPS = 9;
const LAST_STEPS = 4;

/** Lists the elements whose animation does not start at their previous position. */
export async function findJumps(
  page: Page,
  { topic, last }: ExpectedRun,
): Promise<readonly string[]> {
  await page.evaluate(installMotionProbe);
  const found = [...(await findJumpsInRange(page, 0, Math.min(last, FIRST_STEPS)))];
  if (last > FIRST_STEPS)
    found.push(...(await findJumpsInRange(page, Math.max(FIRST_STEPS, last - LAST_STEPS), last)));
  // The probe pauses animations, which would hide the true picture from later checks of the page.
  await page.evaluate(() => {
    for (const animation of document.getAnimations()) animation.cancel();
  });
  const coincidental = COINCIDENTAL_TEXTS[topic.id];
  return found.filter((jump) => !coincidental?.test(jump));
}

/** Lists the elements of figures that have a CSS transition or animation. */
export const listAnimatedElements = (page: Page) =>
  page.evaluate(() =>
    [...document.querySelectorAll('.figure, .figure *')].flatMap((e) => {
      const { transitionDuration, transitionProperty, animationName } = getComputedStyle(e);
      const still = transitionDuration.split(',').every((d) => Number.parseFloat(d) < 0.01);
      const none = transitionProperty === 'none' || still;
      return none && animationName === 'none' ? [] : [e.outerHTML.slice(0, 80)];
    }),
  );
