import { type Doc, getText, type Insert, type Operation } from '../algorithm.ts';
import { continuesBatch } from '../runs.ts';
import { getStructure } from '../structure.ts';
import { getReplica } from './references.ts';
import type { SessionState } from './types.ts';

/** The facts that captions state about a delivery. */

/** Returns the author who receives the first of the queued deliveries. */
export const getFirstReceiver = ({ queue }: SessionState): number => queue[0]![1];

/** Lists the last `count` operations of the focused replica. */
export const listLatest = (
  state: SessionState,
  algorithm: number,
  count: number,
): readonly Operation[] =>
  getReplica(state, algorithm, state.focusedAuthor)
    .log.slice(-count)
    .map(({ operation }) => operation);

/** Characters of which each was typed after the one before it. */
export interface Chain {
  readonly elements: Doc;
  /** The characters that are not deleted. */
  readonly text: string;
}

/** Groups the insertions among the last `count` operations of the focused replica into chains. */
export function listReceivedChains(
  state: SessionState,
  algorithm: number,
  count: number,
): readonly Chain[] {
  const operations = listLatest(state, algorithm, count);
  const chains: Insert[][] = [];
  for (const [i, operation] of operations.entries()) {
    if (operation.kind !== 'insert') continue;
    if (i > 0 && continuesBatch(operations[i - 1]!, operation)) chains.at(-1)!.push(operation);
    else chains.push([operation]);
  }
  const { doc } = getReplica(state, algorithm, state.focusedAuthor);
  const { indexOf } = getStructure(doc);
  return chains.map((chain) => {
    const elements = chain.map(({ id }) => doc[indexOf(id)]!);
    return { elements, text: getText(elements) };
  });
}
