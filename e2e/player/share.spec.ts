import {
  chooseDestination,
  readEmbedCode,
  saveDownload,
  showLink,
  showStops,
} from '../support/embed-panel.ts';
import { SCREENS } from '../support/first-sight.ts';
import { createBlogPage, serveHostPage } from '../support/host-page.ts';
import { loadDefaultRun, loadRunAt } from '../support/runs.ts';
import { expect, FigureView, holdScripts, sharedPageTest as test } from '../support/site.ts';

for (const form of ['iframe', 'element']) {
  test(`the code for an ${form} shows the same state on another site, as it is`, async ({
    page,
  }) => {
    const run = await loadDefaultRun();
    const figure = await FigureView.open(page, `${run.path}?f=5`);
    await figure.takeFirstChoice();
    const caption = (await figure.caption.textContent())!;
    await figure.press('Embed');
    await page.goto(await serveHostPage(createBlogPage(await readEmbedCode(figure, form))));
    const framed = page.frameLocator('iframe').locator('section.figure');
    await expect(framed).toHaveAttribute('data-ready', 'true', { timeout: 20_000 });
    await expect(framed).toHaveAttribute('data-frame', '6');
    await expect(framed.locator('.caption .words')).toHaveText(caption);
    const hidden = () =>
      framed.evaluate((root) => root.getBoundingClientRect().bottom - window.innerHeight);
    await expect.poll(hidden).toBeLessThan(2);
  });
}

test('a Page shows its author’s run on another site, where phrases move it', async ({ page }) => {
  const figure = await FigureView.open(page, '/embed/nat/two-cones/?f=3');
  await figure.takeFirstChoice();
  await figure.slider.fill('4');
  await figure.press('Embed');
  await chooseDestination(figure, 'A web page');
  // The tests' site is on localhost.
  await expect(figure.root.getByLabel('Form')).toHaveValue('page');
  const saved = await saveDownload(figure, 'Download the file');
  const [script] = await Promise.all([
    page.waitForEvent('download'),
    figure.root.getByRole('link', { name: 'lockstep-figure.js' }).click(),
  ]);
  const code = (await readEmbedCode(figure, 'page')).replace('<lockstep-figure', '$& id="run"');
  const phrases = [4, 5].map((f) => `<a href="#run" data-frame="${f}">frame ${f}</a>`).join(' ');
  const files = { [saved.name]: saved.path, [script.suggestedFilename()]: await script.path() };
  const host = await serveHostPage(createBlogPage(`${code}<p style="margin-top:200vh">${phrases}`));
  await page.route(/^http/, (route) => {
    const { origin, pathname } = new URL(route.request().url());
    const path = files[pathname.slice(1)];
    if (`${origin}/` !== host) return route.abort();
    const contentType = pathname.endsWith('.js') ? 'text/javascript' : 'text/html';
    return path ? route.fulfill({ path, contentType }) : route.continue();
  });
  await page.goto(`${host}guides/a-note/`);
  const framed = page.frameLocator('iframe').locator('section.figure[data-ready]');
  const current = page.locator('a[aria-current]');
  await expect(framed).toHaveAttribute('data-frame', '4');
  await expect(current).toHaveText('frame 4');
  await expect(framed.locator('.branches, .turn')).toHaveCount(0);

  await test.step('a phrase returns from the reader’s run, and brings the figure into view', async () => {
    await framed.getByRole('button', { name: 'What if…' }).click();
    await framed.locator('.what-if .choices button').last().click();
    await expect(current).toHaveCount(0);
    await page.getByRole('link', { name: 'frame 5' }).press('Enter');
    await expect(current).toHaveText('frame 5');
    await expect(framed).toHaveAttribute('data-frame', '5');
    await expect(framed.locator('.branches [role=tab]')).toHaveCount(2);
    await expect(page.locator('iframe')).toBeInViewport({ ratio: 0.9 });
  });

  await test.step('the element’s parameters survive a redirect that drops the query', async () => {
    await page.locator('iframe').evaluate((iframe: HTMLIFrameElement) => {
      iframe.src = iframe.src.replace(/\?[^#]*/, '').replace('f=4', 'f=2');
    });
    await expect(framed).toHaveAttribute('data-frame', '2');
  });
});

test('the Embed panel leaves the picture in view, and shows each stop by its caption', async ({
  page,
}) => {
  const run = await loadRunAt('/embed/nat/two-cones/');
  const figure = await FigureView.open(page, `${run.path}?f=3&share=1`);
  for (const { viewport } of SCREENS) {
    await page.setViewportSize(viewport);
    await expect(figure.button('My talk')).toBeInViewport({ ratio: 1 });
    await expect(figure.picture).toBeInViewport({ ratio: 0.99 });
  }
  await showStops(figure);
  for (const frame of Object.values(run.labels))
    await expect(
      figure.root.getByRole('checkbox', { name: `${frame} ${run.captionAt(frame)}` }),
    ).toHaveCount(1);
  await figure.press(`Show frame ${run.labels.dies}`);
  await figure.expectFrame(run.labels.dies!);
});

test('Step stays in view in an iframe that is too low for its figure', async ({
  page,
  baseURL,
}) => {
  const code = `<iframe src="${baseURL}/embed/nat/two-cones/?f=2" title="NAT" width="100%" height="260" sandbox="allow-scripts"></iframe>`;
  await page.goto(await serveHostPage(createBlogPage(code)));
  const figure = page.frameLocator('iframe').locator('section.figure[data-ready]');
  const step = figure.getByRole('button', { name: 'Step', exact: true });
  await expect(figure).toHaveAttribute('data-frame', '2');
  // The state and the legend have moved below the bar, which still has no room.
  await expect(figure).toHaveAttribute('data-low');
  await expect(step).toBeInViewport({ ratio: 1 });
  // A locator's own actions would scroll by script, even where a reader cannot.
  await page.mouse.move(345, 130);
  await expect(async () => {
    await page.mouse.wheel(0, 100);
    await expect(figure.locator('.legend').first()).toBeInViewport({ timeout: 200 });
  }).toPass({ intervals: [0], timeout: 10_000 });
  await step.click();
  await expect.poll(async () => Number(await figure.getAttribute('data-frame'))).toBeGreaterThan(2);
});

test('the Embed panel’s link and codes follow the theme, the frame and the preset', async ({
  page,
}) => {
  const figure = await FigureView.open(page, '/embed/nat/two-cones/?f=22&share=1');

  await test.step('a link names its frame by its label', async () => {
    await expect(await showLink(figure)).toHaveValue(/\?v=1&f=dies$/);
  });

  await test.step('a code has a theme only if one is chosen', async () => {
    expect(await readEmbedCode(figure, 'element')).not.toContain(' theme=');
    await figure.root.getByLabel('Theme').selectOption('dark');
    expect(await readEmbedCode(figure, 'element')).toContain(' theme="dark"');
    expect(await readEmbedCode(figure, 'iframe')).toContain('theme=dark');
  });

  await test.step('a link leads to what was chosen on a figure’s own page', async () => {
    await figure.press('Embed');
    const menu = figure.root.getByLabel('Preset');
    const other = (await menu.locator('option').nth(1).getAttribute('value'))!;
    await menu.selectOption(other);
    await figure.press('Embed');
    const link = await showLink(figure);
    await expect(link).toHaveValue(new RegExp(`/embed/nat/${other}/\\?v=1&f=start$`));
  });
});

test('an element follows the theme of its page, however that is set', async ({ page }) => {
  const figure = await FigureView.open(page, '/embed/nat/two-cones/?f=3&share=1');
  const style =
    '<style>.night { background: #111; color: #ddd } [data-dark] { color-scheme: dark }</style>';
  await page.goto(
    await serveHostPage(createBlogPage(style + (await readEmbedCode(figure, 'element')))),
  );
  const expectTheme = (theme: string) =>
    expect(page.frameLocator('iframe').locator('html')).toHaveAttribute('data-theme', theme);
  await expectTheme('light');
  for (const theme of ['dark', 'light']) {
    await page.evaluate(() => document.body.classList.toggle('night'));
    await expectTheme(theme);
  }
  await page.evaluate(() => document.documentElement.toggleAttribute('data-dark'));
  await expectTheme('dark');
  await page
    .locator('lockstep-figure')
    .evaluate((element) => element.setAttribute('theme', 'light'));
  await expectTheme('light');
});

test('a slide outside a deck counts the presses that come before it runs', async ({ page }) => {
  const release = await holdScripts(page);
  await page.goto('/embed/nat/two-cones/?f=3&steps=1&stops=3+4+5+6&view=slide', {
    waitUntil: 'commit',
  });
  await page.locator('.figure').waitFor({ state: 'attached' });
  for (const key of ['PageDown', 'PageDown', 'Space', 'PageUp']) await page.keyboard.press(key);
  release();
  await new FigureView(page).expectFrame(5);
});

test('on the page about slides a clicker steps the figure on its slide', async ({ page }) => {
  await page.goto('/slides/');
  const figure = page.frameLocator('lockstep-figure iframe').locator('section.figure');
  const slide = page.locator('lockstep-figure');
  const { height } = (await slide.boundingBox())!;
  await expect(figure).toHaveAttribute('data-ready', 'true');
  // The slide has its height before the figure loads, and the whole figure fits into it.
  expect((await slide.boundingBox())!.height).toBe(height);
  await expect(figure).toBeInViewport({ ratio: 0.99 });
  const start = Number(await figure.getAttribute('data-frame'));
  // By key: a click can meet a page that still scrolls, with a frame of another process on it.
  for (const name of ['Next', 'Next', 'Back']) {
    await page.getByRole('button', { name, exact: true }).press('Enter');
  }
  await expect(figure).toHaveAttribute('data-frame', String(start + 1));
});
