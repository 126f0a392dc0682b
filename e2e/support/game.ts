/** The outcome of a game on its page. */
import type { Locator, Page } from '@playwright/test';
import { mentions } from './facts.ts';
import { expect } from './site.ts';

type Outcome = 'playing' | 'won' | 'lost' | 'unwinnable' | 'shared';

/** Field with the result of a won game, whose last line is its link. */
export const locateResult = (page: Page): Locator => page.locator('#result-text');

export async function expectOutcome(page: Page, outcome: Outcome, timeout = 5_000): Promise<void> {
  await expect(page.locator('.game')).toHaveAttribute('data-outcome', outcome, { timeout });
}

export async function expectWonIn(page: Page, moves: number, timeout = 5_000): Promise<void> {
  await expectOutcome(page, 'won', timeout);
  await expect(page.locator('.game-caption .result')).toHaveText(mentions(moves));
}

/** Opens the link of the game that was just won, which announces the moves before its replay. */
export async function openResultLink(page: Page, moves: number): Promise<void> {
  await page.goto((await locateResult(page).inputValue()).split('\n').at(-1)!);
  await expectOutcome(page, 'shared');
  await expect(page.locator('.game-caption')).toHaveText(mentions(moves));
}
