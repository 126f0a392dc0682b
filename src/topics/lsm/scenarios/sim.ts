import {
  type AnyScenario,
  defineScenario,
  type Frame,
  type LabelPredicate,
  type Question,
} from '#core/engine.ts';
import { simEngine } from '../engine/sim/engine.ts';
import {
  LOOKUPS,
  ONE_COMPACTION,
  SEQUENTIAL_LOAD,
  STALLS,
  TOMBSTONES_AND_SNAPSHOT,
  UNIFORM_OVERWRITES,
  WRITE_PATH,
  WRITE_PATH_CRASH,
  YCSB_A,
} from '../engine/sim/presets.ts';
import type { SimAction, SimEvent, SimState, Table } from '../engine/sim/types.ts';
import type { CompactionPick } from '../engine/tree/picker.ts';
import { findOverlappingFiles, sumFileBytes } from '../engine/tree/version.ts';
import { resurrectionScenario } from './counterexample.ts';
import { workloadScenarios } from './workload.ts';

type SimFrame = Frame<SimState, SimAction, SimEvent>;
type Label = LabelPredicate<SimState, SimAction, SimEvent>;

const hasEvent =
  (kind: SimEvent['kind']): Label =>
  (frame: SimFrame) =>
    frame.events.some((e) => e.kind === kind);

type SimQuestion = Question<SimState, SimAction, SimEvent>;

/** A get of this key that looks into this many places, memtable included. */
const readsKey =
  (key: number, places: number): Label =>
  ({ events }) =>
    events.some((e) => e.kind === 'read' && e.trace.key === key && e.trace.steps.length === places);

/** The key whose whole life the uniform run shows, and the version of it that the run writes. */
const TRACKED_ENTRY = { key: 217, seq: 2588 };

const isTracked = (entry: { readonly seq: number }) => entry.seq === TRACKED_ENTRY.seq;

/** A merge writes the followed version to a level, having read it above or in that level. */
const rewrittenInto =
  (level: number, from: 'above' | 'there'): Label =>
  ({ events }) =>
    events.some(
      (e) =>
        e.kind === 'installed' &&
        e.decision.level + 1 === level &&
        e.decision.inputs[from === 'above' ? 0 : 1].some((t) => t.entries.some(isTracked)) &&
        e.outputs.some((t) => t.entries.some(isTracked)),
    );

/** Bytes of the level below that a file of level 1 overlaps. */
function overlapBelow({ version }: SimState, file: Table): number {
  const below = findOverlappingFiles(version, 2, file.smallest.user, file.largest.user);
  return sumFileBytes(below);
}

/**
 * Lists the level-1 files that the picking heuristics of various stores would choose, in key order.
 */
function listCandidateFiles(state: SimState): readonly { number: number; label: string }[] {
  const files = state.version.levels[1]!;
  const pointer = state.pointers[1]?.user ?? -1;
  const cheapest = files.reduce((a, b) =>
    overlapBelow(state, b) < overlapBelow(state, a) ? b : a,
  );
  const oldest = files.reduce((a, b) => (b.number < a.number ? b : a));
  const next = files.find((f) => f.largest.user > pointer) ?? files[0]!;
  const candidates = [
    { file: next, why: 'The one where its last merge ended' },
    { file: files[0]!, why: 'The leftmost' },
    { file: cheapest, why: 'The one with the least under it' },
    { file: oldest, why: 'The oldest' },
    { file: files.at(-1)!, why: 'The rightmost' },
  ];
  return candidates
    .filter(({ file }, i) => candidates.findIndex((w) => w.file === file) === i)
    .sort((a, b) => files.indexOf(a.file) - files.indexOf(b.file))
    .map(({ file, why }) => ({ number: file.number, label: why }));
}

const nextFileQuestion: SimQuestion = {
  text: 'Later, level 1 is too full again. Which of its files goes down this time?',
  at: 'level-1-refilled',
  reveal: 'level-1-turn',
  choices: ({ state }) => listCandidateFiles(state).map((candidate) => candidate.label),
  answer: ({ state, events }) => {
    const picked = events.find((e) => e.kind === 'picked');
    if (picked?.kind !== 'picked') return '';
    const before = { ...state, pointers: pointersBefore(state, picked.decision) };
    const candidates = listCandidateFiles(before);
    return (
      candidates.find((candidate) => candidate.number === picked.decision.seed.number)?.label ?? ''
    );
  },
};

/** Counts the level-1 files that the next pick skips. */
function countFilesBeforePointer({ version, pointers }: SimState): number {
  const pointer = pointers[1]?.user ?? -1;
  return version.levels[1]!.findIndex((f) => f.largest.user > pointer);
}

function isMidLevelPick({ version }: SimState, { level, seed }: CompactionPick<Table>): boolean {
  return level === 1 && version.levels[1]!.findIndex((f) => f.number === seed.number) > 0;
}

/** A pick moves its level's pointer; the question was asked before it did. */
function pointersBefore(state: SimState, decision: CompactionPick<Table>): SimState['pointers'] {
  const { level, seed } = decision;
  const files = state.version.levels[level]!;
  const earlier = files[files.findIndex((f) => f.number === seed.number) - 1];
  return state.pointers.map((p, i) => (i === level ? (earlier?.largest ?? null) : p));
}

const meetsTombstone: Label = ({ events }) =>
  events.some((e) => e.kind === 'merged' && e.last.entry.type === 'delete');

/** The merge drops a tombstone because no deeper level needs it. */
const dropsTombstone: Label = ({ events }) =>
  events.some(
    (e) => e.kind === 'merged' && !e.last.fate.kept && e.last.fate.why === 'tombstone-at-base',
  );

/** Scenarios of the frame-by-frame store. Its figures import these alone, to keep other engines out. */
export const simScenarios: readonly AnyScenario[] = [
  defineScenario(simEngine, {
    ...UNIFORM_OVERWRITES,
    id: 'uniform',
    title: 'Uniform overwrites',
    summary:
      'Random overwrites over the whole key space: every level 0 compaction meets all of level 1.',
    config: { ...UNIFORM_OVERWRITES.config, trackedKey: TRACKED_ENTRY.key },
    questions: { 'next-file': nextFileQuestion },
    phases: { 'L0→L1': 0, 'L1→L2': 'level-1-pick', 'L1→L2 again': 'level-1-turn' },
    labels: {
      'key-put': ({ state }) => state.memtable.entries.some(isTracked),
      'key-flushed': ({ events }) =>
        events.some((e) => e.kind === 'flushed' && e.table.entries.some(isTracked)),
      'fourth-file': ({ state, events }) =>
        state.version.levels[0]!.length === 4 && events.some((e) => e.kind === 'flushed'),
      'first-pick': hasEvent('picked'),
      'half-merged': ({ state }) =>
        state.job?.kind === 'compaction' &&
        state.job.decision.level === 0 &&
        state.job.readEntries >= state.job.totalEntries * 0.4,
      'level-0-installed': hasEvent('installed'),
      'key-in-level-1': rewrittenInto(1, 'above'),
      'level-1-pick': ({ events }) =>
        events.some((e) => e.kind === 'picked' && e.decision.level === 1),
      expansion: ({ events }) =>
        events.some((e) => e.kind === 'picked' && e.decision.expanded.length > 0),
      'level-1-refilled': ({ state, events }) =>
        events.some((e) => e.kind === 'installed' && e.decision.level === 0) &&
        countFilesBeforePointer(state) > 0,
      'level-1-turn': ({ state, events }) =>
        events.some((e) => e.kind === 'picked' && isMidLevelPick(state, e.decision)),
      'key-in-level-2': rewrittenInto(2, 'above'),
      'key-rewritten': rewrittenInto(2, 'there'),
    },
    opening: {
      prompt:
        'Four files are in level 0, and each covers nearly all keys. What has to be rewritten to move them into level 1?',
      buttonLabel: 'Merge them',
    },
    figures: ['KeyMap', 'Decision', 'Merge'],
    poster: 'half-merged',
  }),
  defineScenario(simEngine, {
    ...WRITE_PATH,
    id: 'write-path',
    title: 'The write path, one write at a time',
    summary: 'Log, memtable, answer; then a full memtable becomes a table.',
    labels: {
      'first-logged': hasEvent('logged'),
      'first-ack': hasEvent('acknowledged'),
      rotated: hasEvent('rotated'),
      flushed: hasEvent('flushed'),
    },
    figures: ['WritePath', 'KeyMap'],
    poster: 'rotated',
  }),
  defineScenario(simEngine, {
    ...WRITE_PATH_CRASH,
    id: 'crash',
    title: 'The write-ahead log: a crash before the answer',
    summary: 'The store dies with a write logged and not yet acknowledged, and recovers.',
    phases: { writes: 0, flush: 'rotated', crash: 'crashed' },
    labels: {
      'first-logged': hasEvent('logged'),
      'first-ack': hasEvent('acknowledged'),
      rotated: hasEvent('rotated'),
      flushed: hasEvent('flushed'),
      unanswered: ({ state }) => state.pending?.entry.seq === 10,
      crashed: hasEvent('crashed'),
      recovered: hasEvent('recovered'),
    },
    opening: {
      prompt:
        'A write is in the log, and the store’s process dies before it has answered. Is the write lost?',
      buttonLabel: 'Kill the process',
    },
    figures: ['WritePath', 'KeyMap'],
    poster: 'crashed',
  }),
  defineScenario(simEngine, {
    ...LOOKUPS,
    id: 'lookups',
    title: 'Reads through level 0',
    summary: 'A get looks into every level 0 file that covers its key, then into one file a level.',
    phases: { writes: 0, 'level 0 fills': 'one-file', compacted: 'level-0-merged' },
    labels: {
      'one-file': readsKey(50, 4),
      'two-files': readsKey(50, 5),
      'three-files': readsKey(50, 6),
      'level-0-merged': ({ events }) =>
        events.some((e) => e.kind === 'installed' && e.decision.inputs[1].length > 1),
    },
    opening: {
      prompt:
        'Three files in level 0 may each have key 50. How many places have to be asked for it?',
      buttonLabel: 'Look it up',
    },
    figures: ['KeyMap'],
    poster: 'three-files',
  }),
  defineScenario(simEngine, {
    ...ONE_COMPACTION,
    id: 'one-compaction',
    title: 'One compaction, entry by entry',
    summary: 'Every entry of one merge: which version is kept, which is dropped, and why.',
    phases: { writes: 0, compaction: 'picked', installed: 'installed' },
    labels: {
      picked: hasEvent('picked'),
      'first-dropped': (frame) =>
        frame.events.some((e) => e.kind === 'merged' && !e.last.fate.kept),
      'tombstone-kept': ({ events }) =>
        events.some(
          (e) => e.kind === 'merged' && e.last.fate.kept && e.last.entry.type === 'delete',
        ),
      'tombstone-at-base': dropsTombstone,
      middle: (frame) =>
        frame.state.job?.kind === 'compaction' &&
        frame.state.job.readEntries * 2 >= frame.state.job.totalEntries,
      installed: hasEvent('installed'),
    },
    opening: {
      prompt: 'Five files hold several versions of the same keys. Which of them does a merge keep?',
      buttonLabel: 'Merge them',
    },
    figures: ['Merge', 'Decision', 'KeyMap'],
    poster: 'middle',
  }),
  defineScenario(simEngine, {
    ...TOMBSTONES_AND_SNAPSHOT,
    id: 'tombstones',
    title: 'Deletes under a snapshot',
    summary: 'A snapshot holds old versions back; once it is released, the next merge drops them.',
    phases: { snapshot: 'snapshot', compaction: 'picked', released: 'released' },
    labels: {
      snapshot: hasEvent('snapshot-taken'),
      picked: hasEvent('picked'),
      'tombstone-met': meetsTombstone,
      'deleted-value-kept': ({ events }) =>
        events.some(
          (e) => e.kind === 'merged' && e.last.entry.key === 1 && e.last.entry.type === 'put',
        ),
      installed: hasEvent('installed'),
      released: hasEvent('snapshot-released'),
      'tombstone-dropped': dropsTombstone,
    },
    opening: {
      prompt:
        'A reader took a snapshot, and then key 1 was deleted. May the merge drop key 1’s old value?',
      buttonLabel: 'Merge them',
    },
    figures: ['Merge', 'KeyMap', 'Decision'],
    poster: 'tombstone-dropped',
  }),
  defineScenario(simEngine, {
    ...SEQUENTIAL_LOAD,
    id: 'sequential',
    title: 'Writes in key order',
    summary: 'Every table goes straight to level 2, and nothing is ever compacted.',
    labels: {
      'first-flush': hasEvent('flushed'),
      late: (frame) => frame.state.version.levels[2]!.length >= 12,
    },
    opening: {
      prompt: 'Every key is larger than the one before. How much is there to merge?',
      buttonLabel: 'Write on',
    },
    figures: ['KeyMap', 'Decision'],
    poster: 'late',
  }),
  defineScenario(simEngine, {
    ...STALLS,
    id: 'stalls',
    title: 'Write stalls: a client in a hurry',
    summary:
      'Writes come faster than they can be merged: level 0 grows to 8 files, and writes are slowed.',
    labels: { slowed: hasEvent('slowed'), stopped: hasEvent('waited') },
    opening: {
      prompt: 'Writes come faster than they can be merged. What gives way?',
      buttonLabel: 'Write on',
    },
    figures: ['KeyMap', 'Decision'],
    poster: 'slowed',
  }),
  defineScenario(simEngine, {
    ...YCSB_A,
    id: 'ycsb-a',
    title: 'YCSB A: half reads, a few hot keys',
    summary: 'Half reads, half updates over a store just loaded, and a few keys get most of both.',
    labels: { 'first-read': hasEvent('read'), 'first-flush': hasEvent('flushed') },
    figures: ['KeyMap', 'Decision'],
    poster: 'first-flush',
  }),
  ...workloadScenarios,
  resurrectionScenario,
];
