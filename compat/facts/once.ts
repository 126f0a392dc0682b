import type { BoardState } from '#topics/once/engine/board-state.ts';
import type { LateCommitState } from '#topics/once/engine/delivery/late-commit.ts';
import type { OffsetState } from '#topics/once/engine/delivery/offset.ts';
import type { HandlerState } from '#topics/once/engine/handler.ts';
import type { LockState } from '#topics/once/engine/lock.ts';
import type { LockBoardState } from '#topics/once/engine/lock-board.ts';

type State = BoardState | LateCommitState | OffsetState | LockBoardState;

/** The holder of the lock, the tokens and the content of the resource. */
export const lockFacts = ({ config, holder, highestToken, content, workers }: LockState) => ({
  fence: config.fence,
  holder,
  highestToken,
  content,
  tokens: workers.map(({ token }) => token),
});

const handlerFacts = ({ attempts, rows, charges, messages }: HandlerState) => ({
  attempts: attempts.map(({ status, position }) => `${status} ${position}`),
  orders: rows.orders,
  outbox: rows.outboxRows,
  charges,
  messages,
});

export function onceFacts(state: State): unknown {
  if ('lock' in state) return { ...lockFacts(state.lock), steps: state.prefix };
  if ('plan' in state) return { mode: state.mode, steps: state.steps };
  const { subject, revealStep, showsPairs, run } = state;
  return {
    program: subject.program.join(' '),
    client: subject.client,
    faults: subject.faults.join(''),
    revealed: revealStep,
    pairs: showsPairs,
    run: run && handlerFacts(run.handler),
  };
}
