import { createHash, randomUUID } from 'node:crypto';
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser, Page } from '@playwright/test';
import { parse } from 'node-html-parser';
import type { Form } from './forms.ts';
import type { Entry } from './selection.ts';
import type { Site } from './site.ts';

/** A development server compiles each topic on first use. */
const TIMEOUT_MS = 90_000;
/** Keeps caption and bar off the picture. */
const STYLE =
  '.figure > * { bottom: auto !important } astro-dev-toolbar { display: none !important }';
/** An edit to this file invalidates the cached pictures. */
const OWN_SOURCE = readFileSync(import.meta.filename);

/** Runs in the page. Tests whether the figure has started, and has nothing left to load or compute. */
export function isReady(isSlide: boolean): boolean {
  const figure = document.querySelector<HTMLElement>('.figure[data-ready]');
  if (!figure || (isSlide && figure.style.scale === '')) return false;
  const busyPart = document.querySelector('[aria-busy=true], [data-legend=pending]');
  return !busyPart && document.fonts.status === 'loaded';
}

/** Runs in the page. Waits until the figure has stopped reacting to its size, and measures it. */
async function measureAtRest(): Promise<number> {
  const MAX_ROUNDS = 30;
  const figure = document.querySelector<HTMLElement>('section.figure')!;
  let markup = '';
  for (let round = 0; round < MAX_ROUNDS && markup !== figure.outerHTML; round++) {
    markup = figure.outerHTML;
    // Resize observers run after the callbacks of the first frame.
    await new Promise(requestAnimationFrame);
    await new Promise(requestAnimationFrame);
    await document.fonts.ready;
  }
  return Math.ceil(figure.getBoundingClientRect().bottom + scrollY);
}

async function fetchKeyFrame(url: string): Promise<number> {
  const mount = parse(await (await fetch(url)).text()).querySelector('[data-mount]')!;
  const { invitation, frame } = JSON.parse(mount.getAttribute('data-mount')!);
  return invitation?.to ?? frame;
}

/** Takes pictures of one site's key frames, and caches those of a build. */
export class Camera {
  readonly #browser: Browser;
  readonly #site: Site;
  readonly #cache: string;
  #page: Page | undefined;
  #loadedUrl = '';

  constructor(browser: Browser, site: Site, cache: string) {
    this.#browser = browser;
    this.#site = site;
    this.#cache = cache;
  }

  /** Returns a PNG, or `null` if the site lacks the scenario. */
  async take(entry: Entry, form: Form): Promise<Buffer | null> {
    const { scenarios, folder } = this.#site;
    if (!scenarios.has(entry.name)) return null;
    if (!folder) return this.#draw(entry, form);
    // A built page names its scripts and styles by hashes of their content.
    const hash = createHash('sha256')
      .update(readFileSync(join(folder, 'embed', entry.name, 'index.html')))
      .update(JSON.stringify([entry.keyFrame, form, this.#browser.version()]))
      .update(OWN_SOURCE);
    const file = join(this.#cache, `${hash.digest('hex')}.png`);
    if (!existsSync(file)) {
      const temporary = join(this.#cache, `partial-${randomUUID()}`);
      writeFileSync(temporary, await this.#draw(entry, form));
      renameSync(temporary, file);
    }
    return readFileSync(file);
  }

  async #draw(entry: Entry, { viewport, colorScheme, isSlide }: Form): Promise<Buffer> {
    this.#page ??= await this.#browser.newPage({ reducedMotion: 'reduce' });
    const page = this.#page;
    page.setDefaultTimeout(TIMEOUT_MS);
    const embed = `${this.#site.url}/embed/${entry.name}/`;
    const frame = entry.keyFrame ?? (await fetchKeyFrame(embed));
    const url = `${embed}?f=${frame}${isSlide ? '&view=slide' : ''}`;
    await Promise.all([page.setViewportSize(viewport), page.emulateMedia({ colorScheme })]);
    if (url !== this.#loadedUrl) {
      const response = (await page.goto(url))!;
      if (!response.ok()) throw new Error(`${url} has the status ${response.status()}.`);
      if (!isSlide) await page.addStyleTag({ content: STYLE });
      this.#loadedUrl = url;
    }
    await page.waitForFunction(isReady, isSlide);
    const figureHeight = await page.evaluate(measureAtRest);
    // The legend follows a change of size with a delay.
    await page.waitForFunction(isReady, isSlide);
    const height = isSlide ? viewport.height : figureHeight;
    return page.screenshot({
      clip: { x: 0, y: 0, width: viewport.width, height },
      fullPage: height > viewport.height,
      animations: 'disabled',
    });
  }
}
