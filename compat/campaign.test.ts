import { describe, expect, test } from 'vitest';
import { parseResults } from '#site/campaign/score.ts';
import { stops } from '#site/campaign/stops.ts';
import { loadLevelResult } from '#topics/paxos/figures/level/level-results.ts';
import { runInBrowser } from './browser.ts';
import type { RecordedCampaign } from './recorders/campaign.ts';
import { listEntries } from './records.ts';

describe.each(listEntries<RecordedCampaign>('campaign'))(
  'a campaign of %s that is %s',
  (_, __, { browser, results }) => {
    test('has the stored result of each level', () => {
      const load = () => stops.map(({ game }) => loadLevelResult(game.id));
      expect(runInBrowser(browser, load).result).toEqual(results);
    });

    test('has the same results in its link', () => {
      const text = new URLSearchParams(browser.address!.split('#')[1]).get('results')!;
      const pars = stops.map(({ par }) => par);
      expect(parseResults(text, pars)).toEqual(results);
    });
  },
);
