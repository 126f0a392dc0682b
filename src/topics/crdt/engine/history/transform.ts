import { collectAncestors, type EditEvent, type EventGraph } from './graph.ts';

/**
 * Component of an operation in operational transformation (OT): retains, deletes or inserts
 * graphemes, from the start of the text on. Text after the last component is retained.
 */
export type OperationComponent =
  { readonly keep: number } | { readonly remove: number } | { readonly insert: readonly string[] };
export type TextOperation = readonly OperationComponent[];

const getLength = (component: OperationComponent): number =>
  'keep' in component
    ? component.keep
    : 'remove' in component
      ? component.remove
      : component.insert.length;

const withLength = (component: OperationComponent, size: number): OperationComponent =>
  'keep' in component ? { keep: size } : { remove: size };

/** Converts an edit. Inserted text precedes the text that it replaces, as it does in a tree. */
export const toOperation = ({
  at,
  remove,
  insert,
}: Omit<EditEvent, 'id' | 'parents'>): TextOperation =>
  [{ keep: at }, { insert }, { remove }].filter((component) => getLength(component) > 0);

/** Returns the index of the first insertion or deletion. */
export const getStartIndex = ([first]: TextOperation): number =>
  first && 'keep' in first ? first.keep : 0;

/**
 * Transforms `operation` to apply after the concurrent `other`. With `winsTies`, its text goes
 * first where both insert at one index.
 */
export function transform(
  operation: TextOperation,
  other: TextOperation,
  winsTies: boolean,
): TextOperation {
  const rest = [...operation];
  const result: OperationComponent[] = [];
  for (const component of other) {
    if ('insert' in component) {
      while (winsTies && rest[0] && 'insert' in rest[0]) result.push(rest.shift()!);
      result.push({ keep: component.insert.length });
      continue;
    }
    for (let left = getLength(component); left > 0;) {
      const next = rest.shift() ?? { keep: left };
      if ('insert' in next) {
        result.push(next);
        continue;
      }
      const size = Math.min(left, getLength(next));
      if (size < getLength(next)) rest.unshift(withLength(next, getLength(next) - size));
      // Text that `other` has removed can be neither retained nor removed.
      if ('keep' in component) result.push(withLength(next, size));
      left -= size;
    }
  }
  return normalize([...result, ...rest]);
}

/** Joins adjacent retains and adjacent deletions, and drops a trailing retain. */
function normalize(components: readonly OperationComponent[]): TextOperation {
  const result: OperationComponent[] = [];
  for (const component of components) {
    const last = result.at(-1);
    if (
      last &&
      !('insert' in last) &&
      !('insert' in component) &&
      'keep' in last === 'keep' in component
    ) {
      result[result.length - 1] = withLength(last, getLength(last) + getLength(component));
    } else result.push(component);
  }
  const last = result.at(-1);
  return last && 'keep' in last ? result.slice(0, -1) : result;
}

export function applyOperation(
  text: readonly string[],
  operation: TextOperation,
): readonly string[] {
  const result: string[] = [];
  let at = 0;
  for (const component of operation) {
    if ('insert' in component) result.push(...component.insert);
    else {
      if ('keep' in component) result.push(...text.slice(at, at + component.keep));
      at += getLength(component);
    }
  }
  return [...result, ...text.slice(at)];
}

/**
 * One of two OT replicas, as in Jupiter (Nichols and others 1995): a remote edit is transformed
 * against each concurrent local edit, and each of these against it.
 */
export interface OtReplica {
  /** Index of the local author. */
  readonly author: number;
  readonly text: readonly string[];
  /** Local edits that the peer has not acknowledged, transformed against all remote edits. */
  readonly unacknowledged: readonly { readonly edit: number; readonly operation: TextOperation }[];
}

/** Transformation of a remote edit against one concurrent edit, named by its event index. */
export interface TransformStep {
  readonly concurrentEdit: number;
  /** Start index of the remote edit before the transformation; `to` is the one after. */
  readonly from: number;
  readonly to: number;
}

export const createOtReplica = (author: number, text: readonly string[] = []): OtReplica => ({
  author,
  text,
  unacknowledged: [],
});

/** Applies a local or remote edit, and returns the transformations that it needed. */
export function integrateEdit(
  { author, text, unacknowledged }: OtReplica,
  history: EventGraph,
  edit: number,
): { readonly replica: OtReplica; readonly steps: readonly TransformStep[] } {
  const { id, parents } = history[edit]!;
  let operation = toOperation(history[edit]!);
  if (id.replica === author) {
    const replica = {
      author,
      text: applyOperation(text, operation),
      unacknowledged: [...unacknowledged, { edit, operation }],
    };
    return { replica, steps: [] };
  }
  const ancestors = collectAncestors(history, parents);
  const steps: TransformStep[] = [];
  const left = unacknowledged
    .filter((mine) => !ancestors.has(mine.edit))
    .map((mine) => {
      const before = operation;
      const first = id.replica < author;
      operation = transform(before, mine.operation, first);
      steps.push({
        concurrentEdit: mine.edit,
        from: getStartIndex(before),
        to: getStartIndex(operation),
      });
      return { edit: mine.edit, operation: transform(mine.operation, before, !first) };
    });
  return {
    replica: { author, text: applyOperation(text, operation), unacknowledged: left },
    steps,
  };
}
