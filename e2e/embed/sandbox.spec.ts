import type { Locator, Page, Request } from '@playwright/test';
import { topics } from '#catalog/topics.ts';
import { CODE_ORIGIN, type CodesSnapshot } from '../../compat/interfaces/embed-codes.ts';
import { readSnapshot } from '../../compat/records.ts';
import { createBlogPage, serveHostPage } from '../support/host-page.ts';
import { expect, test, waitForHydration } from '../support/site.ts';

/** Figures in the sandbox of the released iframe code, on a page of another origin. */

const { code } = readSnapshot<CodesSnapshot>('embed-codes')['iframe stops']!;
const COMPLAINT = topics
  .find(({ id }) => id === 'crdt')!
  .scenarios.find(({ figures }) => figures[0] === 'Complaint')!.id;
const SOURCE = new RegExp(`${CODE_ORIGIN}[^"]*`);

async function openEmbedded(page: Page, url: string, height = 880): Promise<Locator> {
  const iframe = code.replace(SOURCE, url).replace(/height="\d+"/, `height="${height}"`);
  await page.goto(await serveHostPage(createBlogPage(iframe)));
  const figure = page.frameLocator('iframe').locator('section.figure');
  await waitForHydration(figure);
  return figure;
}

/** A text, and the ways to use it: Enter, or the name of a button. With none, typing uses it. */
type Use = readonly [text: string, ...triggers: readonly string[]];
const PAXOS_RUN = 'members: A, B, C\nA: prepare(1)\nA, B: promise(1)';

/** What to do with each field, by its name. A field that the search finds has to be listed. */
const USES: Readonly<Record<string, Readonly<Record<string, Use>>>> = {
  lsm: {
    Key: ['zed=4', 'Enter', 'Put'],
    From: ['a', 'Enter', 'Scan'],
    To: ['zz', 'Enter'],
    'List of operations': ['cat=3', 'Run list'],
  },
  paxos: { 'Your own Paxos run': [PAXOS_RUN] },
  nat: {},
  crdt: {
    'Ada’s text': ['Tea'],
    'Ben’s text': ['Milk'],
    'Cleo’s text': ['Jam'],
    'Ada’s new first line': ['Soup', 'Enter'],
    'Ben’s new first line': ['Bread', 'Enter', 'Add'],
  },
  flp: {},
};

/**
 * Buttons that the search leaves alone. They act on one of many numbered things, lead out of the
 * simulator, or remove other buttons.
 */
const SKIPPED =
  /\d|Embed|Copy|Expand|Export|Open |Close|Crash|Clear|Done|Reset|Restore|Undo|Compare|Formal|Keys|Show as list/;

/** Marks the next unused field, or else the button that has appeared last. Returns its name. */
function markNextControl(root: Element, skipped: string): string | undefined {
  const memory = root as Element & { seen?: Map<string, boolean> };
  memory.seen ??= new Map();
  const { seen } = memory;
  const getName = (each: Element): string =>
    (each.ariaLabel ?? (each.closest('label') ?? each).textContent).trim();
  const list = (selector: string): readonly Element[] =>
    [...root.querySelectorAll(selector)].filter(
      (each) => each.checkVisibility() && !each.closest('footer, .branches, [inert]'),
    );
  const fields = list(':is(textarea, input:not([type]), [type=text], [type=number]):read-write');
  // A button of the picture has no text of its own.
  const buttons = list('summary, button:enabled:not([type=submit])').filter(
    (each) => (each.textContent.trim() || each.closest('header')) && !getName(each).match(skipped),
  );
  for (const each of buttons) if (!seen.has(getName(each))) seen.set(getName(each), false);
  const order = [...seen.keys()];
  const next = [
    ...fields,
    ...buttons.toSorted((a, b) => order.indexOf(getName(b)) - order.indexOf(getName(a))),
  ].find((each) => !seen.get(getName(each)));
  root.querySelector('[data-next]')?.removeAttribute('data-next');
  if (!next) return undefined;
  next.toggleAttribute('data-next', true);
  seen.set(getName(next), true);
  return getName(next);
}

/** Returns a function that waits until a figure has fetched and shown what a press has asked for. */
function watchRequests(figure: Locator): () => Promise<void> {
  const pending = new Set<Request>();
  const page = figure.page();
  page.on('request', (request) => pending.add(request));
  page.on('requestfinished', (request) => pending.delete(request));
  page.on('requestfailed', (request) => pending.delete(request));
  return async () => {
    for (let quiet = 0; quiet < 3; quiet = pending.size > 0 ? 0 : quiet + 1)
      await figure.evaluate(() => new Promise(requestAnimationFrame));
  };
}

async function operate(figure: Locator, field: Locator, [text, ...triggers]: Use): Promise<void> {
  const readRun = () => figure.locator('.transport .count, .caption .words').allTextContents();
  for (const trigger of triggers.length > 0 ? triggers : [null]) {
    const before = await readRun();
    await field.fill(text);
    if (trigger === 'Enter') await field.press('Enter');
    else if (trigger) await figure.getByRole('button', { name: trigger, exact: true }).click();
    await expect.poll(readRun, `“${text}” with ${trigger}`).not.toEqual(before);
    await expect(figure).not.toHaveAttribute('data-mode', 'playing');
  }
}

for (const [id, uses] of Object.entries(USES)) {
  test(`every text field of the ${id} simulator works`, { tag: `@${id}` }, async ({
    page,
    baseURL,
  }) => {
    const [preset] = topics.find((topic) => topic.id === id)!.simulator!.presets;
    const figure = await openEmbedded(page, `${baseURL}/embed/${id}/${preset}/?f=0`);
    const waitForRequests = watchRequests(figure);
    const next = figure.locator('[data-next]');
    const found: string[] = [];
    for (;;) {
      const name = await figure.evaluate(markNextControl, SKIPPED.source);
      if (name === undefined) break;
      if (await next.evaluate((each) => each.matches('input, textarea'))) {
        found.push(name);
        expect(Object.keys(uses)).toContain(name);
        await test.step(name, () => operate(figure, next, uses[name]!));
      } else {
        await next.focus();
        await next.dispatchEvent('click');
      }
      await waitForRequests();
    }
    expect(found.toSorted()).toEqual(Object.keys(uses).toSorted());
  });
}

test('a figure offers what its sandbox allows', async ({ page, baseURL }) => {
  const figure = await openEmbedded(page, `${baseURL}/embed/lsm/empty/?f=0&view=fit`, 532);
  const button = (name: string) => figure.getByRole('button', { name, exact: true });

  await test.step('a narrow column has the bar, the caption and the picture in view', async () => {
    await page.evaluate(() => document.body.style.setProperty('width', '340px'));
    await expect(figure).toHaveAttribute('data-low');
    await expect(button('Step')).toBeInViewport({ ratio: 1 });
    await figure.locator('.caption .words').click({ trial: true });
    expect(await figure.evaluate(() => scrollY)).toBe(0);
    await page.evaluate(() => document.body.style.setProperty('width', '900px'));
  });

  await test.step('a file can be downloaded, but nothing printed or stored', async () => {
    await button('Embed').click();
    await button('A file').click();
    await Promise.all([page.waitForEvent('download'), button('PNG').click()]);
    await expect(button('PDF').or(button('My talk'))).toHaveCount(0);
    await expect(button('Expand')).toBeVisible();
  });

  await test.step('a link to another site opens a tab', async () => {
    const report = await openEmbedded(page, `${baseURL}/embed/crdt/${COMPLAINT}/?f=0`);
    await expect(report.locator('a[href*="github.com"]')).toHaveAttribute('target', '_blank');
  });
});
