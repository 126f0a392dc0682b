import { spawnSync } from 'node:child_process';
import type { SubjectEntry } from '#catalog/listings.ts';
import type { TopicListing } from '#core/topic.ts';

/** Selection of the topics and pieces that get every browser test (decision 22). */

/** Everything that can be in focus. */
interface Candidates {
  readonly topics: readonly Pick<TopicListing, 'id' | 'article'>[];
  readonly pieces: readonly Pick<SubjectEntry, 'id' | 'subject'>[];
}

/** Topic or piece, with the prefixes of its files' paths. */
interface Owner {
  readonly id: string;
  readonly prefixes: readonly string[];
}

/** Numbers in focus when `TOPICS` is `recent`. */
const RECENT_TOPICS = 1;
const RECENT_PIECES = 3;
const MAX_COMMITS = 1000;
/** Number of groups into which the topics and pieces outside the focus are divided. */
const GROUPS = 6;

/** Returns the group that the current commit tests, from 1. Without Git it is the first. */
export function readCurrentGroup(): number {
  const { stdout } = spawnSync('git', ['rev-list', '--count', 'HEAD'], { encoding: 'utf8' });
  return (Number(stdout) % GROUPS) + 1;
}

/** Selects the members of a group by a value of `GROUP`. Throws an `Error` for an unknown value. */
export function selectGroup<Member>(
  setting: string,
  members: readonly Member[],
): readonly Member[] {
  if (setting === 'all') return members;
  const group = Number(setting);
  if (!Number.isInteger(group) || group < 1 || group > GROUPS)
    throw new Error(`GROUP is “${setting}”; it takes all, or a number from 1 to ${GROUPS}.`);
  return members.filter((_, i) => i % GROUPS === group - 1);
}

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

/** IDs of the most recently changed owners. Within one change, more changed files come first. */
function listRecent(
  owners: readonly Owner[],
  changes: readonly (readonly string[])[],
  size: number,
): readonly string[] {
  const recent = new Set<string>();
  for (const paths of changes) {
    if (recent.size >= size) break;
    const counts = owners.map(({ id, prefixes }) => ({
      id,
      count: paths.filter((path) => prefixes.some((prefix) => path.startsWith(prefix))).length,
    }));
    for (const { id, count } of counts.sort((a, b) => b.count - a.count))
      if (count > 0) recent.add(id);
  }
  return [...recent].slice(0, size);
}

/**
 * Resolves a value of `TOPICS` to IDs of topics and pieces: `all`, `recent`, or IDs with commas, of
 * which `pieces` stands for all pieces. Throws an `Error` for an unknown ID.
 */
export function resolveFocus(
  setting: string,
  { topics, pieces }: Candidates,
  loadChanges: typeof readChanges = readChanges,
): readonly string[] {
  const topicOwners = topics
    .filter(({ article }) => article)
    .map(({ id, article }) => ({
      id,
      prefixes: [`src/topics/${id}/`, `content/${article}.mdx`, `e2e/topics/${id}/`],
    }));
  const pieceOwners = pieces.map(({ id, subject }) => ({
    id,
    prefixes: [`src/pieces/${subject}/${id}/`],
  }));
  const all = [...topicOwners, ...pieceOwners].map(({ id }) => id);
  if (setting === 'all') return all;
  if (setting === 'recent') {
    const changes = loadChanges();
    if (!changes) return all;
    return [
      ...listRecent(topicOwners, changes, RECENT_TOPICS),
      ...listRecent(pieceOwners, changes, RECENT_PIECES),
    ];
  }
  const ids = setting
    .split(',')
    .flatMap((id) => (id === 'pieces' ? pieces.map((piece) => piece.id) : id));
  const unknown = ids.find((id) => !all.includes(id));
  if (unknown !== undefined)
    throw new Error(
      `TOPICS has “${unknown}”; it takes all, recent, pieces, or some of ${all.join(',')}.`,
    );
  return ids;
}
