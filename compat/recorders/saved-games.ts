import type { SavedGame } from '#player/game/saved-game.ts';
import { expect } from '../../e2e/support/site.ts';
import type { Item } from '../records.ts';
import { visitSite } from '../site-in-browser.ts';

/** The history entry of a game's page, after the reader has followed some hints. */
export interface RecordedSavedGame {
  readonly state: { readonly game: SavedGame };
  readonly moves: number;
}

const PAGES = ['/play/paxos/nobody-asks/', '/play/flp/never-let-it-decide/'];
const MOVES = 2;

export const record = (checkout: string): Promise<readonly Item<RecordedSavedGame>[]> =>
  visitSite(checkout, async (page) => {
    const games: Record<string, RecordedSavedGame> = {};
    const press = (name: string): Promise<void> =>
      page.getByRole('button', { name, exact: true }).click();
    for (const path of PAGES) {
      await page.goto(path);
      await expect(page.locator('[data-running]')).toBeVisible();
      // The first hint is an idea, and each further one is a move.
      await press('Hint');
      for (let moves = 1; moves <= MOVES; moves++) {
        await press('Hint');
        await press('Follow the hint');
        await expect(page.locator('.game .count')).toHaveText(new RegExp(`^${moves} move`));
      }
      games[path] = { state: await page.evaluate(() => history.state), moves: MOVES };
    }
    return Object.entries(games);
  });
