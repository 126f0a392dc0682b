import type * as Challenges from '#core/challenge.ts';
import type * as Link from '#core/link.ts';
import type * as Slices from '#core/slices.ts';
import { importFile } from '#core/testing/import-file.ts';
import type * as Timelines from '#core/timeline.ts';
import type { Topic } from '#core/topic.ts';
import type { Item } from '../records.ts';

/** Shared result of a won game: its link, and its number of moves. Its key is `topic/challenge`. */
export interface RecordedGame {
  readonly link: string;
  readonly moves: number;
  readonly par: number;
}

/** Number of positions that are solved of a daily game. */
const DAYS = 3;

export async function record(checkout: string): Promise<readonly Item<RecordedGame>[]> {
  const load = (path: string) => importFile(checkout, path);
  const { topics }: { topics: readonly Topic[] } = await load('src/catalog/topics.ts');
  const games: Item<RecordedGame>[] = [];
  const code: ReleaseModules = {
    challenge: await load('src/core/challenge.ts'),
    link: await load('src/core/link.ts'),
    slices: await load('src/core/slices.ts'),
    timeline: await load('src/core/timeline.ts'),
  };
  for (const { id, challenges = [] } of topics) {
    for (const challenge of challenges) {
      for (const game of await solveChallenge(code, challenge))
        games.push([`${id}/${challenge.id}`, game]);
    }
  }
  return games;
}

interface ReleaseModules {
  readonly challenge: typeof Challenges;
  readonly link: typeof Link;
  readonly slices: typeof Slices;
  readonly timeline: typeof Timelines;
}

async function solveChallenge(
  { challenge: { getGameStatus }, link, slices, timeline }: ReleaseModules,
  challenge: Challenges.AnyChallenge,
): Promise<readonly RecordedGame[]> {
  const { scenario, par } = challenge;
  const solve = await challenge.loadSolver();
  const openings = challenge.findDailyPositions
    ? (await challenge.findDailyPositions()).slice(0, DAYS).map((o) => [o])
    : [[]];
  return openings.map((opening) => {
    const setup = opening.map((action, at) => ({ at, action }));
    const run = { ...timeline.createMainRun(scenario), deviations: setup };
    const { state } = timeline.computeFrames(scenario, run).at(-1)!;
    const actions = [...opening, ...slices.runToEnd(solve(state))!];
    const deviations = actions.map((action, at) => ({ at, action }));
    const opened = timeline.openRun(timeline.openTimeline(scenario), { ...run, deviations });
    const branch = opened.branches.at(-1)!;
    const won = { ...branch, run: { ...run, deviations } };
    return {
      link: String(link.createLinkParameters(won, actions.length, scenario.seed)),
      moves: getGameStatus(challenge, branch.frames).moves,
      par,
    };
  });
}
