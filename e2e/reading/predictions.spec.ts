import { expectAccessible } from '../support/axe.ts';
import { look, openArticle, read } from '../support/reading-probe.ts';
import { expect, sharedPageTest as test } from '../support/site.ts';
import { LAPTOP, PHONE } from '../support/windows.ts';

/** A prediction's answer, and the text that waits for it. */

const ARTICLE = '/articles/nat-traversal/';

test.use({ viewport: LAPTOP });

test('a prediction’s answer appears on a choice or by scrolling, in reserved space', async ({
  page,
}) => {
  await openArticle(page, ARTICLE);
  const getHeight = () => page.evaluate(() => document.documentElement.scrollHeight);
  const height = await getHeight();
  const [question, second] = await page.locator('.predict').all();
  const [answer, secondAnswer] = await page.locator('.passage.answer').all();
  await read(question!);
  expect(await look(question!)).toEqual([]);
  await expect(answer!.locator('> span')).toHaveCSS('opacity', '0');
  const wrong = question!.locator('button:not([data-right])').first();
  await wrong.click();
  await expect.poll(() => look(answer!)).toEqual([]);
  await expect(answer!.locator('> span')).toHaveCSS('opacity', '1');
  await expect(wrong).toHaveAttribute('data-verdict', 'wrong');
  for (const words of ['is wrong', (await question!.locator('[data-right]').textContent())!])
    await expect(question!.locator('[aria-live]')).toContainText(words);
  await expect(question!.locator('[data-right]')).toHaveAttribute('data-verdict', 'right');

  const rightChoice = (await question!.locator('[data-right]').textContent())!.trim();
  await expect(answer!.locator('strong').first()).toHaveText(`${rightChoice}.`);

  await read(second!);
  await expect(secondAnswer!).toHaveClass(/waiting/);
  await read(secondAnswer!);
  expect(await look(secondAnswer!)).toEqual([]);
  expect(await getHeight()).toBe(height);
  await expectAccessible(page, 'an article with answered predictions');
});

test('the text that the figure has not reached is muted, or masked after a question', async ({
  page,
}) => {
  await openArticle(page, '/articles/causal-trees-vs-fugue/');
  const heading = page.getByRole('heading', { name: 'Character IDs and convergence' });
  const passage = heading.locator('~ .passage').first();
  const ink = await heading.evaluate((element) => getComputedStyle(element).color);

  await test.step('a word has its object’s colour, and is copied and found as plain text', async () => {
    const word = page.locator('[data-look=b]', { hasText: 'Ben' }).first();
    const item = page.locator('#opening').getByLabel('Ben’s line 1');
    await expect(word).toHaveCSS(
      'color',
      await item.evaluate((text) => getComputedStyle(text).color),
    );
    const phrase = 'Ada and Ben edit one list';
    const selected = await page.evaluate((text) => {
      (window as unknown as { find(text: string): boolean }).find(text);
      return String(getSelection());
    }, phrase);
    expect(selected).toBe(phrase);
  });

  await test.step('a heading selects the scenario of its passages', async () => {
    await heading.evaluate((element) => scrollBy(0, element.getBoundingClientRect().top - 240));
    const scenario = await passage.getAttribute('data-scenario');
    await expect(page.locator('.current .figure')).toHaveAttribute('data-scenario', scenario!);
    await expect(page.locator('.passage.current')).toHaveCount(0);
    for (const part of [passage, passage.getByRole('link')])
      await expect(part).toHaveCSS('color', 'oklch(0.52 0.02 185)');
    await read(passage);
    await expect(passage).toHaveCSS('color', ink);
  });

  await test.step('the focus or a choice removes the mask', async () => {
    const [fill, transparent] = ['-webkit-text-fill-color', 'rgba(0, 0, 0, 0)'];
    const question = page.locator('.predict', { hasText: 'Which text do the replicas' }).first();
    const giveaway = page.getByRole('link', { name: /converge on “meiglgks”/ });
    await read(question);
    await expect(question).toHaveCSS(fill, ink);
    await expect(giveaway).toHaveCSS(fill, transparent);
    await expect(giveaway).toHaveCSS('opacity', '0');
    await expect(question.locator('xpath=following::h2[1]/following::p[1]')).toHaveCSS(fill, ink);
    await giveaway.evaluate((link) => link.focus({ preventScroll: true }));
    await expect(giveaway).not.toHaveCSS(fill, transparent);
    await question.getByRole('button').first().click();
    await expect(giveaway).not.toHaveCSS(fill, transparent);
  });

  await test.step('prose follows the browser’s font size', async () => {
    await expect(passage).toHaveCSS('font-size', '17px');
    await page.addStyleTag({ content: 'html { font-size: 20px }' });
    await expect(passage).toHaveCSS('font-size', '21.25px');
  });
});

test('on a phone, a choice brings its answer into view', async ({ page }) => {
  await page.setViewportSize(PHONE);
  await openArticle(page, ARTICLE);
  const [question, answer] = [page.locator('.predict').first(), page.locator('.answer').first()];
  await read(question);
  await question.locator('[data-right]').click();
  await expect(answer).toBeInViewport({ ratio: 0.99 });
  await expect(answer).toHaveAttribute('data-choice', 'right');
  await expect.poll(() => look(answer)).toEqual([]);
});
