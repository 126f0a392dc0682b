import { execFileSync } from 'node:child_process';
import { importFile } from '#core/testing/import-file.ts';
import type { Item } from '../records.ts';

/** Puzzle of `/today/?day=…`: its kind, its game as `topic/challenge`, and its set-up action. */
export type RecordedDay = readonly [kind: string, game: string, setup: unknown];

/** The archive has no first day: it opens every past date. */
const FIRST_DATE = '2026-01-01';
/** Days after its commit for which a release is assumed to be online. */
const DAYS_ONLINE = 30;

const getCommitDate = (checkout: string): string =>
  execFileSync('git', ['log', '-1', '--format=%cs'], { cwd: checkout, encoding: 'utf8' }).trim();

export async function record(checkout: string): Promise<readonly Item<RecordedDay>[]> {
  const load = <Module>(path: string): Promise<Module> => importFile(checkout, path);
  const { formatIsoDay, getWeekday, getWeekdayIndex, parseIsoDay } = await load<
    typeof import('#site/today/schedule.ts')
  >('src/site/today/schedule.ts');
  const { listWeekdayPositions } = await load<typeof import('#site/today/positions.ts')>(
    'src/site/today/positions.ts',
  );
  const { pickInRotation } =
    await load<typeof import('#player/game/day.ts')>('src/player/game/day.ts');
  const positions = await listWeekdayPositions();
  const days: Record<string, RecordedDay> = {};
  const lastDay = parseIsoDay(getCommitDate(checkout))! + DAYS_ONLINE;
  for (let day = parseIsoDay(FIRST_DATE)!; day <= lastDay; day++) {
    const { id, topic, challenge } = getWeekday(day).kind;
    const setup = pickInRotation(positions[getWeekdayIndex(day)]!, Math.floor(day / 7));
    days[formatIsoDay(day)] = [id, `${topic}/${challenge}`, setup];
  }
  return Object.entries(days);
}
