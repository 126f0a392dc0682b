import type { AnyScenario } from '#core/engine.ts';
import { getPendingAction } from '../engine/sim/manual.ts';
import { compareNames } from '../engine/sim/names.ts';
import { type Command, MAX_VALUE, type SimConfig, type SimState } from '../engine/sim/types.ts';
import { defineSimScenario, hasEvent, type Label } from './define.ts';
import { createConfig, createOptions } from './letters.ts';

/** Examples from books and courses, with data of our own. Only the simulator loads them. */

/** The writes of one SSTable by key, in their order. `null` is a delete. */
type Segment = Readonly<Record<string, number | null>>;

interface Case {
  /** Oldest first. */
  readonly segments: readonly Segment[];
  readonly memtableEntries: number;
  readonly level0Trigger: number;
  /** Whether a scan of all keys follows, while the last segment is still in the memtable. */
  readonly endsWithScan?: true;
}

function createCaseConfig({ segments, memtableEntries, level0Trigger }: Case): SimConfig {
  const keyNames = [...new Set(segments.flatMap(Object.keys))].sort(compareNames);
  const values = segments.flatMap((segment) => Object.values(segment));
  const valueNames = [
    ...new Set(values.filter((value) => value !== null && value > MAX_VALUE)),
  ].map(String);
  return {
    ...createConfig('', ''),
    workload: { kind: 'writes', distribution: 'uniform', operations: 0, valueBytes: 0, deletes: 0 },
    options: createOptions(memtableEntries, 4, level0Trigger),
    readsUseFilters: true,
    keys: keyNames.length,
    keyNames,
    ...(valueNames.length > 0 && { valueNames }),
  };
}

/** Returns the case's next command. It finds its place by the counters, so it suits any settings. */
function getNextCommand({ segments, endsWithScan }: Case, state: SimState): Command | null {
  const { config, seq, memtable, counters } = state;
  let written = seq;
  for (const segment of segments) {
    if (written === 0 && memtable.entries.length > 0) return { kind: 'flush' };
    const writes = Object.entries(segment);
    if (written < writes.length) {
      const [name, value] = writes[written]!;
      const key = config.keyNames!.indexOf(name);
      if (value === null) return { kind: 'delete', key };
      const index = config.valueNames?.indexOf(String(value)) ?? -1;
      return { kind: 'put', key, value: index < 0 ? value : MAX_VALUE + 1 + index };
    }
    written -= writes.length;
  }
  if (endsWithScan) return counters.scans === 0 ? { kind: 'scan', from: null, to: null } : null;
  return memtable.entries.length > 0 ? { kind: 'flush' } : null;
}

type Texts = Pick<
  AnyScenario,
  'id' | 'title' | 'summary' | 'citation' | 'phases' | 'opening' | 'poster'
> & {
  readonly labels: Readonly<Record<string, Label>>;
};

function defineCase(example: Case, texts: Texts): AnyScenario {
  return {
    ...defineSimScenario({
      ...texts,
      config: createCaseConfig(example),
      course: () => null,
      maxFrames: 200,
      figures: [],
      hasSettings: true,
    }),
    // The script consists of commands, so only a deviation tells the reader's from its own.
    course(state: SimState, { hasDeviated }) {
      const command = hasDeviated ? null : getNextCommand(example, state);
      return getPendingAction(state) ?? (command && { type: 'manual', command });
    },
  };
}

const scansKey =
  (type: 'put' | 'delete', versions: number): Label =>
  ({ state }) => {
    const read = state.manual?.scan?.versions;
    return read?.[0]?.type === type && read.length === versions;
  };

export const knownCases: readonly AnyScenario[] = [
  defineCase(
    {
      segments: [
        { seabed: 4120, seagull: 2875, seal: 9034, season: 1566, seaweed: 7301 },
        { seafood: 6248, seagull: 3190, seal: 9412, seashell: 5027, seaweed: 7755 },
        { seagull: 3642, seahorse: 1983, seashell: 5380, seaweed: 8119 },
      ],
      memtableEntries: 8,
      level0Trigger: 3,
    },
    {
      id: 'three-segments',
      title: 'Merging three segments',
      citation: 'after Kleppmann, DDIA, 1st edition, Figure 3-4',
      summary: 'Three SSTables are merged into one, which keeps the newest value of each key.',
      phases: { 'three segments': 0, merge: 'picked' },
      labels: {
        picked: hasEvent('picked'),
        merging: ({ state }) => state.job?.kind === 'compaction' && state.job.keptEntries === 7,
        installed: hasEvent('installed'),
      },
      opening: {
        from: 'picked',
        prompt: 'Three SSTables hold values of the same keys. Which values does their merge keep?',
        buttonLabel: 'Merge them',
      },
      poster: 'merging',
    },
  ),
  defineCase(
    {
      segments: [
        { fig: 2, plum: 6 },
        { apple: 7, kiwi: 3, lime: 5 },
        { kiwi: null, lime: 8, pear: 1 },
      ],
      memtableEntries: 4,
      level0Trigger: 3,
      endsWithScan: true,
    },
    {
      id: 'merge-iterator',
      title: 'A scan with a merge iterator',
      citation: 'after Mini-LSM, week 1',
      summary: 'A range scan merges three sorted runs. It skips old versions and deleted keys.',
      phases: { writes: 0, scan: 'opened' },
      labels: {
        opened: hasEvent('scanned'),
        tombstone: scansKey('delete', 2),
        newest: scansKey('put', 2),
        end: ({ state }) => state.counters.scans === 1,
      },
      opening: {
        from: 'opened',
        prompt:
          'The memtable and two SSTables each have a cursor. What does a scan of all keys return?',
        buttonLabel: 'Run the scan',
      },
      poster: 'newest',
    },
  ),
];
