import { runInSlices } from '#core/slices.ts';
import { compileTrace, type TraceTransaction } from '../replay/trace.ts';
import { type Recording, recordTrace } from './record.ts';
import session from './two-authors.json' with { type: 'json' };

/** One keystroke. Without parents it follows the one before it. */
type KeystrokeRow = readonly [
  agent: number,
  at: number,
  deleted: number,
  text: string,
  ...parents: number[],
];

function toTransaction(
  [agent, at, deleted, text, ...parents]: KeystrokeRow,
  i: number,
): TraceTransaction {
  const before = i === 0 ? [] : [i - 1];
  return { agent, parents: parents.length > 0 ? parents : before, patches: [[at, deleted, text]] };
}

/** Records the session of `two-authors.json` on the calling thread. */
export function recordTwoAuthors(): Promise<Recording> {
  const { endContent, keystrokes } = session;
  const txns = (keystrokes as unknown as readonly KeystrokeRow[]).map(toTransaction);
  const trace = compileTrace({ endContent, numAgents: 2, txns });
  return runInSlices(recordTrace('The sample', trace, 'fugue'));
}
