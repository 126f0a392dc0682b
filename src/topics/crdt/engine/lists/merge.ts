import { causalTree } from '../plain/causal-tree.ts';
import { fugue } from '../plain/fugue.ts';
import { createNetwork, insertAfter, send } from '../replica.ts';

export const LIST_ALGORITHMS = ['causal-tree', 'fugue'] as const;
const IMPLEMENTATIONS = { 'causal-tree': causalTree, fugue };

/** Ada's and Ben's lines, each from the top, so that the line that was typed first is last. */
export type Lists = readonly [readonly string[], readonly string[]];

export interface Line {
  readonly author: 0 | 1;
  /** Number of lines that its author had typed before. */
  readonly age: number;
  readonly text: string;
}

export const listInTypingOrder = (lists: Lists): readonly Line[] =>
  ([0, 1] as const).flatMap((author) =>
    lists[author].toReversed().map((text, age) => ({ author, age, text })),
  );

/** Types each line at the start of its author's replica, and returns the lines of the merged text. */
export function mergeLists(
  algorithm: (typeof LIST_ALGORITHMS)[number],
  lists: Lists,
): readonly Line[] {
  const lines = listInTypingOrder(lists);
  const apart = lines.reduce(
    (network, { author, text }) => insertAfter(network, author, null, ...text, '\n'),
    createNetwork(IMPLEMENTATIONS[algorithm], 2),
  );
  // A merge keeps the order of each author's own lines.
  const remaining = [0, 1].map((author) => lines.filter((line) => line.author === author));
  return send(apart, 1, 0)
    .replicas[0]!.doc.filter(({ value }) => value === '\n')
    .map(({ id }) => remaining[id.replica]!.pop()!);
}
