import type { SlicedTask } from '#core/slices.ts';
import { isBad, isCorrectUncut, judge, listCuts, runCuts } from './cuts.ts';
import { applyEdit, type Edit, listEdits } from './edits.ts';
import { checksKey, LINE_KINDS, type Line, type Program } from './program.ts';

/** Breadth-first search for the fewest edits after which no cut of a program is bad. */

/** Lines that cannot be made idempotent. */
export type LockedLine = 'charge' | 'order';

export interface Mend {
  /** Program to which the edits apply: the given one, with an outbox row instead of `publish`. */
  readonly start: Program;
  readonly edits: readonly Edit[];
  readonly program: Program;
}

/** Number of edits that are searched, besides the provider's key and the outbox. */
const MAX_EDITS = 3;

const hasEffect = (line: Line): boolean => LINE_KINDS[line].effect !== undefined;

/** Tests whether a transaction is open while the provider works. */
export function holdsTransaction(program: Program): boolean {
  const charge = program.indexOf('charge!');
  return program.indexOf('begin') < charge && charge < program.indexOf('commit');
}

const isSafe = (program: Program): boolean =>
  isCorrectUncut(program) &&
  listCuts(program).every((cut) => !isBad(judge(runCuts(program, 'repeats', [cut]))));

/**
 * Tests whether an edit keeps what the model does not see. Effects keep their order, since one may
 * use another's result. No check is removed or moved past an effect, since it outlasts the
 * provider's memory of a key.
 */
function isConservative(program: Program, edit: Edit, locked: readonly LockedLine[]): boolean {
  if (edit.kind === 'toggle')
    return edit.line === 'order' && program.includes('order') && !locked.includes('order');
  if (edit.kind !== 'move') return edit.kind === 'insert' || edit.kind === 'wrap';
  const getLayout = (lines: Program) =>
    `${lines.filter(hasEffect)} ${lines.slice(0, lines.findIndex(checksKey) + 1).filter(hasEffect)}`;
  return getLayout(applyEdit(program, edit)) === getLayout(program);
}

/**
 * Returns `null` if there is no mend. A call without a key always has a bad cut, so the search
 * starts with the key at the provider, and with messages in an outbox. Of equally short mends, one
 * without a transaction around the charge is preferred.
 */
export function* findMend(
  given: Program,
  locked: readonly LockedLine[],
): SlicedTask<number, Mend | null> {
  const needsKey = given.includes('charge');
  if (needsKey && locked.includes('charge')) return null;
  const start = [...new Set(given.map((line) => (line === 'publish' ? 'event' : line)))];
  const edits: Edit[] = needsKey ? [{ kind: 'toggle', line: 'charge' }] : [];
  const queue: Mend[] = [{ start, edits, program: edits.reduce(applyEdit, start) }];
  if (isSafe(queue[0]!.program)) return queue[0]!;
  const visited = new Set<string>();
  let holding: Mend | null = null;
  for (const mend of queue) {
    if (holding && mend.edits.length >= holding.edits.length) break;
    for (const edit of listEdits(mend.program)) {
      const program = applyEdit(mend.program, edit);
      if (visited.has(program.join()) || !isConservative(mend.program, edit, locked)) continue;
      visited.add(program.join());
      const next = { start, edits: [...mend.edits, edit], program };
      if (isSafe(program)) {
        if (!holdsTransaction(program) || holdsTransaction(queue[0]!.program)) return next;
        holding ??= next;
      }
      if (next.edits.length < edits.length + MAX_EDITS) queue.push(next);
      yield visited.size / (visited.size + 5000);
    }
  }
  return holding;
}
