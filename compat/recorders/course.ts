import { importFile } from '#core/testing/import-file.ts';
import { type BrowserState, runInBrowser } from '../browser.ts';
import type { Item } from '../records.ts';

/** Progress of a reader who has read the whole course, and has won the exercises of some units. */
export interface RecordedCourse {
  /** IDs of the pages that were read. */
  readonly read: readonly string[];
  /** Whether each exercise was won, by `topic/challenge`. */
  readonly exercises: Readonly<Record<string, boolean>>;
  /** The won exercises that needed help. They are those of the first unit. */
  readonly helped?: readonly string[];
  /** The step that the reader last opened through the course. */
  readonly place?: string;
  /** The reader's browser. The address is the link that `/start/` copies there. */
  readonly own: BrowserState;
  /** Another browser that has opened this link. */
  readonly imported: BrowserState;
}

async function loadModules(checkout: string) {
  const load = <Module>(path: string): Promise<Module> => importFile(checkout, path);
  return {
    ...(await load<typeof import('#player/game/best.ts')>('src/player/game/best.ts')),
    ...(await load<typeof import('#site/course/wins.ts')>('src/site/course/wins.ts')),
    ...(await load<typeof import('#site/navigation/place.ts')>('src/site/navigation/place.ts')),
    ...(await load<typeof import('#site/navigation/syllabus.ts')>(
      'src/site/navigation/syllabus.ts',
    )),
    ...(await load<typeof import('#site/navigation/progress.ts')>(
      'src/site/navigation/progress.ts',
    )),
    ...(await load<typeof import('#site/navigation/testing/load-pages.ts')>(
      'src/site/navigation/testing/load-pages.ts',
    )),
  };
}

export async function record(checkout: string): Promise<readonly Item<RecordedCourse>[]> {
  const here = process.cwd();
  // The table of pages reads the articles by a relative path.
  process.chdir(checkout);
  const code = await loadModules(checkout);
  process.chdir(here);
  const units = code.listSyllabusUnits(code.pageTable);
  const read = units.flatMap(({ pages }) => pages.map(({ id }) => id));
  const keys = units.flatMap(({ exercises }) => exercises);
  const won = units.slice(0, -1).flatMap(({ exercises }) => exercises);
  const helped = units[0]!.exercises;
  const place = code.getExerciseStep(2);
  const { result: fragment, browser } = runInBrowser({}, () => {
    code.joinSyllabus();
    for (const id of read)
      code.storeProgress(code.mergeProgress(code.loadProgress(), { [id]: [code.END] }));
    for (const key of won) code.storeResult(key, { moves: 20, helped: helped.includes(key) });
    code.storeProgress(
      code.addLinked(code.loadProgress(), { place: [place] }, code.listSteps(units)),
    );
    return code.formatProgress(code.addWins(code.loadProgress(), keys, code.loadBestResults()));
  });
  const course: RecordedCourse = {
    read,
    exercises: Object.fromEntries(keys.map((key) => [key, won.includes(key)])),
    helped,
    place,
    own: { ...browser, address: `/start/#${fragment}` },
    imported: runInBrowser({}, () => code.storeProgress(code.parseProgress(fragment))).browser,
  };
  return [['progress', course]];
}
