import { runToEnd } from '../lab/slices.ts';
import { counterexample } from '../topics/paxos/counterexample.ts';
import { packedSearch } from '../topics/paxos/engine/packed/search.ts';
import { boardOf } from '../topics/paxos/engine/spec/board.ts';
import { BOARD, type Loss, RULE } from './attempt.ts';

/**
 * Searches every game on the home page's board, once with a rule off and once with all of them
 * on. Takes a fifth of a second, so the page does it anew whenever it is built.
 */
export function shortestLoss(): Loss {
  const off = boardOf({ ...BOARD, broken: RULE });
  const { violation } = runToEnd(packedSearch(off));
  const whole = runToEnd(packedSearch(boardOf(BOARD)));
  if (!violation) throw new Error(`Nothing is lost without the rule “${RULE}”.`);
  if (!whole.complete) throw new Error('With every rule on, something is still lost.');
  const [, ...moves] = counterexample(off, violation.actions).map(({ action }) => action);
  return { moves: moves as Loss['moves'], positions: whole.distinct };
}
