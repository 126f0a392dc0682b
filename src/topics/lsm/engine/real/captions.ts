import { sum } from 'd3-array';
import { formatUngroupedCount } from '../sim/phrases.ts';
import { formatDecimalBytes } from '../sizes.ts';
import { LEVELDB_OPTIONS, type TreeOptions } from '../tree/options.ts';
import { computeScores } from '../tree/picker.ts';
import { maxBytesForLevel, sumFileBytes } from '../tree/version.ts';
import type { ReplayState } from './replay.ts';
import type { RecordedOutcome } from './window.ts';

/** A replay's state, wherever its edits came from. */
type Outcome = RecordedOutcome & Pick<ReplayState, 'version'>;

/** Up to three short sentences on the edit just applied. */
export function formatReplayCaption(
  state: Outcome,
  options: TreeOptions = LEVELDB_OPTIONS,
): string {
  if (state.isSimulated) return describeFullCompaction(state);
  if (state.nextInputs) return describeCurrentTree(state, state.nextInputs, options);
  const edit = `Edit ${state.index}`;
  switch (state.kind) {
    case null:
      return 'An empty tree, before the first edit of the MANIFEST.';
    case 'snapshot':
      return `${edit} is a snapshot: the whole tree as the store found it when it was opened, ${describeFileCount(state)}.`;
    case 'opening':
      return `${edit} was written when the store was opened. ${describeRecovery(state)}`;
    case 'flush':
      return describeFlush(edit, state);
    case 'compaction':
    case 'move':
      return `${describeTrigger(state, options)}edit ${state.index} ${describeChange(state)} ${describeVerdict(state)}`
        .trimEnd()
        .replace(/^e/, 'E');
    case 'other':
      return `${edit} changes nothing that a flush or a compaction would.`;
  }
}

function describeCurrentTree(
  { version }: Outcome,
  upcoming: readonly number[],
  options: TreeOptions,
): string {
  const now = 'This is the store as it is now.';
  if (upcoming.length === 0) return now;
  const level = version.levels.findIndex((files) => files.some((f) => f.number === upcoming[0]));
  if (computeScores(version, options)[level]! < 1)
    return `${now} Once level ${level} is full, ${formatFiles(upcoming)} ${upcoming.length === 1 ? 'goes' : 'go'} down a level.`;
  const next = upcoming.length === 1 ? 'is the next to go' : 'are the next to go';
  return `${now} ${formatFiles(upcoming).replace('f', 'F')} ${next} down a level.`;
}

/** Describes a step of a simulated full compaction, whose sizes are estimates. */
function describeFullCompaction({ taken, added, version }: Outcome): string {
  const left = `About ${formatDecimalBytes(sumFileBytes(version.levels.flat()))}`;
  if (taken) return `Level ${taken.level} is compacted into level ${taken.into}. ${left} are left.`;
  if (added.length > 0)
    return 'First, the writes that are only in the WAL are flushed to an SSTable.';
  return `The manual compaction is complete. ${left} are left, all of it live data.`;
}

function describeFileCount(state: Outcome): string {
  const count = sum(state.version.levels, (files) => files.length);
  return count === 0 ? 'without a single file' : `with ${formatUngroupedCount(count, 'file')}`;
}

function describeRecovery(state: Outcome): string {
  if (state.added.length === 0) return 'It names the new log, and no file changes.';
  return `It adds ${formatFiles(state.added)}, recovered from the log, to level 0.`;
}

function describeFlush(edit: string, state: Outcome): string {
  const { placement } = state;
  if (placement === null) return `${edit} adds ${formatFiles(state.added)}.`;
  const where = `${edit} flushes the memtable to SSTable ${placement.file} at level ${placement.level}`;
  const ours =
    placement.ours === placement.level
      ? ''
      : ` The simulator would have placed it at level ${placement.ours}.`;
  const why = placement.level > 0 ? ', as it overlaps no file down to there' : '';
  return `${where}${why}.${ours}`;
}

/** Describes which level exceeded its target and by how much; empty unless the picker agrees. */
function describeTrigger(state: Outcome, options: TreeOptions): string {
  const { decision, judgement } = state;
  if (decision === null || judgement?.verdict !== 'agree') return '';
  const { level } = decision;
  const score = decision.scores[level] ?? 0;
  if (level === 0) {
    const trigger = options.level0Trigger;
    const picked = Math.round(score * trigger);
    const had = `Level 0 had ${formatUngroupedCount(picked, 'file')}`;
    // Flushes that finish during a compaction precede its edit, so the figure draws their files.
    const later = state.version.levels[0]!.length + (state.taken?.files[0].length ?? 0) - picked;
    return later > 0
      ? `${had}, and ${later} more arrived during the compaction: `
      : `${had}, and ${trigger} are enough, so `;
  }
  const target = maxBytesForLevel(level, options);
  return `Level ${level} held ${formatMebibytes(score * target)} of its ${formatMebibytes(target)} MiB, so `;
}

function formatMebibytes(bytes: number): string {
  const value = bytes / (1 << 20);
  return Number.isInteger(value) ? String(value) : value.toFixed(1);
}

/** Captions give only a count above this number; the figure shows which files. */
const MAX_LISTED_FILES = 5;

function describeChange(state: Outcome): string {
  const { taken, kind, added } = state;
  if (taken === null) return 'takes files away.';
  const { level, into, files } = taken;
  const many = files.flat().length > MAX_LISTED_FILES;
  const upper = `${many ? formatUngroupedCount(files[0].length, 'file') : formatFiles(files[0])} of level ${level}`;
  if (kind === 'move') return `moves ${upper} to level ${into} as a trivial move.`;
  const below = many ? files[1].length : formatNumberRanges(files[1]);
  const lower = files[1].length === 0 ? '' : ` and ${below} of level ${into}`;
  const outputs = added.length === 0 ? 'nothing' : formatUngroupedCount(added.length, 'new file');
  return `replaces ${upper}${lower} by ${outputs}.`;
}

function describeVerdict(state: Outcome): string {
  const { taken, judgement } = state;
  if (taken === null || judgement === null) return '';
  const count = taken.files[0].length + taken.files[1].length;
  if (judgement.verdict === 'agree') {
    return `The simulator picks the same ${count === 1 ? 'file' : spellNumber(count)}.`;
  }
  return judgement.why ?? 'The simulator disagrees.';
}

function formatFiles(numbers: readonly number[]): string {
  return `${numbers.length === 1 ? 'file' : 'files'} ${formatNumberRanges(numbers)}`;
}

/** "4, 7–9 and 12": ascending, with runs of three or more drawn together. */
export function formatNumberRanges(numbers: readonly number[]): string {
  const parts: string[] = [];
  const sorted = numbers.toSorted((a, b) => a - b);
  for (let from = 0; from < sorted.length;) {
    let to = from;
    while (sorted[to + 1] === sorted[to]! + 1) to++;
    if (to - from < 2) to = from;
    parts.push(to === from ? `${sorted[from]}` : `${sorted[from]}–${sorted[to]}`);
    from = to + 1;
  }
  const last = parts.pop() ?? 'none';
  return parts.length === 0 ? last : `${parts.join(', ')} and ${last}`;
}

const NUMERALS =
  'none one two three four five six seven eight nine ten eleven twelve thirteen fourteen fifteen'.split(
    ' ',
  );

function spellNumber(count: number): string {
  return NUMERALS[count] ?? String(count);
}
