import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import type axe from 'axe-core';
import { restorePainting } from './painting.ts';
import { expect } from './site.ts';

const AXE_SOURCE = readFileSync(new URL(import.meta.resolve('axe-core/axe.min.js')), 'utf8');
/**
 * axe cannot judge the contrast of SVG text, because it reads `color` and not `fill`.
 * `slide-layout.spec.ts` measures that contrast.
 */
const CONFIGURATION: axe.Spec = {
  rules: [{ id: 'color-contrast', selector: ':not(text, tspan)' }],
};
const TAGS = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'];

/** Expects no violation of axe's rules in the light theme, and of its contrast rule in the dark. */
export async function expectAccessible(page: Page, label: string): Promise<void> {
  expect(await findViolations(page, TAGS), label).toEqual([]);
  await page.emulateMedia({ colorScheme: 'dark' });
  await expect.poll(() => page.evaluate(() => document.getAnimations().length)).toBe(0);
  expect(await findViolations(page, ['color-contrast']), `${label}, dark`).toEqual([]);
  await page.emulateMedia({ colorScheme: 'light' });
}

/** Expects no violation of axe's rules other than that for contrast, which takes most of the time. */
export async function expectAccessibleStructure(page: Page, label: string): Promise<void> {
  const rules = { 'color-contrast': { enabled: false } };
  expect(await findViolations(page, TAGS, rules), label).toEqual([]);
}

/** Runs the rules with the given IDs or tags. */
async function findViolations(
  page: Page,
  runOnly: string[],
  rules: axe.RuleObject = {},
): Promise<readonly object[]> {
  await restorePainting(page);
  // Once a page: the checker is half a megabyte of script.
  if (!(await page.evaluate(() => 'axe' in window)))
    await page.evaluate(`${AXE_SOURCE}\n;axe.configure(${JSON.stringify(CONFIGURATION)})`);
  return page.evaluate(
    async (selection) => {
      // Framed pages have their own tests. Only rules for orientation locks and audio need preloading.
      const options = {
        ...selection,
        iframes: false,
        preload: false,
        resultTypes: ['violations' as const],
      };
      const { violations } = await (window as unknown as { axe: typeof axe }).axe.run(options);
      return violations.map(({ id, help, nodes }) => ({
        id,
        help,
        nodes: nodes
          .slice(0, 3)
          .map((node) => `${node.target.join(' ')}: ${node.failureSummary?.slice(0, 200)}`),
      }));
    },
    { runOnly, rules },
  );
}
