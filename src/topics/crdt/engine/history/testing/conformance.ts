import { gunzipSync } from 'fflate';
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

export function parseConformanceCases(bytes: Uint8Array): readonly ConformanceCase[] {
  const exported = JSON.parse(
    new TextDecoder().decode(gunzipSync(bytes)),
  ) as readonly ExportedHistory[];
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
