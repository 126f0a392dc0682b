import { importFile } from '#core/testing/import-file.ts';
import type { LevelResult } from '#topics/paxos/figures/level/level-results.ts';
import { type BrowserState, runInBrowser } from '../browser.ts';
import type { Item } from '../records.ts';
import { visitSite } from '../site-in-browser.ts';

/** Results of a player of the Paxos campaign. */
export interface RecordedCampaign {
  /** The player's browser. The address is the link that the ending offers there. */
  readonly browser: BrowserState;
  /** By level. */
  readonly results: readonly LevelResult[];
  /** The `data-mark` of each level in the ending's list. */
  readonly marks: readonly string[];
}

/** A win with a number of moves above par, the search of level 7, or a level that is not done. */
type Play = readonly [extraMoves: number, helped?: true] | 'search' | null;

const PLAYERS: Readonly<Record<string, readonly Play[]>> = {
  finished: [[0], [3], [2, true], [0, true], [0], [100], 'search', [1]],
  unfinished: [[1], null, [0], null, [4, true], null, null, [0]],
};

export const LEVEL_LINKS = 'a[data-level-game]';

async function loadModules(checkout: string) {
  const load = <Module>(path: string): Promise<Module> => importFile(checkout, 'src', path);
  return {
    ...(await load<typeof import('#player/game/best.ts')>('player/game/best.ts')),
    ...(await load<typeof import('#topics/paxos/games/levels.ts')>('topics/paxos/games/levels.ts')),
    ...(await load<typeof import('#topics/paxos/games/campaign-paths.ts')>(
      'topics/paxos/games/campaign-paths.ts',
    )),
    ...(await load<typeof import('#topics/paxos/figures/level/level-results.ts')>(
      'topics/paxos/figures/level/level-results.ts',
    )),
  };
}

export async function record(checkout: string): Promise<readonly Item<RecordedCampaign>[]> {
  const code = await loadModules(checkout);
  const play = (plays: readonly Play[]): readonly LevelResult[] =>
    code.LEVELS.map(({ game: { id, par } }, i) => {
      const each = plays[i];
      if (each === 'search') code.storeSearch();
      else if (each)
        code.storeResult(`paxos/${id}`, { moves: par + each[0], helped: each[1] ?? false });
      return code.loadLevelResult(id);
    });
  return visitSite(checkout, async (page, origin) => {
    const players: Record<string, RecordedCampaign> = {};
    await page.goto(code.ENDING_PATH);
    for (const [name, plays] of Object.entries(PLAYERS)) {
      const { result: results, browser } = runInBrowser({}, () => play(plays));
      await page.evaluate((items) => {
        localStorage.clear();
        Object.assign(localStorage, items);
      }, browser.localStorage);
      await page.reload();
      const link = (await page.locator('#result-text').inputValue()).split('\n').at(-1)!;
      const marks = await page
        .locator(LEVEL_LINKS)
        .evaluateAll((links) => links.map(({ dataset }) => dataset.mark!));
      players[name] = {
        browser: { ...browser, address: link.slice(origin.length) },
        results,
        marks,
      };
    }
    return Object.entries(players);
  });
}
