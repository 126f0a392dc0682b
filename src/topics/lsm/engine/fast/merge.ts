import {
  addToLayout,
  EMPTY_LAYOUT,
  getFinishedBytes,
  type LayoutRules,
  type MutableLayout,
} from '../sim/layout.ts';
import { createColumnBuffer, sliceColumns } from './columns.ts';
import type { Columns } from './types.ts';

/** Output table of a merge. It gets its file number when the simulated clock reaches it. */
export interface MergeOutput {
  readonly columns: Columns;
  readonly bytes: number;
  /** Index of the input entry that opened this table. */
  readonly firstInputIndex: number;
}

export interface MergeResult {
  readonly inputEntries: number;
  readonly keptEntries: number;
  readonly writtenBytes: number;
  readonly outputs: readonly MergeOutput[];
  /** Bytes read plus written up to and including each input entry; drives the simulated clock. */
  readonly cumulativeBytes: Float64Array;
}

export interface MergeRules {
  readonly layout: LayoutRules;
  readonly maxFileBytes: number;
  /** Whether a tombstone hides nothing that is left elsewhere. */
  isTombstoneObsolete(key: number, seq: number): boolean;
  /** Rule that ends an output before it is full; if absent, only the size limit does. */
  readonly cut?: OutputCut;
}

/** Stateful rule that decides before an entry whether the current output table must end. */
export interface OutputCut {
  /** Advances to an entry; returns the next key at which it must be called again. */
  advance(key: number, seq: number): number;
  /**
   * Whether the output must end before the entry last passed to `advance`. Resets the count if so.
   */
  shouldCut(): boolean;
}

interface OutputBuilder {
  readonly buffer: { keys: Uint32Array; seqs: Uint32Array; values: Uint32Array };
  readonly layout: MutableLayout;
  readonly outputs: MergeOutput[];
  from: number;
  to: number;
  firstInputIndex: number;
  writtenBytes: number;
}

const NO_CUT: OutputCut = { advance: () => Number.POSITIVE_INFINITY, shouldCut: () => false };

/**
 * A whole merge at once, by the rules that `sim/merge.ts` applies one entry at
 * a time, for a store without snapshots: of each key the newest version stays,
 * and goes too if it is a tombstone that hides nothing.
 */
export function mergeColumns(input: Columns, rules: MergeRules): MergeResult {
  const { keys, seqs, values } = input;
  const inputEntries = keys.length;
  const cumulativeBytes = new Float64Array(inputEntries);
  const builder = createOutputBuilder(inputEntries);
  const { layout, buffer } = builder;
  const { layout: sizes, maxFileBytes, cut = NO_CUT } = rules;
  const overhead = sizes.keyBytes + (sizes.sizing === 'leveldb' ? 8 : 0);
  // The first entry is passed to `advance` too: grandparents before it do not count.
  let nextStop = -1;
  let previous = -1;
  let processedBytes = 0;
  for (let i = 0; i < inputEntries; i++) {
    const key = keys[i]!;
    const seq = seqs[i]!;
    const value = values[i]!;
    processedBytes += overhead + (value >>> 1);
    if (key >= nextStop) {
      nextStop = cut.advance(key, seq);
      if (cut.shouldCut() && builder.to > builder.from) finishOutput(builder, sizes);
    }
    if (key !== previous && (value % 2 === 1 || !rules.isTombstoneObsolete(key, seq))) {
      if (builder.to === builder.from) builder.firstInputIndex = i;
      buffer.keys[builder.to] = key;
      buffer.seqs[builder.to] = seq;
      buffer.values[builder.to] = value;
      builder.to++;
      addToLayout(layout, sizes, key, seq, value % 2 === 1 ? 'put' : 'delete', value >>> 1);
      processedBytes += overhead + (value >>> 1);
      if (layout.offset >= maxFileBytes) finishOutput(builder, sizes);
    }
    previous = key;
    cumulativeBytes[i] = processedBytes;
  }
  if (builder.to > builder.from) finishOutput(builder, sizes);
  const { outputs, writtenBytes, to } = builder;
  return { inputEntries, keptEntries: to, writtenBytes, outputs, cumulativeBytes };
}

function createOutputBuilder(total: number): OutputBuilder {
  return {
    buffer: createColumnBuffer(total),
    layout: { ...EMPTY_LAYOUT },
    outputs: [],
    from: 0,
    to: 0,
    firstInputIndex: 0,
    writtenBytes: 0,
  };
}

function finishOutput(builder: OutputBuilder, rules: LayoutRules): void {
  const { buffer, from, to, firstInputIndex, layout } = builder;
  const bytes = getFinishedBytes(layout, rules);
  builder.outputs.push({ columns: sliceColumns(buffer, from, to), bytes, firstInputIndex });
  builder.writtenBytes += bytes;
  builder.from = to;
  Object.assign(layout, EMPTY_LAYOUT);
}
