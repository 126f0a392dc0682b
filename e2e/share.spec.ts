import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { loadDefaultRun } from './runs.ts';
import { expect, FigureView, sharedPageTest as test } from './site.ts';

/** A page of another site that has nothing but what was copied, in a column of text. */
async function pageWith(code: string): Promise<{ readonly url: string; readonly server: Server }> {
  const server = createServer((_, response) => {
    response.setHeader('Content-Type', 'text/html; charset=utf-8');
    response.end(
      `<!doctype html><link rel="icon" href="data:,"><title>A blog</title><body style="width:690px">${code}`,
    );
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`, server };
}

for (const form of ['iframe', 'element']) {
  test(`the code for an ${form} shows the same state on another site, as it is`, async ({
    page,
  }) => {
    const run = await loadDefaultRun();
    const figure = await FigureView.open(page, `${run.path}?f=5`);
    await figure.takeFirstChoice();
    const caption = (await figure.caption.textContent())!;
    await figure.press('Share');
    await figure.root.getByLabel('Form').selectOption(form);
    const code = await figure.root.getByLabel(/for your own page/).inputValue();
    const { url, server } = await pageWith(code);
    await page.goto(url);
    const framed = page.frameLocator('iframe').locator('section.figure');
    await expect(framed).toHaveAttribute('data-ready', 'true', { timeout: 20_000 });
    await expect(framed).toHaveAttribute('data-frame', '6');
    await expect(framed.locator('.caption .words')).toHaveText(caption);
    const hidden = () =>
      framed.evaluate((root) => root.getBoundingClientRect().bottom - window.innerHeight);
    await expect.poll(hidden).toBeLessThan(2);
    server.close();
  });
}

test('moments that are ticked are the stops of a slide, by their labels', async ({ page }) => {
  const figure = await FigureView.open(page, '/embed/nat/two-cones/?f=3');
  await figure.press('Share');
  await figure.root.getByLabel('Form').selectOption('reveal');
  const code = figure.root.getByLabel(/for your own page/);
  await expect(code).toHaveValue(/ frame="3".* steps></);
  await figure.root.getByLabel('dies', { exact: true }).check();
  await figure.root.getByLabel('enters', { exact: true }).check();
  await figure.root.getByLabel('3', { exact: true }).check();
  await expect(code).toHaveValue(/ frame="3".* data-stops="dies enters">/);
});

test('a link leads to what was chosen on a figure’s own page', async ({ page }) => {
  const figure = await FigureView.open(page, '/embed/nat/two-cones/?f=3');
  const menu = figure.root.getByLabel('Scenario');
  const other = (await menu.locator('option').nth(1).getAttribute('value'))!;
  await menu.selectOption(other);
  await figure.press('Share');
  const link = figure.root.getByLabel(/^A link to frame/);
  await expect(link).toHaveValue(new RegExp(`/embed/nat/${other}/\\?v=1&f=0$`));
});

test('on the page about slides a clicker steps the figure on its slide', async ({ page }) => {
  await page.goto('/slides/');
  const figure = page.frameLocator('lockstep-figure iframe').locator('section.figure');
  await expect(figure).toHaveAttribute('data-ready', 'true');
  // As tall as what is in it, and from then on nothing moves.
  const [frame, inside] = [page.locator('lockstep-figure iframe'), figure];
  await expect
    .poll(async () => {
      const [outer, inner] = [await frame.boundingBox(), await inside.boundingBox()];
      return Math.abs(outer!.height - inner!.height);
    })
    .toBeLessThan(4);
  const start = Number(await figure.getAttribute('data-frame'));
  // By key: a click can meet a page that still scrolls, with a frame of another process on it.
  for (const name of ['Next', 'Next', 'Back']) {
    await page.getByRole('button', { name, exact: true }).press('Enter');
  }
  await expect(figure).toHaveAttribute('data-frame', String(start + 1));
});
