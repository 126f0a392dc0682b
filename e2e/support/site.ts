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
import { SharedPage } from './shared-page.ts';

// Node runs the specs with their own line numbers. Playwright's source mapping of the stack at each
// call would take a fifth of a worker's time.
Reflect.deleteProperty(Error, 'prepareStackTrace');

/**
 * Console errors and warnings, uncaught exceptions and failed requests of a test. A test declares
 * those that it expects with `allow`.
 */
export class PageErrors {
  readonly messages: string[] = [];
  readonly #allowed: RegExp[] = [];

  allow(pattern: RegExp): void {
    this.#allowed.push(pattern);
  }
  get unexpected(): readonly string[] {
    return this.messages.filter((line) => !this.#allowed.some((pattern) => pattern.test(line)));
  }
  /** Starts recording, and returns the function that stops it. */
  listen(context: BrowserContext): () => void {
    const onConsole = (message: ConsoleMessage) => {
      if (!['error', 'warning'].includes(message.type())) return;
      this.messages.push(
        `console ${message.type()}: ${message.text()} (${message.location().url})`,
      );
    };
    const onError = (error: WebError) => this.messages.push(`uncaught: ${error.error().message}`);
    const onResponse = (response: Response) => {
      if (response.status() >= 400) this.messages.push(`${response.status()} ${response.url()}`);
    };
    const onRequestFailed = (request: Request) => {
      const reason = request.failure()?.errorText ?? '';
      // Navigation aborts pending requests, and preloads fail without JavaScript. A real violation
      // of the security policy is also logged to the console.
      if (reason !== 'net::ERR_ABORTED' && !/\.js csp$/.test(`${request.url()} ${reason}`))
        this.messages.push(`failed: ${request.url()} ${reason}`);
    };
    context.on('console', onConsole).on('weberror', onError);
    context.on('response', onResponse).on('requestfailed', onRequestFailed);
    return () => {
      context.off('console', onConsole).off('weberror', onError);
      context.off('response', onResponse).off('requestfailed', onRequestFailed);
    };
  }
}

/** Fails every test whose page logs an error or a warning, or misses a file. */
export const test = base.extend<{ pageErrors: PageErrors }>({
  pageErrors: [
    async ({ context }, use) => {
      const pageErrors = new PageErrors();
      const stop = pageErrors.listen(context);
      await use(pageErrors);
      stop();
      expect(pageErrors.unexpected, 'the console and the network stay quiet').toEqual([]);
    },
    { auto: true },
  ],
});
export { expect };

/** Variant of `test` for checks of the built files, which opens no browser. */
export const browserlessTest = base;

/** Reused pages, by the options that are fixed when a context is created. */
type SharedPages = Map<string, SharedPage>;

/**
 * Variant of `test` that reuses one page, since opening one takes longer than most tests. The page
 * is reset after each test, or replaced if it cannot be. A test that needs empty caches uses `test`.
 */
export const sharedPageTest = test.extend<
  { pageKey: string; shared: SharedPage },
  { sharedPages: SharedPages }
>({
  sharedPages: [
    // Playwright requires a destructured first argument.
    async ({ browser: _ }, use) => {
      const sharedPages: SharedPages = new Map();
      await use(sharedPages);
      for (const { page } of sharedPages.values()) await page.context().close();
    },
    { scope: 'worker' },
  ],
  pageKey: (
    { baseURL, javaScriptEnabled, hasTouch, isMobile, deviceScaleFactor, locale, timezoneId },
    use,
  ) =>
    use(
      [
        baseURL,
        javaScriptEnabled,
        hasTouch,
        isMobile,
        deviceScaleFactor,
        locale,
        timezoneId,
      ].join(),
    ),
  shared: async ({ browser, sharedPages, pageKey }, use) => {
    const shared =
      sharedPages.get(pageKey) ?? new SharedPage(await (await browser.newContext()).newPage());
    sharedPages.delete(pageKey);
    await use(shared);
    if (!shared.isReusable) return shared.page.context().close();
    await shared.reset();
    sharedPages.set(pageKey, shared);
  },
  context: async ({ shared, permissions }, use) => {
    const context = shared.page.context();
    if (permissions) await context.grantPermissions(permissions);
    await use(context);
  },
  page: async ({ shared, context, baseURL, viewport, colorScheme, reducedMotion }, use) => {
    const applyOptions = async (page: Page) => {
      if (viewport) await page.setViewportSize(viewport);
      await page.emulateMedia({ media: null, forcedColors: 'none', colorScheme, reducedMotion });
      return page;
    };
    const page = await applyOptions(shared.page);
    await page.mouse.move(0, 0);
    // Another tab would otherwise have the options of the test that created the context.
    const { newPage } = context;
    context.newPage = async () => applyOptions(await newPage.call(context));
    await use(page);
    context.newPage = newPage;
    // Errors during unloading still belong to this test.
    if (shared.isReusable) await shared.leaveSite(baseURL!);
    else if (!page.isClosed()) await page.unrouteAll({ behavior: 'ignoreErrors' });
  },
});

/** Dispatches the first input, for which figures wait before they hydrate. */
export async function simulateReader(page: Page): Promise<void> {
  await page.evaluate(() => window.dispatchEvent(new Event('pointermove')));
}

/** Makes local and session storage throw, as a browser does that blocks site data. */
export async function denyStorage(page: Page): Promise<void> {
  await page.addInitScript(() => {
    for (const name of ['localStorage', 'sessionStorage'])
      Object.defineProperty(window, name, {
        get() {
          throw new DOMException('Access is denied.', 'SecurityError');
        },
      });
  });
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

/** Starts every figure of a page, and leaves it at its opening frame. */
export async function hydrateAll(page: Page): Promise<void> {
  await simulateReader(page);
  for (const figure of await page.locator('[data-mount] > .figure').all()) {
    await figure.evaluate(({ id }) => {
      const detail = { figure: id, cause: 'preload' };
      document.dispatchEvent(new CustomEvent('lockstep:goto', { detail }));
    });
    await waitForHydration(figure);
  }
}

/** A figure far down in an article starts after those that it has been scrolled past. */
const HYDRATION_TIMEOUT = { timeout: 20_000 };

/**
 * Waits until a figure runs. An assertion would do so too, but each of its failed attempts takes a
 * snapshot of the accessibility tree, while the page is still busy.
 */
export const waitForHydration = (figure: Locator): Promise<void> =>
  figure.locator(':scope[data-ready=true]').waitFor({ state: 'attached', ...HYDRATION_TIMEOUT });

/** Page object of one figure. */
export class FigureView {
  readonly page: Page;
  readonly root: Locator;
  constructor(page: Page, id = 'figure') {
    this.page = page;
    this.root = page.locator(`section.figure#${id}`);
  }

  /** Opens a page, and waits for its figure to hydrate. */
  static async open(page: Page, path: string, id?: string): Promise<FigureView> {
    // Without parameters an embed page opens at its invitation's frame.
    const address = /^\/embed\/[^/?]+\/[^/?]+\/$/.test(path) ? `${path}?f=0` : path;
    // Opening the present address again is a reload, which restores the frame that was saved last.
    if (!address.includes('#') && page.url().replace(/^\w+:\/\/[^/]+/, '') === address)
      await page.goto('about:blank');
    await page.goto(address);
    const figure = new FigureView(page, id);
    await figure.waitUntilReady();
    return figure;
  }
  /**
   * Scrolls to the figure, and waits until it is at rest. An article's figure is then before its
   * first passage, or at its key frame if it has none.
   */
  async waitUntilReady(): Promise<void> {
    await simulateReader(this.page);
    const isScrolled = await this.root.evaluate((figure) => {
      const dock = figure.closest('.dock');
      if (!dock) return false;
      const start = document.querySelector(`[data-introduces="${figure.id}"]`);
      // Beside the text a dock has no box, and its figure appears with its introduction.
      if (dock.getClientRects().length > 0) dock.scrollIntoView();
      else scrollBy(0, start ? start.getBoundingClientRect().top - 0.44 * innerHeight : -scrollY);
      return true;
    });
    if (!isScrolled) await this.root.locator('xpath=..').scrollIntoViewIfNeeded();
    await waitForHydration(this.root);
    if (!isScrolled) return;
    await expect(this.root.locator('xpath=../..')).toHaveClass(/current/);
    await expect(this.root).not.toHaveAttribute('aria-busy', HYDRATION_TIMEOUT);
    await expect(this.root).not.toHaveAttribute('data-mode', 'playing');
  }
  /** Opens the folded parts of the figure, if it is docked. */
  async unfold(): Promise<void> {
    const more = this.root.locator('~ .dock-tools > [aria-expanded=false]');
    if (await more.isVisible()) await more.click();
  }
  /** Expands an article's figure, which then has presets, settings, What if and the rest. */
  async showAllControls(): Promise<void> {
    await this.press('All controls');
    await expect(this.root).toHaveClass(/expanded/);
  }
  /** Presses the story's button until the story has reached its key frame. */
  async skipStory(): Promise<void> {
    await this.root.evaluate(async (figure) => {
      while (figure.matches('.mid-story')) {
        figure.querySelector<HTMLElement>('footer .story')!.click();
        await new Promise(requestAnimationFrame);
      }
    });
  }
  /** Goes to the end of the run if a press has begun to play it. */
  async skipConsequences(): Promise<void> {
    if ((await this.root.getAttribute('data-mode')) === 'playing') await this.root.press('End');
  }
  /** Additional button at the end of the bar, which plays the figure's story. */
  get storyButton(): Locator {
    return this.root.locator('footer .action > *');
  }
  get count(): Locator {
    return this.root.locator('.transport .count');
  }
  /** Opens the fold with the stage's settings. */
  async openSettings(): Promise<void> {
    await this.root.locator('.settings:not([open]) > summary').click();
  }
  get caption(): Locator {
    return this.root.locator('.caption .words');
  }
  get notice(): Locator {
    return this.root.locator('.caption .notice');
  }
  get liveRegion(): Locator {
    return this.root.locator('.caption [aria-live=polite]');
  }
  get picture(): Locator {
    return this.root.locator('.stage svg.picture').filter({ visible: true }).first();
  }
  /** Element that contains the picture's shapes and texts. Two kinds are HTML over their SVG. */
  get drawing(): Locator {
    return this.root.locator('.stage :is(.paxos-board, .lemma-table)').or(this.picture).last();
  }
  /** Serialises the picture's elements, with sorted attributes. */
  serializePicture(): Promise<readonly string[]> {
    return this.drawing.evaluate((picture) =>
      [...picture.querySelectorAll('*')].map((element) => {
        // A reference to a pattern has the ID of its figure, and an updated style ends in a semicolon.
        const attributes = [...element.attributes]
          .filter(({ name, value }) => name !== 'style' || value)
          .map(
            ({ name, value }) =>
              `${name}="${value.replace(/url\(#.*\)/, 'url').replace(/;$/, '')}"`,
          );
        const text = element.children.length === 0 ? element.textContent : '';
        return `${element.tagName} ${attributes.sort().join(' ')} ${text}`;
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
  /** Presses a button, and returns the download that it starts. */
  async download(name: string): Promise<Download> {
    const [download] = await Promise.all([this.page.waitForEvent('download'), this.press(name)]);
    return download;
  }
  async expectFrame(frame: number): Promise<void> {
    await expect(this.root).toHaveAttribute('data-frame', String(frame));
  }
  async expectMode(mode: string): Promise<void> {
    await expect(this.root).toHaveAttribute('data-mode', mode);
  }
  async getFrame(): Promise<number> {
    return Number(await this.root.getAttribute('data-frame'));
  }
  /** Takes the first what-if on offer and returns its words. */
  async takeFirstChoice(): Promise<string> {
    await this.press('What if…');
    const choice = this.root.getByRole('group', { name: 'What if' }).getByRole('button').first();
    const text = (await choice.textContent())!.trim();
    await choice.click();
    return text;
  }
}
