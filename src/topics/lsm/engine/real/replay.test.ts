import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { IllegalAction } from '#core/engine.ts';
import { LEVELDB_OPTIONS } from '../tree/options.ts';
import type { InternalKey } from '../tree/types.ts';
import { formatNumberRanges } from './captions.ts';
import { buildCompactionHistory } from './compaction-history.ts';
import { inferMaxFileBytes } from './infer.ts';
import { type ReplayConfig, type ReplayState, replayStates } from './replay.ts';
import { replayActions } from './replay-marks.ts';
import { createInitialEdit, encodeManifest, generateEdits } from './testing/manifest-writer.ts';
import { parseLog, readManifest } from './testing/parse.ts';
import { replayCourse, replayEngine, replayLabels } from './testing/replay-engine.ts';
import type { RealFile, VersionEdit } from './version-edit.ts';

const OPTIONS = { ...LEVELDB_OPTIONS, maxFileBytes: 1 << 20 };

function key(user: string, seq = 1): InternalKey<string> {
  return { user, seq, type: 'put' };
}

function table(number: number, from: string, to: string, mib = 1): RealFile {
  return { number, bytes: mib * (1 << 20), smallest: key(from, number), largest: key(to, number) };
}

function edit(change: Partial<VersionEdit>): VersionEdit {
  return { pointers: [], deleted: [], added: [], ...change };
}

function flush(number: number, level = 0, from = 'a', to = 'z'): VersionEdit {
  return edit({ added: [{ level, file: table(number, from, to) }] });
}

/** A merge of level-0 files into one new table that spans them. */
function merge(inputs: readonly number[], output: number): VersionEdit {
  return edit({
    pointers: [{ level: 0, key: key('z', Math.max(...inputs)) }],
    deleted: inputs.map((number) => ({ level: 0, number })),
    added: [{ level: 1, file: table(output, 'a', 'z') }],
  });
}

function config(edits: readonly VersionEdit[], log = ''): ReplayConfig {
  const history = buildCompactionHistory(parseLog(log));
  return {
    edits: [createInitialEdit(), edit({ logNumber: 0 }), ...edits],
    history,
    options: OPTIONS,
    rules: {},
  };
}

function replayToEnd(edits: readonly VersionEdit[], log = ''): ReplayState {
  return [...replayStates(config(edits, log))].at(-1)!;
}

/** Tables over a file at level 1, so that flushes stay at level 0. */
const LEVEL_0_FLUSHES = [flush(3, 2), flush(4), flush(5), flush(6), flush(7)];
/** The pointer is the last in order: of equal user keys, that of the oldest table. */
const OLDEST_POINTER = { level: 0, key: key('z', 4) };

describe('a compaction', () => {
  const taken = { ...merge([4, 5, 6, 7], 10), pointers: [OLDEST_POINTER] };

  test('that the picker would have made agrees', () => {
    const state = replayToEnd([...LEVEL_0_FLUSHES, taken]);
    expect(state).toMatchObject({ judgement: { verdict: 'agree' }, kind: 'compaction' });
    expect(state.taken).toEqual({ level: 0, into: 1, files: [[4, 5, 6, 7], []] });
    expect(state.totals).toMatchObject({
      compactions: 1,
      agree: 1,
      readBytes: 4 << 20,
      writtenBytes: 1 << 20,
    });
    expect(state.pointers[0]).toEqual(OLDEST_POINTER.key);
  });

  test('of other files disagrees, unless a flush may explain it', () => {
    const state = replayToEnd([
      ...LEVEL_0_FLUSHES,
      flush(8),
      { ...merge([4, 5, 6, 7], 9), pointers: [OLDEST_POINTER] },
    ]);
    // Table 8 is older than the merge's output, yet may have been flushed after the pick.
    expect(state).toMatchObject({ judgement: { verdict: 'agree' } });
    expect(state.judgement).toMatchObject({ lateFlushNumbers: [8], basis: 'file numbers' });
    const log =
      'Level-0 table #8: 9 bytes OK\nCompacting 4@0 + 0@1 files\nGenerated table #9@0: 1 keys, 1 bytes\nCompacted 4@0 + 0@1 files => 1 bytes\n';
    const withLog = replayToEnd(
      [...LEVEL_0_FLUSHES, flush(8), { ...merge([4, 5, 6, 7], 9), pointers: [OLDEST_POINTER] }],
      log,
    );
    expect(withLog).toMatchObject({
      judgement: { verdict: 'disagree', lateFlushNumbers: [], basis: 'log' },
    });
    expect(withLog.judgement?.why).toBe('The simulator would have taken other files of level 0.');
    expect(withLog.decision?.inputs[0].map(({ number }) => number)).toEqual([8, 7, 6, 5, 4]);
  });

  test('leaves out flushes that the LOG puts inside it', () => {
    const log =
      'Compacting 4@0 + 0@1 files\nLevel-0 table #8: 9 bytes OK\nGenerated table #10@0: 1 keys, 1 bytes\nCompacted 4@0 + 0@1 files => 1 bytes\n';
    const state = replayToEnd([...LEVEL_0_FLUSHES, flush(8), taken], log);
    expect(state).toMatchObject({
      judgement: { verdict: 'agree', lateFlushNumbers: [8], basis: 'log' },
    });
  });

  test('with another compact pointer disagrees', () => {
    const state = replayToEnd([
      ...LEVEL_0_FLUSHES,
      { ...taken, pointers: [{ level: 0, key: key('z', 7) }] },
    ]);
    expect(state.judgement?.why).toMatch(/another compact pointer/);
  });

  const LOGGED =
    'Compacting 3@0 + 0@1 files\nGenerated table #10@0: 1 keys, 1 bytes\nCompacted 3@0 + 0@1 files => 1 bytes\n';
  test.each([
    ['seek', [4, 5, 6], ''],
    ['seek', [4, 5, 6], LOGGED],
    // One file of level 0 cannot leave before an older one that it overlaps.
    ['manual', [4, 6], ''],
    ['disagree', [4, 6], LOGGED],
    [
      'manual',
      [4, 5, 6],
      `Manual compaction at level-0 from 'a' .. 'b'; will stop at 'z'\n${LOGGED}`,
    ],
  ])('that no score asked for is a %s one, of %j (LOG %j)', (verdict, inputs, log) => {
    const { judgement, totals } = replayToEnd(
      [...LEVEL_0_FLUSHES.slice(0, 4), merge(inputs, 10)],
      log,
    );
    expect(judgement).toMatchObject({ verdict, decision: null });
    expect(totals).toMatchObject({ agree: 0, [verdict]: 1 });
  });
});

describe('the boundary rule', () => {
  // Two tables of level 1 share user key m, as a snapshot makes them do.
  const left = { ...table(4, 'a', 'm', 11), largest: key('m', 9) };
  const right = { ...table(5, 'm', 'z'), smallest: key('m', 8) };
  const both = edit({ added: [left, right].map((file) => ({ level: 1, file })) });
  const deleted = (...numbers: number[]) => numbers.map((number) => ({ level: 1, number }));
  const merged = edit({
    pointers: [{ level: 1, key: right.largest }],
    deleted: deleted(4, 5),
    added: [{ level: 2, file: table(9, 'a', 'z') }],
  });
  const moved = edit({
    pointers: [{ level: 1, key: left.largest }],
    deleted: deleted(4),
    added: [{ level: 2, file: left }],
  });

  test.each([
    ['present', merged],
    ['absent', moved],
  ])('is found to be %s', (boundary, taken) => {
    expect(replayToEnd([both, taken])).toMatchObject({ judgement: { verdict: 'agree' }, boundary });
  });

  test('stays unknown where both rules come to the same files', () => {
    // The left file's range reaches over the right one, so expansion takes it along anyway.
    const small = edit({
      added: [left, right].map((file) => ({ level: 1, file: { ...file, bytes: 6 << 20 } })),
    });
    const below = edit({ added: [{ level: 2, file: table(7, 'a', 'z') }] });
    const taken = edit({
      pointers: [{ level: 1, key: right.largest }],
      deleted: [...deleted(4, 5), { level: 2, number: 7 }],
      added: [{ level: 2, file: table(9, 'a', 'z') }],
    });
    expect(replayToEnd([below, small, taken])).toMatchObject({
      judgement: { verdict: 'agree' },
      boundary: 'unknown',
    });
  });

  test('stays fixed once detected', () => {
    const again = edit({ added: [left, right].map((file) => ({ level: 1, file })) });
    const cleared = edit({
      deleted: [
        { level: 2, number: 9 },
        { level: 6, number: 1 },
      ],
    });
    const state = replayToEnd([both, merged, cleared, again, { ...moved, pointers: [] }]);
    expect(state).toMatchObject({ judgement: { verdict: 'disagree' }, boundary: 'present' });
  });
});

describe('edits are classified', () => {
  test.each<[string, ReplayState]>([
    ['flush', replayToEnd([flush(4)])],
    ['opening', replayToEnd([])],
    [
      'opening',
      replayToEnd([
        edit({
          added: [
            { level: 0, file: table(4, 'a', 'b') },
            { level: 0, file: table(5, 'a', 'b') },
          ],
        }),
      ]),
    ],
    [
      'opening',
      replayToEnd(
        [flush(9)],
        'Recovering log #8\nLevel-0 table #9: 7 bytes OK\nDelete type=0 #8\n',
      ),
    ],
    ['other', replayToEnd([edit({ logNumber: 9 })])],
    [
      'other',
      replayToEnd([
        edit({
          deleted: [
            { level: 1, number: 4 },
            { level: 4, number: 5 },
          ],
        }),
      ]),
    ],
    ['opening', replayToEnd([createInitialEdit()])],
    ['snapshot', [...replayStates(config([]))][1]!],
  ])('%s', (kind, state) => {
    expect(state.kind).toBe(kind);
    expect(replayEngine.caption(state, [])).toMatch(/^Edit \d+ /);
  });

  test('a move takes one file down, unread', () => {
    const heavy = edit({ added: [{ level: 1, file: table(4, 'a', 'b', 11) }] });
    const move = edit({
      pointers: [{ level: 1, key: key('b', 4) }],
      deleted: [{ level: 1, number: 4 }],
      added: [{ level: 2, file: table(4, 'a', 'b', 11) }],
    });
    const state = replayToEnd([heavy, move]);
    expect(state).toMatchObject({ kind: 'move', judgement: { verdict: 'agree' } });
    expect(state.totals).toMatchObject({ moves: 1, compactions: 0, writtenBytes: 0 });
    expect(replayEngine.caption(state, [])).toBe(
      'Level 1 held 11 of its 10 MiB, so edit 4 moves file 4 of level 1 to level 2 as a trivial move. The simulator picks the same file.',
    );
  });

  test('a flush that our rule would place elsewhere is counted', () => {
    const state = replayToEnd([flush(4, 0)]);
    expect(state.placement).toEqual({ file: 4, level: 0, ours: 2 });
    expect(state.totals).toMatchObject({ flushes: 1, placed: 0, misplaced: 1 });
  });
});

describe('the replay as an engine', () => {
  const edits = takeEdits(400);
  const whole: ReplayConfig = {
    edits,
    history: buildCompactionHistory([]),
    options: OPTIONS,
    rules: {},
  };

  test('applies every edit once, then has no more', () => {
    let state = replayEngine.init(whole, 0);
    let frames = 1;
    for (let action = replayCourse(state); action !== null; action = replayCourse(state)) {
      expect(v.is(replayActions, action)).toBe(true);
      const step = replayEngine.step(state, action);
      state = step.state;
      frames++;
      for (const broken of Object.values(replayEngine.invariants)) expect(broken(state)).toBeNull();
      expect(replayEngine.caption(state, step.events)).toMatch(/[.]$/);
    }
    expect(frames).toBe(401);
    expect(replayEngine.enabled(state)).toEqual([]);
    expect(() => replayEngine.step(state, { type: 'apply' })).toThrow(IllegalAction);
  });

  test('shares what an edit leaves alone', () => {
    const states = [...replayStates(whole)];
    const flushed = states.findIndex(({ placement }) => placement?.level === 0);
    const [before, after] = [states[flushed - 1]!, states[flushed]!];
    expect(after.version.levels[1]).toBe(before.version.levels[1]);
    expect(after.pointers).toBe(before.pointers);
    expect(after.config).toBe(before.config);
  });

  test('is the same from edits at hand and from a MANIFEST', () => {
    const manifest = readManifest('M', encodeManifest(edits));
    const strip = ({ config: _, ...rest }: ReplayState) => rest;
    const fromFile = [...replayStates({ ...whole, edits: manifest })].at(-1)!;
    expect(strip(fromFile)).toEqual(strip([...replayStates(whole)].at(-1)!));
  });

  test('marks frames by what happened in them', () => {
    const seen = new Set<string | null>();
    const grains = new Set<number>();
    const labels = new Set<string>();
    let state = replayEngine.init({ ...whole, rules: { skipCompactPointer: true } }, 0);
    for (let index = 1; index <= 400; index++) {
      const action = { type: 'apply' } as const;
      const step = replayEngine.step(state, action);
      state = step.state;
      seen.add(replayEngine.markKind(step.events));
      grains.add(replayEngine.stepSize(step.events));
      const frame = { index, action, ...step };
      for (const [label, test] of Object.entries(replayLabels)) if (test(frame)) labels.add(label);
    }
    expect(seen).toContain('disagree');
    expect(seen).toContain('flush');
    expect(grains).toEqual(new Set([0, 1, 2]));
    expect(labels).toContain('end');
  });
});

describe('the target file size', () => {
  test.each([1 << 20, 2 << 20, 3 << 20, 8 << 20])('of %d is inferred', (maxFileBytes) => {
    expect(inferMaxFileBytes(takeEdits(600, maxFileBytes))?.maxFileBytes).toBe(maxFileBytes);
  });

  test('is not inferred from nothing', () => {
    expect(inferMaxFileBytes([createInitialEdit(), flush(4), flush(5)])).toBeNull();
  });
});

function takeEdits(count: number, maxFileBytes = 1 << 20): VersionEdit[] {
  const edits: VersionEdit[] = [];
  for (const each of generateEdits(5, { ...OPTIONS, maxFileBytes })) {
    edits.push(each);
    if (edits.length === count) break;
  }
  return edits;
}

test.each<[number[], string]>([
  [[], 'none'],
  [[4], '4'],
  [[5, 4], '4 and 5'],
  [[9, 4, 5, 6], '4–6 and 9'],
  [[1, 3, 4, 5, 7, 8], '1, 3–5, 7 and 8'],
])('file numbers %j read %s', (numbers, words) => {
  expect(formatNumberRanges(numbers)).toBe(words);
});
