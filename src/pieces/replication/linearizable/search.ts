import { group } from 'd3-array';
import { runToEnd, type SlicedTask } from '#core/slices.ts';
import type { Call, History } from './history.ts';

export interface SearchResult {
  readonly outcome: 'linearizable' | 'not-linearizable' | 'cut-off';
  /** Order that fits, or else one that gets furthest. Calls without a response may be absent. */
  readonly order: readonly Call[];
  /** First call that no order gets past; `null` for a linearizable history. */
  readonly blocked: Call | null;
}

/** Work that searches may still do, in open calls summed over their states. */
export interface Budget {
  remaining: number;
}

interface Node {
  readonly parent: Node | null;
  readonly call: Call | null;
  readonly value: string;
  /** Indices of the calls that have begun and have no point yet, ascending. */
  readonly open: readonly number[];
  /** Index of the first call that has not begun. */
  readonly next: number;
}

const listOrder = (node: Node): readonly Call[] => {
  const order: Call[] = [];
  for (let at = node; at.parent; at = at.parent) order.push(at.call!);
  return order.reverse();
};

/** Selects the open calls that are worth trying next. `open` is sorted by the time of response. */
function listCandidates(open: readonly Call[], value: string): readonly Call[] {
  // A read changes nothing, so no order is lost by taking it as soon as it fits.
  const read = open.find((call) => call.written === null && call.expected === value);
  if (read) return [read];
  const expectedValues = new Set(open.map(({ expected }) => expected));
  // A call without a response is needed only directly before one that expects its value.
  const useful = open.filter(
    ({ expected, written, to }) =>
      (expected ?? value) === value &&
      (to < Infinity || (written !== value && expectedValues.has(written))),
  );
  // Calls with the same effect are interchangeable, so only the first to end is tried.
  const byEffect = group(useful, ({ expected, written }) => `${expected === null}${written}`);
  return [...byEffect.values()].map(([first]) => first!);
}

/** Searches depth-first for a linearization, and remembers the calls placed and the value. */
export function* searchOrder(history: History, budget: Budget): SlicedTask<void, SearchResult> {
  const calls = history.calls.toSorted((a, b) => a.from - b.from);
  const visited = new Set<string>();
  const stack: Node[] = [{ parent: null, call: null, value: history.initial, open: [], next: 0 }];
  let furthest = { node: stack[0]!, blocked: null as Call | null, deadline: -Infinity };
  for (let node = stack.pop(); node; node = stack.pop()) {
    const open = node.open.filter((index) => calls[index] !== node.call);
    let { next } = node;
    let deadline = Math.min(...open.map((index) => calls[index]!.to));
    for (; next < calls.length && calls[next]!.from <= deadline; next++) {
      open.push(next);
      deadline = Math.min(deadline, calls[next]!.to);
    }
    if (deadline === Infinity)
      return { outcome: 'linearizable', order: listOrder(node), blocked: null };
    budget.remaining -= open.length;
    if (budget.remaining < 0) return { outcome: 'cut-off', order: [], blocked: furthest.blocked };
    yield;
    const key = `${next} ${open} ${node.value}`;
    if (visited.has(key)) continue;
    visited.add(key);
    const byEnd = open.map((index) => calls[index]!).sort((a, b) => a.to - b.to || 0);
    if (deadline > furthest.deadline || node.parent === furthest.node)
      furthest = { node, blocked: byEnd[0]!, deadline };
    for (const call of listCandidates(byEnd, node.value).toReversed())
      stack.push({ parent: node, call, value: call.written ?? node.value, open, next });
  }
  const { node, blocked } = furthest;
  return { outcome: 'not-linearizable', order: listOrder(node), blocked };
}

/** Searches without a limit. For histories of a few calls. */
export const findOrder = (history: History): SearchResult =>
  runToEnd(searchOrder(history, { remaining: Infinity }));

export const isLinearizable = (history: History): boolean =>
  findOrder(history).outcome === 'linearizable';
