import { importFile } from '#core/testing/import-file.ts';
import { withGlobals } from '../browser.ts';
import { type Mount, parseGame, parseMounts, readPages } from '../built-site.ts';
import { createQuestionPlayer } from '../question-player.ts';
import type { Item } from '../records.ts';

/** A figure of a page, with the run that it shows unless a link names another. */
export interface RecordedFigure {
  /** ID of the element. */
  readonly id: string;
  /** As `topic/scenario`. */
  readonly scenario: string;
  /** Query string and fragment that “Copy link” wrote at `frame`. */
  readonly link: string;
  readonly frame: number;
}

/**
 * A figure of a page, or its game as `topic/challenge`, which the game's links do not name. The key
 * is the page's path. An embed page has its scenario in the path, and is not listed.
 */
export type PageContent = RecordedFigure | { readonly game: string };

async function loadModules(checkout: string) {
  const load = <Module>(path: string): Promise<Module> => importFile(checkout, path);
  return {
    ...(await load<typeof import('#catalog/topics.ts')>('src/catalog/topics.ts')),
    ...(await load<typeof import('#core/engine.ts')>('src/core/engine.ts')),
    ...(await load<typeof import('#core/timeline.ts')>('src/core/timeline.ts')),
    ...(await load<typeof import('#player/share/frame-link.ts')>('src/player/share/frame-link.ts')),
  };
}

/** Copies the link to the last frame of a figure's default run. */
async function recordFigure(
  code: Awaited<ReturnType<typeof loadModules>>,
  path: string,
  { topic, scenario, id }: Mount,
): Promise<RecordedFigure> {
  const { scenarios } = code.topics.find((each) => each.id === topic)!;
  const loaded = await code.loadConfig(scenarios.find((each) => each.id === scenario)!);
  const player = createQuestionPlayer(code, loaded);
  const frame = loaded.isSearchResult ? 0 : player.last;
  const getFrameName = (index: number) =>
    Object.keys(player.labels).find((label) => player.labels[label] === index) ?? String(index);
  Object.assign(player, { index: frame, getFrameName });
  const page = {
    location: new URL(path, 'https://lockstep.example'),
    document: { documentElement: { dataset: {} }, getElementById: () => ({ closest: () => ({}) }) },
  };
  const { search, hash } = new URL(
    withGlobals(page, () => code.getFrameLink(player, topic, id, null, scenarios))!,
  );
  return { id, scenario: `${topic}/${scenario}`, link: `${search}${hash}`, frame };
}

export async function record(checkout: string): Promise<readonly Item<PageContent>[]> {
  const pages = readPages(checkout);
  const code = await loadModules(checkout);
  const items: Item<PageContent>[] = [];
  const here = process.cwd();
  // A scenario may read a file of the site by a relative path.
  process.chdir(checkout);
  for (const { path, html } of pages) {
    for (const mount of parseMounts(html))
      items.push([path, await recordFigure(code, path, mount)]);
    const game = parseGame(html);
    if (game) items.push([path, { game }]);
  }
  process.chdir(here);
  return items;
}
