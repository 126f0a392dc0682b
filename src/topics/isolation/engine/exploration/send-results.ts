import {
  type Config,
  createExecution,
  createInitialState,
  isAbortToken,
  isDuplicateToken,
  isStopToken,
  scheduleLine,
} from '../scheduler.ts';
import { isFinished } from '../state.ts';

/** Result of one scheduled line. */
export interface SendResult {
  readonly txn: number;
  /**
   * Status: executed (`sent`), blocked (`waits`), failed (`refused`), or skipped as its
   * transaction had ended (`dropped`).
   */
  readonly as: 'sent' | 'waits' | 'refused' | 'dropped';
}

const isErrorToken = (token: string): boolean =>
  isAbortToken(token) || isDuplicateToken(token) || isStopToken(token);

/** Runs an interleaving such as `121212` and returns one result per digit. */
export function listSendResults(config: Config, order: string): readonly SendResult[] {
  let run = createExecution(createInitialState(config));
  const results: SendResult[] = [];
  for (const digit of order) {
    const txn = Number(digit) - 1;
    const before = run;
    run = scheduleLine(run, txn);
    const hasEnded = before.state.stop || isFinished(before.state.txns[txn]!);
    const waits = run.state.txns[txn]!.status === 'waiting';
    results.push({ txn, as: hasEnded ? 'dropped' : waits ? 'waits' : 'sent' });
    // The abort may hit another transaction's line: one that was just unblocked, or a deadlock
    // victim.
    for (const abortToken of run.trace.slice(before.trace.length).filter(isErrorToken)) {
      const at = results.findLastIndex((result) => result.txn === Number(abortToken[0]) - 1);
      results[at] = { ...results[at]!, as: 'refused' };
    }
  }
  return results;
}
