import { loadRecording } from '#core/testing/recorded.ts';
import type { EditEvent, EventGraph } from '../graph.ts';

/** A history as `dt export` writes it, with the text that it merges to. */
interface ExportedHistory {
  readonly txns: readonly {
    /** Range of the transaction's operations (end exclusive), numbered across all transactions. */
    readonly span: readonly [number, number];
    readonly parents: readonly number[];
    readonly agent: string;
    readonly seqStart: number;
    readonly ops: readonly (readonly [at: number, remove: number, insert: string])[];
  }[];
  readonly endContent: string;
}

/** Event graph with the text that it has to merge to. */
export interface ConformanceCase {
  readonly history: EventGraph;
  readonly text: string;
}

/** History of `histories.json.gz`. A parent is an index into `edits`. */
interface RecordedHistory {
  readonly edits: readonly (readonly [
    replica: number,
    parents: readonly number[],
    at: number,
    remove: number,
    insert: string,
  ])[];
  readonly text: string;
}

/** Loads the random histories that the reference implementation merged; see README.md. */
export function loadRecordedCases(): readonly ConformanceCase[] {
  const recorded = loadRecording<RecordedHistory[]>(new URL('histories.json.gz', import.meta.url));
  return recorded.map(({ edits, text }) => {
    const nextCounters = new Map<number, number>();
    const history = edits.map(([replica, parents, at, remove, insert]): EditEvent => {
      const counter = nextCounters.get(replica) ?? 1;
      nextCounters.set(replica, counter + remove + insert.length);
      return { id: { replica, counter }, parents, at, remove, insert: [...insert] };
    });
    return { history, text };
  });
}

/** Loads histories in the format of the reference implementation's `conformance.json`. */
export function loadExportedCases(url: URL): readonly ConformanceCase[] {
  const exported = loadRecording<ExportedHistory[]>(url);
  return exported.map(({ txns, endContent }) => {
    const history: EditEvent[] = [];
    /** Index of each transaction's last event, by the number of its last operation. */
    const ends = new Map<number, number>();
    for (const { span, parents, agent, seqStart, ops } of txns) {
      let counter = seqStart + 1;
      for (const [i, [at, remove, text]] of ops.entries()) {
        const insert = [...text];
        history.push({
          id: { replica: agent.charCodeAt(0) - 'a'.charCodeAt(0), counter },
          parents: i === 0 ? parents.map((parent) => ends.get(parent)!) : [history.length - 1],
          at,
          remove,
          insert,
        });
        counter += remove + insert.length;
      }
      ends.set(span[1] - 1, history.length - 1);
    }
    return { history, text: endContent };
  });
}
