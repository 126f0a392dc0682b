import { globSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { importFile } from '#core/testing/import-file.ts';
import { withGlobals } from '../browser.ts';
import { buildSite, type Mount, parseGame, parseMounts } from '../built-site.ts';
import { createQuestionPlayer } from '../question-player.ts';
import { formatJsonLines } from './json-lines.ts';

/** A figure of a page, with the run that it shows unless a link names another. */
export interface RecordedFigure {
  /** As `topic/scenario`. */
  readonly scenario: string;
  /** Query string and fragment that “Copy link” wrote at `frame`. */
  readonly link: string;
  readonly frame: number;
}

export interface RecordedPage {
  /** By element ID. */
  readonly figures?: Readonly<Record<string, RecordedFigure>>;
  /** As `topic/challenge`. The links of a game name neither. */
  readonly game?: string;
}

/** By path. Embed pages have their scenario in the path, and are not listed. */
export type RecordedPages = Readonly<Record<string, RecordedPage>>;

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
  return { scenario: `${topic}/${scenario}`, link: `${search}${hash}`, frame };
}

export async function record(checkout: string): Promise<string> {
  const root = buildSite(checkout);
  const code = await loadModules(checkout);
  const pages: Record<string, RecordedPage> = {};
  const here = process.cwd();
  // A scenario may read a file of the site by a relative path.
  process.chdir(checkout);
  const files = globSync('**/index.html', { cwd: root }).map((file) => file.replaceAll(sep, '/'));
  for (const file of files.toSorted()) {
    if (file.startsWith('embed/')) continue;
    const path = `/${file.replace('index.html', '')}`;
    const html = readFileSync(join(root, file), 'utf8');
    const figures: Record<string, RecordedFigure> = {};
    for (const mount of parseMounts(html))
      figures[mount.id] = await recordFigure(code, path, mount);
    const game = parseGame(html);
    if (Object.keys(figures).length > 0) pages[path] = { figures };
    if (game) pages[path] = { ...pages[path], game };
  }
  process.chdir(here);
  return formatJsonLines(pages);
}
