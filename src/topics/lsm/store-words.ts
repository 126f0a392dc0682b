import { formatInteger, formatList } from '../../lab/format.ts';
import type { Contents } from './engine/real/census.ts';
import type { Merged } from './engine/real/merge-everything.ts';
import type { Outlook } from './engine/real/outlook.ts';
import { megabytes } from './engine/sizes.ts';
import { formatBytes, formatRatio } from './format.ts';
import type { StoreSummary, WorkloadEnd } from './replay-service.ts';

/** Whether each table was counted to its end, so that something can be said of the whole store. */
const isWhole = ({ files }: Outlook, { tables, problems, stopped }: Contents): boolean =>
  Object.keys(tables).length === files && problems.length === 0 && !stopped;

/** Whether more than half of a store is deleted or overwritten. */
const isMostlyDead = ({ bytes }: Outlook, { aliveOnDisk }: Contents): boolean =>
  aliveOnDisk < bytes / 2;

const NEARLY_ALL = 0.9;

/** What a store is, in the one sentence that its owner is to remember. */
export function findingWords(outlook: Outlook, contents: Contents | null): string {
  const { maker, files, bytes } = outlook;
  if (files === 0) return `This ${maker} store has no table yet. What it holds is in its log.`;
  const size = `This ${maker} store is ${megabytes(bytes)} large`;
  if (!contents || !isWhole(outlook, contents)) return `${size}.`;
  const { aliveOnDisk } = contents;
  if (aliveOnDisk === 0) return `${size}, and all of it is ${fateOf(contents)}.`;
  if (isMostlyDead(outlook, contents))
    return `${size}, and all but ${megabytes(aliveOnDisk)} of it is ${fateOf(contents)}.`;
  const most = aliveOnDisk > NEARLY_ALL * bytes ? 'nearly all' : megabytes(aliveOnDisk);
  return `${size}, and ${most} of it is in use.`;
}

/** What became of the greater part that no reader finds any more. */
function fateOf({ deletedBytes, overwrittenBytes }: Contents): string {
  if (deletedBytes > 9 * overwrittenBytes) return 'deleted';
  return overwrittenBytes > 9 * deletedBytes ? 'overwritten' : 'deleted or overwritten';
}

/** Why a store is as large as it is. */
export function whyWords(outlook: Outlook, contents: Contents | null): string {
  const { files, bytes } = outlook;
  if (files === 0) return 'It is not: nothing has been written to a table so far.';
  if (!contents)
    return 'A MANIFEST lists the tables, and not what is in them. Open the whole folder, and this page counts what of it is deleted.';
  if (!isWhole(outlook, contents)) return uncountedWords(outlook, contents);
  if (!isMostlyDead(outlook, contents)) return heldWords(bytes, contents);
  const level = contents.deletes.indexOf(Math.max(...contents.deletes));
  const waiting = contents.deletes[level]!;
  if (waiting === 0)
    return 'Keys were written again and again. Their old versions stay until a merge reads them.';
  const erased = `${counted(waiting, 'delete waits', 'deletes wait')} in level ${level}. Deletes free nothing until they are merged with the records below them`;
  const score = outlook.scores[level];
  if (score === undefined) return `${erased}.`;
  return `${erased}, and only a full level is merged. Level ${level} is ${Math.round(100 * score)} % full.`;
}

/** A store of which more than half is in use. */
function heldWords(bytes: number, contents: Contents): string {
  const { alive, aliveOnDisk } = contents;
  const keys = counted(alive, 'key');
  const size = megabytes(Math.min(bytes, aliveOnDisk));
  if (aliveOnDisk > NEARLY_ALL * bytes) return `It holds that much: ${keys}, in ${size}.`;
  return `${keys} take ${size} of it. The rest is ${fateOf(contents)}, and stays until merges reach it.`;
}

function uncountedWords({ files }: Outlook, { tables, problems, stopped }: Contents): string {
  if (stopped) return 'It has more keys than this page can remember, so they were not all counted.';
  const [problem] = problems;
  if (problem) return `A table could not be counted. ${problem}.`;
  return `Only ${Object.keys(tables).length} of its ${files} tables are among these files. Open the whole folder to have all of them counted.`;
}

/** What a store merges next, and when. */
export function nextWords({ maker, fullest, next }: Outlook): string {
  if (!fullest) return 'When its log is full, that becomes the first table.';
  const { level, held, limit } = fullest;
  const missing = limit - held;
  const more = missing === 1 ? 'one more file' : `${missing} more files`;
  const when =
    missing <= 0
      ? `Level ${level} is full.`
      : `After ${level === 0 ? more : `${megabytes(missing)} more`}, level ${level} is full.`;
  if (!next) return `${when} Which files are merged then, ${maker} decides by rules of its own.`;
  // Nobody knows yet which keys the missing files will have.
  if (next.rewritten === 0 && level === 0 && missing > 0)
    return `${when} Those of its files that overlap are merged then.`;
  if (next.rewritten === 0)
    return `${when} Its next file then moves down as it is, and nothing gets smaller.`;
  const taken = next.files.length === 1 ? 'one file is' : `${next.files.length} files are`;
  const into = next.below === 0 ? 'into' : `with ${next.below} of`;
  return `${when} Then ${taken} merged ${into} level ${level + 1}, which writes up to ${megabytes(next.rewritten)} again.`;
}

/** That a store is well as it is, and why; `null` where it is not, or where that is not known. */
export function healthWords(outlook: Outlook, contents: Contents): string | null {
  if (!isWhole(outlook, contents) || isMostlyDead(outlook, contents)) return null;
  const free = Math.max(0, outlook.bytes - contents.aliveOnDisk);
  const little = free < outlook.bytes / 100 ? 'next to nothing' : `${megabytes(free)} at most`;
  return `Nothing to change. A merge of everything would free ${little}.`;
}

/** Something that the owner of a store can do about its size. */
export interface Change {
  readonly when: 'Now' | 'For good';
  readonly what: string;
  /** What LevelDB calls it. */
  readonly name: string | null;
  /** Of the store after that, where the engine has worked it out. */
  readonly size: string | null;
  readonly later: string;
  readonly cost: string;
  /** Whether it can be played. */
  readonly shown: boolean;
}

/** Remedies for a store whose tables were counted, and what each costs. */
export function changesOf(
  outlook: Outlook,
  contents: Contents,
  merged: Merged | null,
): readonly Change[] {
  const waits = contents.deletes.some((count) => count > 0);
  const grows = isWhole(outlook, contents) && isMostlyDead(outlook, contents) && waits;
  const now: Change = {
    when: 'Now',
    what: 'merge everything',
    name: 'CompactRange',
    size: merged && megabytes(merged.leftBytes),
    later: merged ? (grows ? 'then it grows again' : '') : 'not known from here',
    cost: merged ? costWords(merged) : `reads ${megabytes(outlook.bytes)}, once`,
    shown: merged !== null && merged.steps.length > 0,
  };
  return grows && contents.lifeBytes !== null
    ? [now, ...lastingChanges(outlook.writeBufferBytes, contents.lifeBytes)]
    : [now];
}

function costWords({ readBytes, writtenBytes }: Merged): string {
  const parts = [
    ...(readBytes > 0 ? [`reads ${megabytes(readBytes)}`] : []),
    ...(writtenBytes > 0 ? [`writes ${megabytes(writtenBytes)}`] : []),
  ];
  return parts.length > 0 ? `${parts.join(' and ')}, once` : 'nothing';
}

/** A delete that comes while its record is still in the memtable leaves with it in the next merge. */
function lastingChanges(memtable: number, lifeBytes: number): readonly Change[] {
  // Where twice as much fits in, more deletes meet their records than miss them.
  if (2 * lifeBytes <= memtable) return [];
  const open = { when: 'For good', size: null, shown: false } as const;
  const sooner: Change = {
    ...open,
    what: `delete a record before ${megabytes(memtable / 2)} more are written, not after ${megabytes(lifeBytes)}`,
    name: null,
    later: 'it stays smaller',
    cost: 'nothing',
  };
  const wanted = 2 ** Math.ceil(Math.log2((2 * lifeBytes) / 2 ** 20));
  if (wanted > MOST_MEMTABLE) return [sooner];
  const larger: Change = {
    ...open,
    what: `a memtable of ${wanted} MB`,
    name: 'write_buffer_size',
    later: 'it stays smaller',
    // Writes go to a second one while the first is written to a table.
    cost: `up to ${2 * wanted} MB of memory`,
  };
  return [sooner, larger];
}

/** In MB; few give a store more than that. */
const MOST_MEMTABLE = 256;

const counted = (count: number, one: string, many = `${one}s`) =>
  `${formatInteger(count)} ${count === 1 ? one : many}`;

/** What its MANIFEST still tells of the past: it begins anew whenever a store is opened. */
export function historyWords(store: StoreSummary): string {
  const { source, edits, flushes, agree, seeks, manual, disagree } = store;
  const merges = store.compactions + store.moves;
  const since = `${source} has ${counted(edits, 'edit')} since the store was last opened`;
  if (merges === 0) return `${since}, and no merge among them.`;
  const all = `${since}: ${counted(flushes, 'flush', 'flushes')} and ${counted(merges, 'merge')}.`;
  if (agree + seeks + manual + disagree.length === 0) return all;
  const parts = [
    `Our picker names the same files in ${formatInteger(agree)}`,
    seeks > 0 && `reads that kept missing in a file began ${formatInteger(seeks)}`,
    manual > 0 && `${formatInteger(manual)} had been asked for`,
    disagree.length > 0 &&
      `our picker would have taken others in ${formatInteger(disagree.length)}`,
  ];
  return `${all} ${parts.filter(Boolean).join('; ')}.`;
}

/** What is left of a load, in one sentence. */
export function endWords({ levels, bytes, writeAmplification }: WorkloadEnd): string {
  const held = levels.flatMap((files, level) =>
    files > 0 ? [`${counted(files, 'file')} in level ${level}`] : [],
  );
  if (held.length === 0) return 'All of them fit into the memtable, and no table was written.';
  const cost = `each byte was written ${formatRatio(writeAmplification).replace('×', ' times')}`;
  return `A real LevelDB would now have ${formatList(held)}, ${formatBytes(bytes)} in all, and ${cost}.`;
}
