import { loadDefaultRun } from '../support/runs.ts';
import { expect, FigureView, sharedPageTest as test } from '../support/site.ts';

test('controls=min leaves buttons and scrubber, controls=none only picture and caption', async ({
  page,
}) => {
  const run = await loadDefaultRun();
  let figure = await FigureView.open(page, `${run.path}?controls=min`);
  await expect(figure.button(/Step/)).toBeVisible();
  await expect(figure.button('Embed')).toBeHidden();
  await expect(figure.button('What if…')).toBeHidden();
  await figure.press('Step');
  await figure.expectFrame(1);
  figure = await FigureView.open(page, `${run.path}?controls=none&f=2`);
  await figure.expectFrame(2);
  await expect(figure.picture).toBeVisible();
  await expect(figure.caption).toHaveText(run.captionAt(2));
  await expect(figure.root.getByRole('button').filter({ visible: true })).toHaveCount(0);
  // Keys still work while the figure has the focus.
  await figure.root.focus();
  await page.keyboard.press('ArrowRight');
  await figure.expectFrame(3);
  figure = await FigureView.open(page, `${run.path}?controls=nonsense`);
  await expect(figure.button('What if…')).toBeVisible();
});

test('theme=dark and theme=light win over the system, anything else follows it', async ({
  page,
}) => {
  const run = await loadDefaultRun();
  const lightness = () =>
    page.evaluate(() => getComputedStyle(document.documentElement).backgroundColor);
  const seen: Record<string, string> = {};
  for (const [scheme, theme] of [
    ['light', 'dark'],
    ['dark', 'light'],
    ['dark', 'auto'],
    ['light', 'x'],
  ] as const) {
    await page.emulateMedia({ colorScheme: scheme });
    await page.goto(`${run.path}?theme=${theme}`);
    seen[`${scheme}/${theme}`] = await lightness();
  }
  expect(seen['light/dark']).toBe(seen['dark/auto']);
  expect(seen['dark/light']).toBe(seen['light/x']);
  expect(seen['light/dark']).not.toBe(seen['dark/light']);
});

test('an element shows the site that it names, and not the one its script is from', async ({
  page,
  baseURL,
  pageErrors,
}) => {
  // The host page is one of the site's, whose policy forbids frames of other origins.
  pageErrors.allow(/Framing 'http:\/\/127\.0\.0\.1/);
  await page.goto('/about/');
  const other = baseURL!.replace('localhost', '127.0.0.1');
  const source = await page.evaluate(
    async ([site, script]) => {
      await import(script);
      const figure = document.createElement('lockstep-figure');
      for (const [name, value] of Object.entries({ site, topic: 'nat', scenario: 'two-cones' }))
        figure.setAttribute(name, value);
      document.body.append(figure);
      return figure.querySelector('iframe')!.src;
    },
    [other, '/embed/host.js'] as const,
  );
  expect(new URL(source).origin).toBe(other);
});
