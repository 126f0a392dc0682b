import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { runInNewContext } from 'node:vm';
import { gunzipSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import { openLink } from '#core/link.ts';
import { getBranch } from '#core/timeline.ts';
import { HOST_PAGE, listElementMembers, performExchange } from '../../compat/host-messages.ts';
import { exportPage } from '../../compat/observe-export.ts';
import { CODE_ORIGIN, type RecordedCode } from '../../compat/recorders/embed-codes.ts';
import type { RecordedExchange, RecordedMessages } from '../../compat/recorders/messages.ts';
import {
  keepDistinct,
  listDistinctEntries,
  listDistinctRecords,
  readRecord,
} from '../../compat/releases.ts';
import { expectSlideFrame, serveDeck } from '../support/decks.ts';
import { createBlogPage, serveHostPage } from '../support/host-page.ts';
import { loadRunAt } from '../support/runs.ts';
import { expect, sharedPageTest as test, waitForHydration } from '../support/site.ts';
import { describeThorough } from '../support/thorough.ts';

/** Each form and each example at least once. A thorough run has all pairs. */
const SAMPLE =
  /^(oembed|element (what-if|question|view|display)|iframe (?!view|display)|reveal (stops|what-if)|slidev stops|marp stops|quarto what-if)/;
const SLIDE_PAGE =
  '<!doctype html><link rel="icon" href="data:,"><title>A deck</title><body style="display:flex;flex-direction:column;height:700px">';

function createRevealDeck(slide: string): string {
  const read = (name: string) => readFileSync(fileURLToPath(import.meta.resolve(name)));
  return `<!doctype html><link rel="icon" href="data:,"><title>A deck</title>
    <style>${read('reveal.js/reveal.css')}</style>
    <script type="module">
      import Reveal from 'data:text/javascript;base64,${read('reveal.js').toString('base64')}';
      (window.Reveal = Reveal).initialize();
    </script>
    <div class="reveal"><div class="slides">${slide}</div></div>`;
}

/** Returns the frame that a Slidev slide binds after some clicks. */
const evaluateFrame = (code: string, $clicks: number): string =>
  String(runInNewContext(/:frame="([^"]*)"/.exec(code)![1]!, { $clicks }));

/** Converts a Slidev slide to the element that Vue renders before the first click. */
function renderSlidev(code: string): string {
  const script = /import\(.*'(.+)'\)/.exec(code)![1];
  const element = /<component is="lockstep-figure"(.*)<\/component>/s.exec(code)![1]!;
  const bound = element.replace(/:frame="[^"]*"/, `frame="${evaluateFrame(code, 0)}"`);
  return `<script type="module" src="${script}"></script><lockstep-figure${bound}</lockstep-figure>`;
}

/** Lists the HTML of a Quarto code: that for web pages and, in later releases, that for slides. */
const listHtmlBlocks = (code: string): readonly string[] =>
  Array.from(code.matchAll(/```\{=html\}(.*?)```/gs), ([, html]) => html!);

/** Lists the uses of a code. Quarto's block for slides becomes a slide of reveal.js. */
function listUses(recorded: RecordedCode): readonly RecordedCode[] {
  const { form, code, stops } = recorded;
  if (form !== 'quarto' || stops.length === 1) return [recorded];
  return [
    { ...recorded, stops: stops.slice(0, 1) },
    { ...recorded, form: 'reveal', code: `<section>${listHtmlBlocks(code)[1]}</section>` },
  ];
}

/** Creates the page that each form's tool would make of a code. `examples/places` has the tools. */
const HOSTS: Readonly<Record<RecordedCode['form'], (code: string) => string>> = {
  element: createBlogPage,
  iframe: createBlogPage,
  oembed: createBlogPage,
  quarto: (code) => createBlogPage(listHtmlBlocks(code)[0]!),
  marp: (code) => SLIDE_PAGE + code.slice(code.indexOf('<script')),
  slidev: (code) => SLIDE_PAGE + renderSlidev(code),
  reveal: createRevealDeck,
};

/** Advances a slide as its deck does. In Marp the figure has the focus. */
async function advance(page: Page, { form, code }: RecordedCode): Promise<void> {
  if (form === 'reveal') return page.keyboard.press('PageDown');
  if (form === 'marp') return page.frameLocator('iframe').locator('.figure').press('PageDown');
  await page
    .locator('lockstep-figure')
    .evaluate((element, frame) => element.setAttribute('frame', frame), evaluateFrame(code, 1));
}

async function expectCode(page: Page, origin: string, recorded: RecordedCode): Promise<void> {
  const { form, code, link, stops, question, theme, show, display } = recorded;
  const { scenario } = await loadRunAt(`/embed/${recorded.scenario}/`);
  const opened = await openLink(scenario, new URLSearchParams(link));
  const { frames } = getBranch(opened.timeline, opened.branch);
  await page.goto(await serveHostPage(HOSTS[form](code.replaceAll(CODE_ORIGIN, origin))));
  const embed = page.frameLocator('iframe');
  const figure = embed.locator('section.figure');
  await waitForHydration(figure);
  await expect(page.locator('iframe')).toBeVisible();
  if (theme) await expect(embed.locator('html')).toHaveAttribute('data-theme', theme);
  if (show) await expect(figure.locator(`.${show}`)).toBeVisible();
  // `released-simulators.spec.ts` checks what the parameter does.
  if (display)
    expect(new URLSearchParams(await figure.evaluate(() => location.search)).get('display')).toBe(
      display,
    );
  if (question) await expect(embed.locator('.ask')).toContainText(question);
  for (const [i, { frame }] of stops.entries()) {
    if (i > 0) await advance(page, recorded);
    await expect(figure).toHaveAttribute('data-frame', String(frame));
    const { state, events } = frames[frame]!;
    await expect(figure.locator('.caption .words')).toHaveText(
      scenario.engine.caption(state, events),
    );
  }
}

const codes = listDistinctEntries<RecordedCode>('176f4ba2', 'embed-codes');
/** Of codes that differ only in sizes and styles, the sample has the oldest. */
const sample = keepDistinct(
  codes.filter(([, name]) => SAMPLE.test(name)),
  ([, , recorded]) => ({
    ...recorded,
    code: recorded.code.replaceAll(/ (height|style)="[^"]*"/g, ''),
  }),
);

for (const entry of codes) {
  const [commit, name, code] = entry;
  const declare = () =>
    test(`the code “${name}” of ${commit} shows ${code.scenario}`, async ({ page, baseURL }) => {
      for (const use of listUses(code)) await expectCode(page, baseURL!, use);
    });
  describeThorough('embed codes', declare, sample.includes(entry));
}

test('the reveal.js code of f823c6ab that includes its figure runs without the site', async ({
  page,
  baseURL,
  pageErrors,
}) => {
  // reveal.js warns of this in any deck with two codes.
  pageErrors.allow(/plugin has already been registered/);
  const { stops } = readRecord<{ stops: { frame: number; caption: string }[] }>(
    'f823c6ab',
    'included-code',
  );
  const file = new URL('../../compat/f823c6ab/included-code.html.gz', import.meta.url);
  const slide = String(gunzipSync(readFileSync(file)));
  const requests: string[] = [];
  await page.route(`${CODE_ORIGIN}/**`, (route) => {
    requests.push(route.request().url());
    return route.abort();
  });
  // The first code of a deck defines the element and the plugin for all its slides.
  const presentScripts = `<script type="module">
    import '${baseURL}/embed/host.js';
    import lockstep from '${baseURL}/embed/reveal.js';
    Reveal.registerPlugin(lockstep());
  </script>`;
  const decks = { 'its own scripts': slide, 'the present scripts': presentScripts + slide };
  for (const [scripts, slides] of Object.entries(decks)) {
    await test.step(`with ${scripts}`, async () => {
      await page.goto(await serveDeck(slides));
      for (const { frame, caption } of stops) {
        await expectSlideFrame(page, frame);
        await expect(page.frameLocator('iframe').locator('.caption .words')).toHaveText(caption);
        await page.keyboard.press('PageDown');
      }
      await expect(page.locator('section.present')).toHaveText('After');
    });
  }
  expect(requests).toEqual([]);
});

async function expectExchanges(
  page: Page,
  origin: string,
  exchanges: readonly RecordedExchange[],
): Promise<void> {
  await page.goto(await serveHostPage(HOST_PAGE));
  for (const { reply, ...exchange } of exchanges) {
    // A frame without a label may get one.
    const fields = Object.entries(reply).filter(([name, value]) => name !== 'label' || value);
    await test.step(JSON.stringify(exchange), async () => {
      const actual = await performExchange(page, origin, exchange);
      expect(actual).toMatchObject(Object.fromEntries(fields));
    });
  }
}

const messages = listDistinctRecords<RecordedMessages>('176f4ba2', 'messages');
const members = messages.flatMap(([, { element }]) => element);

for (const [commit, { exchanges }] of keepDistinct(messages, ([, record]) => record.exchanges)) {
  test(`a figure exchanges the messages of ${commit} with its host`, async ({ page, baseURL }) => {
    await expectExchanges(page, baseURL!, exchanges);
    expect(await listElementMembers(page, baseURL!)).toEqual(expect.arrayContaining(members));
  });
}

for (const [commit, { pageExchanges }] of keepDistinct(
  messages,
  ([, record]) => record.pageExchanges,
)) {
  if (!pageExchanges) continue;
  test(`an exported Page exchanges the messages of ${commit} with its host`, async ({ page }) => {
    const { origin } = new URL(await serveHostPage(await exportPage(process.cwd())));
    await expectExchanges(page, origin, pageExchanges);
  });
}
