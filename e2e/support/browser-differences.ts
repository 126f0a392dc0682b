import { expect } from '@playwright/test';
import { type BrowserDriver, SIZE } from './browsers.ts';
import { serveHostPage } from './host-page.ts';

/** Checks of what browsers do differently: layout, coordinates, user activation and focus. */

async function openFigure(browser: BrowserDriver, url: string): Promise<void> {
  await browser.open(url);
  await browser.evaluate(async () => {
    while (!document.querySelector('.figure[data-ready]') || document.fonts.status !== 'loaded')
      await new Promise(requestAnimationFrame);
    for (let i = 0; i < 5; i++) await new Promise(requestAnimationFrame);
  }, null);
}

/** Clicks with the mouse on the middle of an element, and so on anything that covers it. */
async function click(browser: BrowserDriver, selector: string, text = ''): Promise<void> {
  const { x, y } = await browser.evaluate(
    async ([selector, text]) => {
      const target = [...document.querySelectorAll(selector)].find(
        (element) => element.textContent.includes(text) && element.checkVisibility(),
      )!;
      target.scrollIntoView({ block: 'center', behavior: 'instant' });
      const { x, y, width, height } = target.getBoundingClientRect();
      return { x: Math.round(x + width / 2), y: Math.round(y + height / 2) };
    },
    [selector, text] as const,
  );
  await browser.click(x, y);
}

const readText = (browser: BrowserDriver, selector: string): Promise<string> =>
  browser.evaluate(async (selector) => document.querySelector(selector)!.textContent, selector);

const readValue = (browser: BrowserDriver, selector: string): Promise<string> =>
  browser.evaluate(
    async (field) => document.querySelector<HTMLInputElement>(field)!.value,
    selector,
  );

/** Returns each hatch's height, as a share of the board's second row: a lane, or if narrow a ballot. */
async function measureHatches(): Promise<readonly number[]> {
  const board = document.querySelector<HTMLElement>('.paxos-board')!;
  const row = Number.parseFloat(getComputedStyle(board).gridTemplateRows.split(' ')[1]!);
  const scale = board.getBoundingClientRect().width / board.offsetWidth;
  return Array.from(
    board.querySelectorAll('.closed rect'),
    (hatch) => hatch.getBoundingClientRect().height / scale / row,
  );
}

export async function checkPaxosBoard(browser: BrowserDriver, site: string): Promise<void> {
  const query = 'figure=simulator&scenario=second-proposer&v=1&f=22';
  await openFigure(browser, `${site}/simulators/paxos/?${query}`);
  // Two acceptors have promised ballot 1, which closes one square each.
  const squares = [expect.closeTo(1, 1), expect.closeTo(1, 1)];
  expect(await browser.evaluate(measureHatches, null)).toEqual(squares);
  await browser.resize(450);
  await expect.poll(() => browser.evaluate(async () => innerWidth, null)).toBe(450);
  await expect.poll(() => browser.evaluate(measureHatches, null)).toEqual(squares);
  await click(browser, '[data-name=tool-drop]');
  await expect
    .poll(() => readText(browser, '[data-name^=tool-][aria-pressed=true]'))
    .toMatch(/Drop/);
  await browser.resize(SIZE.width);
}

/** Distances between the shapes' places before a step, and at the start of its animation. */
interface Jumps {
  readonly departing: number[];
  readonly moving: number[];
}
declare global {
  interface Window {
    nextJumps: Promise<Jumps>;
  }
}

/** Applies a style to the figure, and prepares to measure its next step. */
async function watchNextStep(style: string): Promise<void> {
  const figure = document.querySelector<HTMLElement>('.figure')!;
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(`.figure { ${style} }`);
  document.adoptedStyleSheets = [sheet];
  for (const animation of document.getAnimations()) animation.finish();
  for (let i = 0; i < 4; i++) await new Promise(requestAnimationFrame);
  // Browsers disagree about the boxes of groups, but not about those of shapes.
  const shapes = figure.querySelectorAll(
    ':is(rect, path, text):is([data-shared-id], [data-shared-id] *)',
  );
  const before = Array.from(shapes, (shape) => [shape, shape.getBoundingClientRect()] as const);
  const measure = (): Jumps => {
    for (const animation of document.getAnimations()) {
      animation.pause();
      animation.currentTime = 0;
    }
    const jumps: Jumps = { departing: [], moving: [] };
    for (const [shape, old] of before) {
      const now = shape.getBoundingClientRect();
      if (now.width === 0 || old.width === 0) continue;
      const distance = Math.max(
        Math.hypot(now.left - old.left, now.top - old.top),
        Math.hypot(now.right - old.right, now.bottom - old.bottom),
      );
      if (shape.closest('.gone')) jumps.departing.push(distance);
      else if (shape.matches('rect') && shape.getAnimations().length > 0)
        jumps.moving.push(distance);
    }
    return jumps;
  };
  window.nextJumps = new Promise((resolve) => {
    const observer = new MutationObserver(() => {
      observer.disconnect();
      resolve(measure());
    });
    observer.observe(figure, { attributeFilter: ['data-frame'] });
  });
}

const MAX_JUMP_PX = 6;
/** A slide has a scale of about 1.7 by itself. */
const SIZE_STYLES = ['', 'scale: 0.8 !important', 'scale: 1 !important; zoom: 1.3'];

/** Steps forward and back at each size, and expects that some shapes of a kind start in place. */
async function expectNoJumps(browser: BrowserDriver, kind: keyof Jumps): Promise<void> {
  for (const style of SIZE_STYLES) {
    const distances: number[] = [];
    for (const key of ['ArrowRight', 'ArrowLeft']) {
      await browser.evaluate(watchNextStep, style);
      await browser.press(key);
      distances.push(...(await browser.evaluate(() => window.nextJumps, null))[kind]);
    }
    expect(distances.length, `${kind} shapes with “${style}”`).toBeGreaterThan(0);
    expect(Math.max(...distances), `${kind} shapes with “${style}”`).toBeLessThan(MAX_JUMP_PX);
  }
}

export async function checkScaledMotion(browser: BrowserDriver, site: string): Promise<void> {
  await openFigure(browser, `${site}/embed/nat/stun/?view=slide&steps=1&from=0&f=3`);
  await expectNoJumps(browser, 'departing');
  // In this step one bar shrinks to a width of 0, and the files move.
  await openFigure(browser, `${site}/embed/lsm/next-compaction/?view=slide&steps=1&from=0&f=37`);
  await expectNoJumps(browser, 'moving');
}

export async function checkCopyLink(browser: BrowserDriver, site: string): Promise<void> {
  // A link to a run would load the code for links before the click.
  await openFigure(browser, `${site}/simulators/nat/#simulator`);
  await click(browser, 'header .copy');
  await expect.poll(() => readText(browser, 'header .copy')).toMatch(/Copied/);
}

export async function checkCaret(browser: BrowserDriver, site: string): Promise<void> {
  await openFigure(browser, `${site}/simulators/crdt/#simulator`);
  const editor = '[data-editor=Ben]';
  const lines = (await readValue(browser, editor)).split('\n');
  // The backdrop has the textarea's layout, and so shows where the second line ends.
  const { x, y } = await browser.evaluate(async (field) => {
    const line = document.querySelector(field)!.previousElementSibling!.children[1]!;
    const { right, bottom } = line.getBoundingClientRect();
    return { x: Math.round(right - 4), y: Math.round(bottom - 10) };
  }, editor);
  await browser.click(x, y);
  await browser.press('x');
  await expect
    .poll(() => readValue(browser, editor))
    .toBe(lines.with(1, `${lines[1]}x`).join('\n'));
  // Leaving the page while it loads the code for the run's address would log an error.
  await expect.poll(() => browser.evaluate(async () => location.search !== '', null)).toBe(true);
}

export async function checkPictureBesideView(browser: BrowserDriver, site: string): Promise<void> {
  await openFigure(browser, `${site}/embed/paxos/duel/?f=9`);
  // The narrow board has the proposers below the tracks, and the wide one beside them.
  const isNarrow = (): Promise<boolean> =>
    browser.evaluate(async () => {
      const [mats, tracks] = ['.mats', '.tracks'].map((part) =>
        document.querySelector(part)!.getBoundingClientRect(),
      );
      return mats!.top >= tracks!.bottom;
    }, null);
  await click(browser, '[data-show=timeline]');
  await expect.poll(isNarrow).toBe(true);
  await click(browser, '.view-tabs button');
  await expect.poll(isNarrow).toBe(false);
}

export async function checkButtonHeights(browser: BrowserDriver, site: string): Promise<void> {
  await browser.resize(450);
  for (const [topic, selector] of [
    ['crdt', '.action > button'],
    ['replication', '.stage .button-row > button'],
  ] as const) {
    await openFigure(browser, `${site}/simulators/${topic}/#simulator`);
    const height = await browser.evaluate(
      async (button) => document.querySelector<HTMLElement>(button)!.offsetHeight,
      selector,
    );
    expect(height, topic).toBeGreaterThanOrEqual(32);
    expect(height, topic).toBeLessThanOrEqual(44);
  }
  await browser.resize(SIZE.width);
}

export async function checkSelection(browser: BrowserDriver, site: string): Promise<void> {
  await openFigure(browser, `${site}/embed/lsm/empty/?f=0`);
  await click(browser, 'input.key');
  await browser.press('k');
  await expect.poll(() => readValue(browser, 'input.key')).toBe('k');
}

/** Expects Enter to use a field, in a sandbox that cannot submit its form. */
export async function checkSandboxedField(browser: BrowserDriver, site: string): Promise<void> {
  const url = `${site}/embed/lsm/empty/?f=0&motion=off`;
  // The iframe fills the window, so the field has the same place in it as on its own page.
  await openFigure(browser, url);
  const { x, y } = await browser.evaluate(async () => {
    const { x, y } = document.querySelector('input.key')!.getBoundingClientRect();
    return { x: Math.round(x + 8), y: Math.round(y + 8) };
  }, null);
  await browser.open(
    await serveHostPage(`<!doctype html><link rel="icon" href="data:,"><title>A blog</title>
      <script>onmessage = ({ data }) => data.type === 'frame' && (document.title = data.f)</script>
      <iframe src="${url}" sandbox="allow-scripts allow-popups allow-downloads"
        style="position: fixed; inset: 0; width: 100%; height: 100%; border: 0"></iframe>`),
  );
  await expect.poll(() => readText(browser, 'title')).toBe('0');
  await browser.click(x, y);
  await browser.press('k');
  await browser.press('Enter');
  await expect.poll(() => readText(browser, 'title')).not.toBe('0');
}

/** Clicks the same place of a Timeline at some zoom, and returns the frame that this selects. */
async function pickFrame(browser: BrowserDriver, site: string, zoom: number): Promise<string> {
  await openFigure(browser, `${site}/embed/paxos/duel/?f=20&show=timeline&motion=off`);
  const { x, y } = await browser.evaluate(async (zoom) => {
    const figure = document.querySelector<HTMLElement>('.figure')!;
    figure.style.width = '800px';
    while (!figure.querySelector('.scroller .picture')) await new Promise(requestAnimationFrame);
    const { y } = figure.querySelector('.scroller .picture')!.getBoundingClientRect();
    figure.style.zoom = String(zoom);
    for (let i = 0; i < 10; i++) await new Promise(requestAnimationFrame);
    return { x: 400, y: y + 100 };
  }, zoom);
  await browser.click(Math.round(x * zoom), Math.round(y * zoom));
  const readFrame = (): Promise<string> =>
    browser.evaluate(
      async () => document.querySelector<HTMLElement>('.figure')!.dataset.frame!,
      null,
    );
  await expect.poll(readFrame).not.toBe('20');
  return readFrame();
}

export async function checkZoomedPointer(browser: BrowserDriver, site: string): Promise<void> {
  expect(await pickFrame(browser, site, 1.2)).toBe(await pickFrame(browser, site, 1));
}

export async function checkNewTab(browser: BrowserDriver, site: string): Promise<void> {
  await openFigure(browser, `${site}/embed/nat/matrix/?f=10`);
  const count = await browser.countTabs();
  await click(browser, '[data-name=cell-2-2]');
  await click(browser, 'a', 'Show its packets');
  await expect.poll(browser.countTabs).toBe(count + 1);
}
