import type { SlicedTask } from '#core/slices.ts';
import type { FastText } from '../fast/document.ts';
import { countMetadataBytes, saveText } from '../fast/save.ts';
import { type ReplayOptions, type ReplayProgress, replayTrace } from '../replay/replay.ts';
import type { Trace } from '../replay/trace.ts';

/** Summary of one replica at one point of a replay, for the figure. */
export interface TraceSnapshot {
  /** Number of edits replayed so far. */
  readonly editCount: number;
  /** Author of the last transaction, whose replica this is. */
  readonly agent: number;
  /** Number of visible code points; `totalLength` includes tombstones. */
  readonly length: number;
  readonly totalLength: number;
  /** Position of the last edit, in code points. `excerpt` is the text around it. */
  readonly editPosition: number;
  readonly excerptStart: number;
  readonly excerpt: string;
  /** Saved size without the visible text; `null` if it was not measured. */
  readonly metadataBytes: number | null;
}

/** Snapshots and result of a replay. */
export interface Recording {
  readonly name: string;
  readonly algorithm: 'fugue' | 'causal-tree';
  readonly agentCount: number;
  readonly editCount: number;
  readonly snapshots: readonly TraceSnapshot[];
  /** Final document, serialized for `loadText`. */
  readonly savedText: Uint8Array;
  /** Whether all replicas ended with the trace's `endContent`. */
  readonly matches: boolean;
}

/** Target number of snapshots, the first and the last included. */
export const SNAPSHOT_COUNT = 240;
/** Metadata is only sampled, since measuring it means saving the document. */
const SNAPSHOTS_PER_MEASUREMENT = 8;
/** Code points kept on either side of an edit. */
const EXCERPT_RADIUS = 420;

/** Replays a trace and takes snapshots. Throws `BadTrace` as `replayTrace` does. */
export function* recordTrace(
  name: string,
  trace: Trace,
  algorithm: Recording['algorithm'],
): SlicedTask<ReplayProgress, Recording> {
  const snapshots: TraceSnapshot[] = [];
  const every = Math.max(1, Math.ceil(trace.editCount / (SNAPSHOT_COUNT - 1)));
  let next = 0;
  const onTransaction: ReplayOptions['onTransaction'] = (copy, agent, edit) => {
    if (edit < next && edit < trace.editCount) return;
    next = edit + every;
    const shouldMeasure =
      snapshots.length % SNAPSHOTS_PER_MEASUREMENT === 0 || edit === trace.editCount;
    const at = edit === 0 ? 0 : trace.positions[edit - 1]!;
    snapshots.push(takeSnapshot(copy as FastText, agent, edit, at, shouldMeasure));
  };
  const replayed = yield* replayTrace(trace, { algorithm, onTransaction });
  const [end] = replayed.replicas as readonly FastText[];
  // The last author may have been offline, so the last snapshot is retaken after the final sync.
  const last = snapshots.at(-1);
  if (last)
    snapshots[snapshots.length - 1] = takeSnapshot(
      end!,
      last.agent,
      trace.editCount,
      last.editPosition,
      true,
    );
  return {
    name,
    algorithm,
    agentCount: trace.agentCount,
    editCount: trace.editCount,
    snapshots,
    savedText: saveText(end!),
    matches: replayed.replicas.every((copy) => copy.text() === trace.endContent),
  };
}

function takeSnapshot(
  copy: FastText,
  agent: number,
  editCount: number,
  editPosition: number,
  shouldMeasure: boolean,
): TraceSnapshot {
  const excerptStart = Math.max(0, Math.min(editPosition, copy.length) - EXCERPT_RADIUS);
  return {
    editCount,
    agent,
    length: copy.length,
    totalLength: copy.totalLength,
    editPosition,
    excerptStart,
    excerpt: copy.slice(excerptStart, Math.min(copy.length, editPosition + EXCERPT_RADIUS)),
    metadataBytes: shouldMeasure ? countMetadataBytes(copy) : null,
  };
}
