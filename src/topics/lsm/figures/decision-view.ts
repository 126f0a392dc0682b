import { getCompactionJob } from '../engine/sim/background.ts';
import type { SimState, Table } from '../engine/sim/types.ts';
import { type CompactionPick, computeScores } from '../engine/tree/picker.ts';
import { getLevelBytes, maxBytesForLevel, sumFileBytes } from '../engine/tree/version.ts';
import { formatBytes, formatFileUsage, formatUsage } from '../paste/units.ts';
import type { SimFrame } from './sim-view.ts';

/** Role of a file in a compaction pick; `seed` is the start file. Also a CSS class. */
export type FileRole =
  | 'seed'
  | 'overlapping'
  | 'expanded'
  | 'boundary'
  | 'lower'
  | 'grandparent'
  | 'none';

/** File with its key range as fractions of the key space. */
export interface PickFile {
  readonly number: number;
  readonly from: number;
  readonly to: number;
  readonly role: FileRole;
}

export interface ScoreBar {
  readonly level: number;
  readonly score: number;
  /** Size of the level against its target: "3 of 4 files", "96 of 160 KB". */
  readonly note: string;
  readonly isPicked: boolean;
}

export interface DecisionView {
  readonly scores: readonly ScoreBar[];
  /** The level with the highest score, the next one, and the grandparent level if it has files. */
  readonly lanes: readonly {
    readonly level: number;
    readonly label: string;
    readonly files: readonly PickFile[];
  }[];
  /** Compact pointer before the pick, as a fraction of the key space; `null` if there is none. */
  readonly pointer: number | null;
  /** Key range of all inputs, as fractions; `null` without a pick. */
  readonly range: { readonly from: number; readonly to: number } | null;
  /** Picker rules in order of application, each with its result. */
  readonly rules: readonly { readonly name: string; readonly text: string }[];
}

/** The decision that a frame is about, or the scores alone where none is due. */
export function buildDecisionView(
  { state, events, index }: SimFrame,
  frames: readonly SimFrame[],
): DecisionView {
  const picked = events.find((e) => e.kind === 'picked');
  const decision =
    picked?.kind === 'picked' ? picked.decision : (getCompactionJob(state)?.decision ?? null);
  const keys = state.config.keys;
  // A merge shows the decision it carries out; the version is still the one picked from.
  const scores = buildScoreBars(state, decision);
  if (!decision) {
    const { level } = findHighestScore(scores);
    const pointer = state.pointers[level];
    return {
      scores,
      lanes: buildLanes(state, level, () => 'none'),
      pointer: pointer ? pointer.user / keys : null,
      range: null,
      rules: describeIdleRules(scores, state),
    };
  }
  const before = findPointerBeforePick(decision, frames, index);
  return {
    scores,
    lanes: buildLanes(state, decision.level, (table) => getRole(table, decision)),
    pointer: before === null ? null : before / keys,
    range: getInputRange(decision, keys),
    rules: describeRules(state, decision, before),
  };
}

function buildScoreBars(
  state: SimState,
  decision: CompactionPick<Table> | null,
): readonly ScoreBar[] {
  const { options } = state.config;
  const scores = decision?.scores ?? computeScores(state.version, options);
  const deepest = Math.max(
    1,
    state.version.levels.findLastIndex((f) => f.length > 0),
  );
  return scores.slice(0, Math.min(deepest + 1, scores.length)).map((score, level) => ({
    level,
    score,
    note:
      level === 0
        ? formatFileUsage(state.version.levels[0]!.length, options.level0Trigger)
        : formatUsage(getLevelBytes(state.version, level), maxBytesForLevel(level, options)),
    isPicked: decision?.level === level,
  }));
}

/** The pointer as it stood before the pick: the frame that picked replaced it. */
function findPointerBeforePick(
  decision: CompactionPick<Table>,
  frames: readonly SimFrame[],
  index: number,
): number | null {
  for (let i = index; i >= 0; i--) {
    const picked = frames[i]!.events.some((e) => e.kind === 'picked' && e.decision === decision);
    if (picked) return frames[i - 1]?.state.pointers[decision.level]?.user ?? null;
  }
  return null;
}

function getRole(table: Table, decision: CompactionPick<Table>): FileRole {
  const within = (files: readonly Table[]) => files.some((f) => f.number === table.number);
  if (table.number === decision.seed.number) return 'seed';
  if (within(decision.expanded)) return 'expanded';
  if (within(decision.boundary)) return 'boundary';
  if (within(decision.inputs[0])) return 'overlapping';
  if (within(decision.inputs[1])) return 'lower';
  if (within(decision.grandparents)) return 'grandparent';
  return 'none';
}

function buildLanes(
  state: SimState,
  level: number,
  role: (table: Table) => FileRole,
): DecisionView['lanes'] {
  const { keys } = state.config;
  const lane = (at: number, label: string) => ({
    level: at,
    label,
    files: (state.version.levels[at] ?? []).map((table) => ({
      number: table.number,
      from: table.smallest.user / keys,
      to: (table.largest.user + 1) / keys,
      role: role(table),
    })),
  });
  const lanes = [lane(level, 'highest score'), lane(level + 1, 'next level')];
  const below = lane(level + 2, 'level below that');
  return below.files.length > 0 ? [...lanes, below] : lanes;
}

function getInputRange({ inputs }: CompactionPick<Table>, keys: number): DecisionView['range'] {
  const files = inputs.flat();
  return {
    from: Math.min(...files.map((f) => f.smallest.user)) / keys,
    to: (Math.max(...files.map((f) => f.largest.user)) + 1) / keys,
  };
}

const formatFileNumbers = (files: readonly Table[]) => files.map((f) => `#${f.number}`).join(', ');

const findHighestScore = (scores: readonly ScoreBar[]) =>
  scores.reduce((a, b) => (b.score > a.score ? b : a));

/** Describes the rules in general terms, for frames without a pick. */
function describeIdleRules(scores: readonly ScoreBar[], state: SimState): DecisionView['rules'] {
  const best = findHighestScore(scores);
  const { maxFileBytes } = state.config.options;
  return [
    {
      name: 'Score',
      text:
        best.score >= 1
          ? `L${best.level} has the highest score, ${best.score.toFixed(2)}, so it is compacted next.`
          : `The highest score is ${best.score.toFixed(2)}. Compaction starts at 1.`,
    },
    {
      name: 'Start',
      text: 'The first SSTable that ends after the pointer, where the last compaction ended; in L0, also all that overlap it.',
    },
    { name: 'Overlap', text: 'Every overlapping SSTable of the next level.' },
    { name: 'Expansion', text: 'More SSTables of this level, if they add none from the next.' },
    {
      name: 'Output',
      text: `SSTables of ${formatBytes(maxFileBytes)} at most.`,
    },
  ];
}

function describeRules(
  state: SimState,
  decision: CompactionPick<Table>,
  pointer: number | null,
): DecisionView['rules'] {
  const { level, scores, seed, wrapped, overlapping, inputs, boundary } = decision;
  const rules = [
    {
      name: 'Score',
      text: `L${level} has the highest score, ${scores[level]!.toFixed(2)}, and it is at least 1.`,
    },
    { name: 'Start', text: describeFileRule(level, seed, wrapped, pointer, overlapping) },
    {
      name: 'Overlap',
      text:
        inputs[1].length === 0
          ? `No SSTable of L${level + 1} overlaps.`
          : `Every overlapping SSTable of L${level + 1}: ${formatFileNumbers(inputs[1])}.`,
    },
    { name: 'Expansion', text: describeExpansionRule(decision) },
  ];
  if (boundary.length > 0) {
    rules.push({
      name: 'Boundary',
      text: `${formatFileNumbers(boundary)} shares a key with an input, so it is included.`,
    });
  }
  return [...rules, { name: 'Output', text: describeOutputRule(state, decision) }];
}

function describeFileRule(
  level: number,
  seed: Table,
  wrapped: boolean,
  pointer: number | null,
  overlapping: readonly Table[],
): string {
  if (level === 0) {
    const others = overlapping.length - 1;
    return others === 0
      ? `#${seed.number}, which overlaps no other SSTable of L0.`
      : `#${seed.number}, then every SSTable that overlaps those chosen so far: ${others} more.`;
  }
  if (pointer === null) return `#${seed.number}, the first: this level has no pointer yet.`;
  return wrapped
    ? `No SSTable ends after the pointer at key ${pointer}, so it wraps to the first, #${seed.number}.`
    : `#${seed.number} is the first that ends after the pointer at key ${pointer}.`;
}

function describeExpansionRule({ expansion, expanded, level }: CompactionPick<Table>): string {
  switch (expansion) {
    case 'taken':
      return `${formatFileNumbers(expanded)} of L${level} can join without adding an SSTable of L${level + 1}.`;
    case 'too large':
      return `More of L${level} would fit, but all inputs together would exceed the size of 25 SSTables.`;
    case 'needs more below':
      return `More of L${level} would pull in another SSTable of L${level + 1}, so none is added.`;
    case 'nothing to add':
      return `No further SSTable of L${level} lies in the range.`;
  }
}

function describeOutputRule(state: SimState, decision: CompactionPick<Table>): string {
  const { options } = state.config;
  const weight = formatBytes(sumFileBytes(decision.grandparents));
  if (decision.trivialMove) {
    return `None: the SSTable overlaps nothing in the next level and ${weight} below that, so this is a trivial move.`;
  }
  const limit = formatBytes(options.grandparentFactor * options.maxFileBytes);
  return `SSTables of ${formatBytes(options.maxFileBytes)}, or smaller if one would overlap ${limit} of L${decision.level + 2}.`;
}
