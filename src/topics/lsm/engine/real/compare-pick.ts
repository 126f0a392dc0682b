import { compareInternalKeys } from '../tree/keys.ts';
import type { DisabledRules, TreeOptions } from '../tree/options.ts';
import {
  type CompactionPick,
  completeInputs,
  getInitialInputs,
  pickCompaction,
} from '../tree/picker.ts';
import type { CompactPointers, Version } from '../tree/types.ts';
import { applyChanges } from '../tree/version.ts';
import type { LoggedCompaction } from './compaction-history.ts';
import type { CompactionInputs } from './edits.ts';
import type { RealFile, VersionEdit } from './version-edit.ts';

export type RealPick = CompactionPick<RealFile>;

/**
 * Whether the store has `AddBoundaryInputs`, which LevelDB 1.20 lacks; `unknown` until a pick
 * depends on it.
 */
export type BoundaryRule = 'unknown' | 'present' | 'absent';

/** Compaction or trivial move from a MANIFEST, with the context needed to repeat its pick. */
export interface ObservedCompaction {
  /** The tree before the edit, and the recorded pointers. */
  readonly version: Version<RealFile>;
  readonly pointers: CompactPointers<string>;
  /** Flushes since the last compaction or move: any of them may have come after the pick. */
  readonly recentFlushes: readonly { readonly level: number; readonly number: number }[];
  readonly edit: VersionEdit;
  readonly actualInputs: CompactionInputs;
  readonly isTrivialMove: boolean;
  /** Matching entry of the LOG; `null` if there is none. */
  readonly loggedCompaction: LoggedCompaction | null;
  readonly hasLog: boolean;
  readonly boundary: BoundaryRule;
  readonly options: TreeOptions;
  readonly rules: DisabledRules;
}

/**
 * Result of comparing a real compaction with our picker. Seek and manual compactions are not chosen
 * by score, so they do not count as disagreement.
 */
export type PickVerdict = 'agree' | 'seek' | 'manual' | 'disagree';

export interface PickComparison {
  /** Our picker's choice; `null` if no level was over its target. */
  readonly decision: RealPick | null;
  readonly verdict: PickVerdict;
  /** Explanation for the reader; `null` if the verdict is `agree`. */
  readonly why: string | null;
  /** Tables flushed after the pick, and so excluded from the picker's version. */
  readonly lateFlushNumbers: readonly number[];
  /** Source from which the late flushes were determined. */
  readonly basis: 'log' | 'file numbers';
  readonly boundary: BoundaryRule;
}

/** Runs our picker on the version before a real compaction, and compares the inputs. */
export function comparePick(observed: ObservedCompaction): PickComparison {
  const { candidates, basis } = listLateFlushSets(observed);
  const others: PickComparison[] = [];
  for (const late of candidates) {
    const comparison = compareWithoutFlushes(observed, late, basis);
    if (comparison.verdict === 'agree') return comparison;
    others.push(comparison);
  }
  return others.find(({ verdict }) => verdict === 'seek') ?? others[0]!;
}

/**
 * Lists the sets of flushes that may have followed the pick, likeliest first. The LOG gives the
 * exact set, and a move has none. Otherwise file numbers decide, being assigned in order: a flush
 * numbered above the first output is late, and any suffix of the earlier ones may be.
 */
function listLateFlushSets(observed: ObservedCompaction): {
  candidates: readonly (readonly number[])[];
  basis: PickComparison['basis'];
} {
  const { recentFlushes, loggedCompaction, edit } = observed;
  if (observed.isTrivialMove) return { candidates: [[]], basis: 'log' };
  const numbers = recentFlushes.map(({ number }) => number);
  if (loggedCompaction !== null) {
    const during = new Set(loggedCompaction.flushes);
    return { candidates: [numbers.filter((number) => during.has(number))], basis: 'log' };
  }
  const outputs = edit.added.map(({ file }) => file.number);
  const sure = numbers.filter((number) => number > Math.min(...outputs)).length;
  const candidates: number[][] = [];
  for (let late = sure; late <= numbers.length; late++)
    candidates.push(numbers.slice(numbers.length - late));
  return { candidates, basis: 'file numbers' };
}

function compareWithoutFlushes(
  observed: ObservedCompaction,
  lateFlushNumbers: readonly number[],
  basis: PickComparison['basis'],
): PickComparison {
  const unseen = observed.recentFlushes.filter(({ number }) => lateFlushNumbers.includes(number));
  const version = applyChanges(observed.version, { deleted: unseen, added: [] });
  const pickWith = (rules: DisabledRules): RealPick | null =>
    pickCompaction(version, observed.pointers, observed.options, rules);
  const matches = (decision: RealPick | null): decision is RealPick =>
    decision !== null && describeDifference(observed, decision) === null;

  const without = { ...observed.rules, skipBoundaryFiles: true };
  const decision = pickWith(observed.boundary === 'absent' ? without : observed.rules);
  const base = { lateFlushNumbers, basis, why: null };
  if (matches(decision)) {
    // A pick that is the same with and without the boundary rule leaves it unknown.
    const matters =
      observed.boundary === 'unknown' &&
      decision.boundary.length > 0 &&
      !matches(pickWith(without));
    const boundary = matters ? ('present' as const) : observed.boundary;
    return { ...base, decision, verdict: 'agree', boundary };
  }
  if (observed.boundary === 'unknown') {
    const older = pickWith(without);
    if (matches(older)) return { ...base, decision: older, verdict: 'agree', boundary: 'absent' };
  }
  return {
    ...base,
    ...classifyMismatch(observed, version, decision),
    decision,
    boundary: observed.boundary,
  };
}

/** Classifies a compaction that our picker would not have chosen. */
function classifyMismatch(
  observed: ObservedCompaction,
  version: Version<RealFile>,
  decision: RealPick | null,
): Pick<PickComparison, 'verdict' | 'why'> {
  if (observed.loggedCompaction?.manual)
    return { verdict: 'manual', why: 'The LOG says that compactRange asked for it.' };
  if (decision !== null)
    return { verdict: 'disagree', why: describeDifference(observed, decision) };
  const reason = 'No level was over its target';
  const seed = findSeekStartFile(observed, version);
  if (seed !== null) {
    const why = `${reason}: reads that kept missing in file ${seed} set off a seek compaction.`;
    return { verdict: 'seek', why };
  }
  if (observed.hasLog) return { verdict: 'disagree', why: `${reason}.` };
  return { verdict: 'manual', why: `${reason}: somebody must have asked for it.` };
}

/** `null` if the picker named just what the store took, else what differs. */
function describeDifference(observed: ObservedCompaction, decision: RealPick): string | null {
  const { actualInputs, edit, loggedCompaction } = observed;
  if (decision.level !== actualInputs.level)
    return `The simulator would have begun at level ${decision.level}, not ${actualInputs.level}.`;
  for (const below of [0, 1] as const) {
    const ours = decision.inputs[below].map(({ number }) => number);
    if (!haveSameNumbers(ours, actualInputs.files[below]))
      return `The simulator would have taken other files of level ${actualInputs.level + below}.`;
  }
  if (decision.trivialMove !== observed.isTrivialMove && !loggedCompaction?.manual) {
    return observed.isTrivialMove
      ? 'The simulator would have rewritten the SSTable instead of moving it.'
      : 'The simulator would have moved the file, not rewritten it.';
  }
  const recorded = edit.pointers.find(({ level }) => level === actualInputs.level)?.key;
  const ours = decision.pointers[actualInputs.level];
  if (recorded === undefined || !ours || compareInternalKeys(recorded, ours) === 0) return null;
  return 'The files are the same, but the store left another compact pointer.';
}

/** The file from which a seek compaction would have come to these inputs, by the picker's own rules. */
function findSeekStartFile(
  observed: ObservedCompaction,
  version: Version<RealFile>,
): number | null {
  const { actualInputs, options, rules } = observed;
  const explains = (seed: RealFile, skipBoundaryFiles: boolean) => {
    const own = { ...rules, skipBoundaryFiles };
    const upper = getInitialInputs(version, actualInputs.level, seed, own);
    const { inputs } = completeInputs(version, actualInputs.level, upper, options, own);
    return inputs.every((files, below) =>
      haveSameNumbers(
        files.map((file) => file.number),
        actualInputs.files[below as 0 | 1],
      ),
    );
  };
  const seeds = (version.levels[actualInputs.level] ?? []).filter((f) =>
    actualInputs.files[0].includes(f.number),
  );
  const found = seeds.find((seed) => explains(seed, false) || explains(seed, true));
  return found?.number ?? null;
}

function haveSameNumbers(a: readonly number[], b: readonly number[]): boolean {
  if (a.length !== b.length) return false;
  const known = new Set(a);
  return b.every((number) => known.has(number));
}
