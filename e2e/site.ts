import {
  type BrowserContext,
  test as base,
  type ConsoleMessage,
  type Download,
  expect,
  type Locator,
  type Page,
  type Request,
  type Response,
  type WebError,
} from '@playwright/test';

/** What a page said or missed while a test ran. A test that expects some of it says so. */
export class Noise {
  readonly heard: string[] = [];
  readonly #allowed: RegExp[] = [];

  allow(pattern: RegExp): void {
    this.#allowed.push(pattern);
  }
  get unexpected(): readonly string[] {
    return this.heard.filter((line) => !this.#allowed.some((pattern) => pattern.test(line)));
  }
  /** Until the function that it returns is called. */
  listen(context: BrowserContext): () => void {
    const said = (message: ConsoleMessage) => {
      if (!['error', 'warning'].includes(message.type())) return;
      this.heard.push(`console ${message.type()}: ${message.text()} (${message.location().url})`);
    };
    const thrown = (error: WebError) => this.heard.push(`uncaught: ${error.error().message}`);
    const answered = (response: Response) => {
      if (response.status() >= 400) this.heard.push(`${response.status()} ${response.url()}`);
    };
    const failed = (request: Request) => {
      const why = request.failure()?.errorText ?? '';
      // Leaving a page while it loads aborts what it was fetching, and where no scripts run what a
      // page preloads is refused. A policy that refuses a script says so in the console as well.
      if (why !== 'net::ERR_ABORTED' && !/\.js csp$/.test(`${request.url()} ${why}`))
        this.heard.push(`failed: ${request.url()} ${why}`);
    };
    context.on('console', said).on('weberror', thrown);
    context.on('response', answered).on('requestfailed', failed);
    return () => {
      context.off('console', said).off('weberror', thrown);
      context.off('response', answered).off('requestfailed', failed);
    };
  }
}

/** Fails every test whose page logs an error or a warning, or misses a file. */
export const test = base.extend<{ noise: Noise }>({
  noise: [
    async ({ context }, use) => {
      const noise = new Noise();
      const stop = noise.listen(context);
      await use(noise);
      stop();
      expect(noise.unexpected, 'the console and the network stay quiet').toEqual([]);
    },
    { auto: true },
  ],
});
export { expect };

/** With JavaScript, and without. */
type KeptPages = Map<boolean | undefined, Page>;

/**
 * The same on a page that stays open from test to test, since to open one takes longer than most
 * tests do: a browser process, scripts to fetch and to compile. It goes back to its first size,
 * media and an empty address; a test that leaves more behind, in storage say, takes `test`.
 */
export const look = test.extend<object, { kept: KeptPages }>({
  kept: [
    // The first argument has to be taken apart; there is nothing in it that this needs.
    async ({ browserName: _ }, use) => {
      const kept: KeptPages = new Map();
      await use(kept);
      for (const page of kept.values()) await page.context().close();
    },
    { scope: 'worker' },
  ],
  context: async ({ browser, kept, javaScriptEnabled }, use) => {
    const page = kept.get(javaScriptEnabled) ?? (await (await browser.newContext()).newPage());
    kept.set(javaScriptEnabled, page);
    await use(page.context());
    for (const other of page.context().pages()) if (other !== page) await other.close();
  },
  page: async ({ context, kept, viewport, javaScriptEnabled, reducedMotion }, use) => {
    const page = kept.get(javaScriptEnabled) ?? (await context.newPage());
    if (viewport) await page.setViewportSize(viewport);
    await page.emulateMedia({ media: null, colorScheme: 'light', reducedMotion });
    await page.mouse.move(0, 0);
    await use(page);
    await page.unrouteAll({ behavior: 'ignoreErrors' });
    // What it still does is this test's noise.
    await page.goto('about:blank');
  },
});

/** A figure waits for its reader to do something; a test need not wait as well. */
export async function showUp(page: Page): Promise<void> {
  await page.evaluate(() => window.dispatchEvent(new Event('pointermove')));
}

/** Keeps a site's scripts back until the function that it returns is called. */
export async function holdScripts(page: Page): Promise<() => void> {
  const { promise, resolve } = Promise.withResolvers<void>();
  await page.route('**/_astro/*.js', async (route) => {
    await promise;
    await route.continue();
  });
  return resolve;
}

/** Starts every figure of a page, by scrolling to it. */
export async function startAll(page: Page): Promise<void> {
  await showUp(page);
  for (const mount of await page.locator('[data-mount]').all()) {
    await mount.scrollIntoViewIfNeeded();
    await expect(mount.locator('section.figure')).toHaveAttribute('data-ready', 'true', PATIENCE);
  }
}

/**
 * Scrolls until a sentence begins at a share of the window's height, and the page has answered: a
 * figure may fold over what was scrolled to, which a reader would see before pressing anything.
 */
export async function scrollTo(sentence: Locator, share: number): Promise<void> {
  await sentence.evaluate(async (element, at) => {
    const { top } = element.getClientRects()[0]!;
    window.scrollBy({ top: top - at * window.innerHeight, behavior: 'instant' });
    for (let i = 0; i < 2; i++) await new Promise((done) => requestAnimationFrame(done));
  }, share);
}

/** A figure far down in an article starts after those that it has been scrolled past. */
const PATIENCE = { timeout: 20_000 };

/** One figure of a page, by what a reader can see and press. */
export class FigureView {
  readonly page: Page;
  readonly root: Locator;
  constructor(page: Page, id = 'figure') {
    this.page = page;
    this.root = page.locator(`section.figure#${id}`);
  }

  /** Goes to a page and waits until its figure runs and shows all that it has. */
  static async open(page: Page, path: string, id?: string): Promise<FigureView> {
    // By itself a figure's own page is quiet, and opens before its moment.
    await page.goto(/^\/embed\/[^/?]+\/[^/?]+\/$/.test(path) ? `${path}?f=0` : path);
    const figure = new FigureView(page, id);
    await figure.ready();
    await figure.wake();
    return figure;
  }
  /** A press beside everything ends its being quiet. */
  async wake(): Promise<void> {
    await this.root.dispatchEvent('click');
    await expect(this.root).not.toHaveClass(/inviting/);
  }
  async ready(): Promise<void> {
    await showUp(this.page);
    const place = this.root.locator('xpath=..');
    await place.scrollIntoViewIfNeeded();
    await expect(this.root).toHaveAttribute('data-ready', 'true', PATIENCE);
    // It may have become lower, and stand folded beside the text.
    await expect(async () => {
      await place.scrollIntoViewIfNeeded();
      await this.page.waitForTimeout(50);
      await expect(place).not.toHaveClass(/folded/, { timeout: 200 });
    }).toPass({ timeout: 10_000 });
  }
  get caption(): Locator {
    return this.root.locator('.caption .words');
  }
  get notice(): Locator {
    return this.root.locator('.caption .notice');
  }
  get spoken(): Locator {
    return this.root.locator('[aria-live=polite]');
  }
  get picture(): Locator {
    return this.root.locator('.stage svg.picture').filter({ visible: true }).first();
  }
  /** All that is drawn, element by element; in which order it got its attributes says nothing. */
  drawn(): Promise<readonly string[]> {
    return this.picture.evaluate((picture) =>
      [...picture.querySelectorAll('*')].map((element) => {
        const attributes = [...element.attributes].map(({ name, value }) => `${name}="${value}"`);
        const words = element.children.length === 0 ? element.textContent : '';
        return `${element.tagName} ${attributes.sort().join(' ')} ${words}`;
      }),
    );
  }
  get slider(): Locator {
    return this.root.getByRole('slider', { name: 'Frame' });
  }
  get tabs(): Locator {
    return this.root.getByRole('tab');
  }
  button(name: string | RegExp): Locator {
    return this.root.getByRole('button', {
      name,
      ...(typeof name === 'string' ? { exact: true } : {}),
    });
  }
  async press(name: string | RegExp): Promise<void> {
    await this.button(name).click();
  }
  /** Presses what gives a file, and returns that. */
  async saved(name: string): Promise<Download> {
    const [download] = await Promise.all([this.page.waitForEvent('download'), this.press(name)]);
    return download;
  }
  async isAt(frame: number): Promise<void> {
    await expect(this.root).toHaveAttribute('data-frame', String(frame));
  }
  async mode(mode: string): Promise<void> {
    await expect(this.root).toHaveAttribute('data-mode', mode);
  }
  async at(): Promise<number> {
    return Number(await this.root.getAttribute('data-frame'));
  }
  /** Takes the first what-if on offer and returns its words. */
  async takeFirstChoice(): Promise<string> {
    await this.press('What if…');
    const choice = this.root.getByRole('group', { name: 'What if' }).getByRole('button').first();
    const words = (await choice.textContent())!.trim();
    await choice.click();
    return words;
  }
}
