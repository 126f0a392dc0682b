import { spawnSync } from 'node:child_process';
import type { Topic } from '#core/topic.ts';

/** Selection of the topics that get every browser test (decision 22). */

type TopicFiles = Pick<Topic, 'id' | 'article'>;

/** Number of topics in focus when `TOPICS` is `recent`. */
const FOCUS_SIZE = 3;
const MAX_COMMITS = 1000;

/** Pattern of a topic's own browser tests. */
export const getSpecPattern = (id: string): RegExp => new RegExp(`(^|/)e2e/topics/${id}/`);

const belongsToTopic = (path: string, { id, article }: TopicFiles): boolean =>
  path.startsWith(`src/topics/${id}/`) ||
  path === `content/${article}.mdx` ||
  getSpecPattern(id).test(path);

/** Paths of each change, newest first, starting with the working tree; `null` without Git. */
export function readChanges(): readonly (readonly string[])[] | null {
  const outputs = [
    ['diff', '--name-only', 'HEAD'],
    ['ls-files', '--others', '--exclude-standard'],
    ['log', `-${MAX_COMMITS}`, '--name-only', '--format=%x00'],
  ].map((args) => spawnSync('git', args, { encoding: 'utf8', maxBuffer: 1 << 26 }));
  if (outputs.some(({ status }) => status !== 0)) return null;
  const changes = outputs.map(({ stdout }) => stdout).join('\n');
  return changes.split('\0').map((change) => change.split('\n').filter(Boolean));
}

/** The most recently changed topics. Topics of one change are taken together, beyond the size. */
function listRecentTopics(
  topics: readonly TopicFiles[],
  changes: readonly (readonly string[])[],
): readonly string[] {
  const recent = new Set<string>();
  for (const paths of changes) {
    if (recent.size >= FOCUS_SIZE) break;
    for (const topic of topics)
      if (paths.some((path) => belongsToTopic(path, topic))) recent.add(topic.id);
  }
  return [...recent];
}

/**
 * Resolves a value of `TOPICS` to topic IDs: `all`, `recent`, or IDs with commas. Throws an `Error`
 * for an unknown ID.
 */
export function resolveFocus(
  setting: string,
  topics: readonly TopicFiles[],
  loadChanges: typeof readChanges = readChanges,
): readonly string[] {
  const all = topics.map(({ id }) => id);
  if (setting === 'all') return all;
  if (setting === 'recent') {
    const changes = loadChanges();
    return changes ? listRecentTopics(topics, changes) : all;
  }
  const ids = setting.split(',');
  const unknown = ids.find((id) => !all.includes(id));
  if (unknown !== undefined)
    throw new Error(`TOPICS has “${unknown}”; it takes all, recent, or some of ${all.join(',')}.`);
  return ids;
}
