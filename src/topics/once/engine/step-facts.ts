import { isRelayLine, type Outcome, type Subject } from './board-state.ts';
import { getPositionAfterDuplicate } from './handler.ts';
import { LINE_KINDS, type Program } from './program.ts';
import type { RunStep } from './run.ts';

/** Facts about a run and its latest step, which captions and the diagram's rows share. */

/** Lists the earlier steps of the latest step's attempt. The relay starts anew with each row. */
function listEarlierSteps(history: readonly RunStep[]): readonly RunStep[] {
  const { actor, transition } = history.at(-1)!;
  const poll = history.findLastIndex((step) => step.transition.kind === 'poll');
  return history
    .slice(poll + 1, -1)
    .filter((step) => step.actor === actor && step.transition.attempt === transition.attempt);
}

/** Tests whether the step is a COMMIT of an attempt that has rolled back, or has skipped its BEGIN. */
export function isEmptyCommit(history: readonly RunStep[]): boolean {
  const { line, result } = history.at(-1)!;
  return (
    line === 'commit' && result === 'done' && !listEarlierSteps(history).at(-1)?.isInTransaction
  );
}

/** Tests whether a relay that has lost its connection opens another, in order to mark its row. */
export function isReconnection(subject: Subject, history: readonly RunStep[]): boolean {
  const { line, position } = history.at(-1)!;
  return (
    line === 'answer' &&
    isRelayLine(subject, position) &&
    listEarlierSteps(history).some(
      ({ transition }) => transition.kind === 'fault' && transition.fault === 'h',
    )
  );
}

/** Tests whether the client has sent its request again in a failure case. */
export const hasRetried = ({ handler }: Outcome): boolean => handler.attempts.length > 1;

/** Tests whether a known key at `position` skips every other line that has an effect. */
export function skipsAllWork(program: Program, position: number): boolean {
  const next = getPositionAfterDuplicate(program, position);
  return program.every((line, i) => !LINE_KINDS[line].effect || (position <= i && i < next));
}
