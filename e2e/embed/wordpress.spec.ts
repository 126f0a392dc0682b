import type { Page } from '@playwright/test';
import { readEmbedCode } from '../support/embed-panel.ts';
import { createBlogPage, serveHostPage } from '../support/host-page.ts';
import { expect, FigureView, sharedPageTest as test } from '../support/site.ts';

/** Figures in WordPress, whose wp-embed.js limits the height of an iframe to 200 to 1,000 px. */

/** Opens a post with a figure in a column of a width. A height out of range fails the test. */
async function openPost(page: Page, url: string, width: number): Promise<void> {
  const post = createBlogPage(`<script>
      onmessage = ({ data: { message, value, secret } }) => {
        if (message === 'link' && secret === 's3cr3t') document.body.dataset.link = value;
        if (message !== 'height' || secret !== 's3cr3t') return;
        if (value < 200 || value > 1000) console.error('Height out of range: ' + value);
        document.querySelector('iframe').height = Math.min(1000, Math.max(200, value));
      };
    </script>
    <iframe src="${url}#?secret=s3cr3t" sandbox="allow-scripts" width="${width}"></iframe>`);
  await page.goto(await serveHostPage(post));
}

test('the panel’s URL leads WordPress to its figure and frame, or there is none', async ({
  page,
  request,
}) => {
  const figure = await FigureView.open(page, '/simulators/nat/', 'simulator');
  await figure.root.press('End');
  const caption = (await figure.caption.textContent())!;
  await figure.press('Embed');
  // WordPress fetches the URL, and then the response that the page's discovery link names.
  const html = await (await request.get(await readEmbedCode(figure, 'url'))).text();
  const discovered = new URL(/json\+oembed" href="([^"]+)"/.exec(html)![1]!);
  const response = await (await request.get(discovered.pathname)).json();
  const source = new URL(/src="([^"]+)"/.exec(response.html)![1]!.replaceAll('&amp;', '&'));
  await figure.press('Close the panel');
  await figure.press('Back');
  await figure.takeFirstChoice();
  await figure.press('Embed');
  await expect(figure.root.locator('.share')).toContainText('Custom HTML');
  await expect(figure.button('Copy the URL')).toHaveCount(0);
  const embedded = await FigureView.open(page, source.pathname + source.search);
  await expect(embedded.caption).toHaveText(caption);
});

// With its panel, only the second figure exceeds WordPress's greatest height.
for (const [path, width, shrinks] of [
  ['/embed/paxos/duel/?f=end', 645, false],
  ['/embed/lsm/race/?f=0', 330, true],
] as const) {
  test(`${path} fits at ${width} px, and regains its size after a panel is closed`, async ({
    page,
    baseURL,
  }) => {
    await openPost(page, `${baseURL}${path}`, width);
    const figure = page.frameLocator('iframe').locator('section.figure');
    await expect(figure).toHaveAttribute('data-ready', 'true');
    /** Waits until the iframe has the figure's height for ten frames, and returns the zoom. */
    const getFittedZoom = async (): Promise<number> => {
      const measureMisfit = () =>
        figure.evaluate(async (root) => {
          let misfit = 0;
          for (let i = 0; i < 10; i++) {
            await new Promise(requestAnimationFrame);
            misfit = Math.max(misfit, Math.abs(root.getBoundingClientRect().height - innerHeight));
          }
          return misfit;
        });
      await expect.poll(measureMisfit).toBeLessThan(3);
      return figure.evaluate((root) => Number(getComputedStyle(root).zoom));
    };
    const zoom = await getFittedZoom();
    const getHeight = () => figure.evaluate((root: HTMLElement) => root.offsetHeight);
    const height = await getHeight();
    const more = figure.getByRole('button', { name: 'More', exact: true });
    await more.click();
    await expect.poll(getHeight).toBeGreaterThan(height);
    await expect.poll(async () => (await getFittedZoom()) < zoom).toBe(shrinks);
    // The sandbox allows neither downloads nor the full screen.
    await expect(figure.getByRole('button', { name: /^(Embed|Export|Expand)/ })).toHaveCount(0);
    await more.click();
    await expect.poll(getHeight).toBe(height);
    expect(await getFittedZoom()).toBe(zoom);
  });
}

test('WordPress opens a link for a figure, which may open no tab', async ({ page, baseURL }) => {
  await openPost(page, `${baseURL}/embed/flp/keep-it-tied/?f=0`, 645);
  await page
    .frameLocator('iframe')
    .locator('a[target][href*="/simulators/"]:visible')
    .first()
    .click();
  await expect(page.locator('body')).toHaveAttribute('data-link', /^http.*\/simulators\/flp\//);
});
