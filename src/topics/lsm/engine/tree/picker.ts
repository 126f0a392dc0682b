import { compareInternalKeys, compareUserKeys } from './keys.ts';
import type { DisabledRules, TreeOptions } from './options.ts';
import type { CompactPointers, FileMeta, InternalKey, Version } from './types.ts';
import { NUM_LEVELS } from './types.ts';
import {
  findOverlappingFiles,
  getKeyRange,
  getLevelBytes,
  maxBytesForLevel,
  sumFileBytes,
} from './version.ts';

/** Result of the attempt to add more input files of the upper level. */
export type ExpansionResult =
  /** The range of all inputs holds no further file of the upper level, or the rule is off. */
  | 'nothing to add'
  | 'taken'
  /** All inputs together would reach the byte limit. */
  | 'too large'
  /** The wider range would pull in another file of the lower level. */
  | 'needs more below';

/**
 * Compaction that the picker chose, with its intermediate results. Its keys appear in exported
 * runs.
 */
export interface CompactionPick<F extends FileMeta = FileMeta> {
  readonly level: number;
  /** Score by level, 0 to 5. The first largest wins if it is at least 1. */
  readonly scores: readonly number[];
  /** Start file: the first one that ends after the compact pointer. */
  readonly seed: F;
  /** Whether no file ended after the pointer, so that the level's first file was taken. */
  readonly wrapped: boolean;
  /** Files of the seed's level before boundary files and expansion. */
  readonly overlapping: readonly F[];
  /** Final inputs at `level` and at `level + 1`, each in the version's order. */
  readonly inputs: readonly [readonly F[], readonly F[]];
  /** Files added by input expansion. */
  readonly expanded: readonly F[];
  /** Files added because they continue the last user key of the inputs (`AddBoundaryInputs`). */
  readonly boundary: readonly F[];
  readonly expansion: ExpansionResult;
  /** Files of `level + 2` that overlap the whole range: they limit the outputs. */
  readonly grandparents: readonly F[];
  /**
   * Whether the single input can change level without a rewrite: no lower inputs, little
   * grandparent overlap.
   */
  readonly trivialMove: boolean;
  /** The pointers after this pick. */
  readonly pointers: CompactPointers;
}

/** LevelDB's `VersionSet::PickCompaction`; `null` when no level's score reaches 1. */
export function pickCompaction<F extends FileMeta>(
  version: Version<F>,
  pointers: CompactPointers,
  options: TreeOptions,
  rules: DisabledRules = {},
): CompactionPick<F> | null {
  const due = predictCompaction(version, pointers, options, rules);
  return due && due.scores[due.level]! >= 1 ? due : null;
}

/** Picks from the level with the highest score, even below 1; `null` if all scores are 0. */
export function predictCompaction<F extends FileMeta>(
  version: Version<F>,
  pointers: CompactPointers,
  options: TreeOptions,
  rules: DisabledRules = {},
): CompactionPick<F> | null {
  const scores = computeScores(version, options);
  const level = findHighestScoreLevel(scores);
  if (scores[level] === 0) return null;
  const pointer = rules.skipCompactPointer ? null : (pointers[level] ?? null);
  const { seed, wrapped } = chooseStartFile(version.levels[level] ?? [], pointer);
  const overlapping = getInitialInputs(version, level, seed, rules);
  const chosen = completeInputs(version, level, overlapping, options, rules);
  return {
    level,
    scores,
    seed,
    wrapped,
    overlapping,
    ...chosen,
    pointers: pointers.map((old, each) =>
      each === level ? getKeyRange(chosen.inputs[0]).largest : old,
    ),
  };
}

/**
 * Returns size over target for levels 0 to 5 (db/version_set.cc, `VersionSet::Finalize`). Level 0
 * counts files, because every read probes all of them. The last level has no target.
 */
export function computeScores(version: Version, options: TreeOptions): readonly number[] {
  const scores: number[] = [];
  for (let level = 0; level < NUM_LEVELS - 1; level++) {
    scores.push(
      level === 0
        ? (version.levels[0] ?? []).length / options.level0Trigger
        : getLevelBytes(version, level) / maxBytesForLevel(level, options),
    );
  }
  return scores;
}

/** The first of the largest scores: a tie goes to the upper level. */
function findHighestScoreLevel(scores: readonly number[]): number {
  let best = 0;
  for (const [level, score] of scores.entries()) if (score > (scores[best] ?? 0)) best = level;
  return best;
}

/** The first file that ends beyond the pointer, so that picks go round the key space. */
function chooseStartFile<F extends FileMeta>(
  files: readonly F[],
  pointer: InternalKey | null,
): { seed: F; wrapped: boolean } {
  const first = files[0];
  if (first === undefined) throw new RangeError('a level without files cannot have a score');
  if (pointer === null) return { seed: first, wrapped: false };
  const next = files.find((file) => compareInternalKeys(file.largest, pointer) > 0);
  return { seed: next ?? first, wrapped: next === undefined };
}

/** The file that a compaction begins with, and at level 0 all that overlap it. */
export function getInitialInputs<F extends FileMeta>(
  version: Version<F>,
  level: number,
  seed: F,
  rules: DisabledRules,
): readonly F[] {
  if (level > 0) return [seed];
  const { smallest, largest } = seed;
  return findOverlappingFiles(version, 0, smallest.user, largest.user, !rules.skipTransitiveLevel0);
}

type Inputs<F extends FileMeta> = Pick<
  CompactionPick<F>,
  'inputs' | 'expanded' | 'boundary' | 'expansion' | 'grandparents' | 'trivialMove'
>;

/**
 * From the files chosen at a level to the whole compaction (db/version_set.cc,
 * `VersionSet::SetupOtherInputs`). Also what seek and manual compactions go
 * through, which choose their first files by other means.
 */
export function completeInputs<F extends FileMeta>(
  version: Version<F>,
  level: number,
  chosen: readonly F[],
  options: TreeOptions,
  rules: DisabledRules = {},
): Inputs<F> {
  const upperBoundary = findBoundaryFiles(version, level, chosen, rules);
  const upper = [...chosen, ...upperBoundary];
  const below = findLowerInputs(version, level, upper, rules);
  const wider = expandInputs(version, level, upper, below.files, options, rules);
  const inputs = [wider.files, below.files] as const;
  const boundary = [...upperBoundary, ...wider.boundary, ...below.boundary];
  const whole = getKeyRange([...inputs[0], ...inputs[1]]);
  const grandparents =
    level + 2 < NUM_LEVELS
      ? findOverlappingFiles(version, level + 2, whole.smallest.user, whole.largest.user)
      : [];
  const limit = options.grandparentFactor * options.maxFileBytes;
  return {
    inputs,
    boundary,
    expanded: wider.files.filter((file) => !upper.includes(file) && !boundary.includes(file)),
    expansion: wider.expansion,
    grandparents,
    trivialMove:
      inputs[0].length === 1 && inputs[1].length === 0 && sumFileBytes(grandparents) <= limit,
  };
}

function findLowerInputs<F extends FileMeta>(
  version: Version<F>,
  level: number,
  upper: readonly F[],
  rules: DisabledRules,
): { files: readonly F[]; boundary: readonly F[] } {
  const { smallest, largest } = getKeyRange(upper);
  const overlapping = findOverlappingFiles(version, level + 1, smallest.user, largest.user);
  const boundary = findBoundaryFiles(version, level + 1, overlapping, rules);
  return { files: [...overlapping, ...boundary], boundary };
}

/**
 * More files of the upper level, if they come for free: the merge must not
 * touch another file below, nor reach the byte limit.
 */
function expandInputs<F extends FileMeta>(
  version: Version<F>,
  level: number,
  upper: readonly F[],
  below: readonly F[],
  options: TreeOptions,
  rules: DisabledRules,
): { files: readonly F[]; boundary: readonly F[]; expansion: ExpansionResult } {
  const refused = (expansion: ExpansionResult) => ({ files: upper, boundary: [], expansion });
  if (rules.skipExpansion || below.length === 0) return refused('nothing to add');
  const { smallest, largest } = getKeyRange([...upper, ...below]);
  const transitive = !rules.skipTransitiveLevel0;
  const more = findOverlappingFiles(version, level, smallest.user, largest.user, transitive);
  const boundary = findBoundaryFiles(version, level, more, rules);
  const files = [...more, ...boundary];
  if (files.length <= upper.length) return refused('nothing to add');
  if (sumFileBytes(below) + sumFileBytes(files) >= options.expansionFactor * options.maxFileBytes)
    return refused('too large');
  if (findLowerInputs(version, level, files, rules).files.length !== below.length)
    return refused('needs more below');
  return { files, boundary, expansion: 'taken' };
}

/**
 * Files that begin with the user key on which the chosen ones end. They hold
 * older versions of it, and moving the newer alone would let a read find the
 * older one first. LevelDB 1.20 lacks this rule; later versions have it as
 * `AddBoundaryInputs` (db/version_set.cc).
 */
function findBoundaryFiles<F extends FileMeta>(
  version: Version<F>,
  level: number,
  chosen: readonly F[],
  rules: DisabledRules,
): readonly F[] {
  if (rules.skipBoundaryFiles || chosen.length === 0) return [];
  const found: F[] = [];
  let { largest } = getKeyRange(chosen);
  for (;;) {
    // The level is sorted by smallest key, so the first match is the nearest.
    const next = findOverlappingFiles(version, level, largest.user, largest.user, false).find(
      (file) =>
        compareUserKeys(file.smallest.user, largest.user) === 0 &&
        compareInternalKeys(file.smallest, largest) > 0,
    );
    if (next === undefined || compareInternalKeys(next.largest, largest) <= 0) return found;
    found.push(next);
    largest = next.largest;
  }
}
