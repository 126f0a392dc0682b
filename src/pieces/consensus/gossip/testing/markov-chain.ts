import { range, sum } from 'd3-array';

type Mode = 'push' | 'pull';
/** Probabilities by number of informed machines. */
type Distribution = readonly number[];

/** Returns the distribution after one lossless round that begins with `informed` machines. */
function getTransition(machines: number, mode: Mode, informed: number): Distribution {
  // A push brings news if its callee is still uninformed; a pull, if its callee was informed before.
  const getChance = (count: number): number =>
    (mode === 'push' ? machines - count : informed) / (machines - 1);
  return range(mode === 'push' ? informed : machines - informed).reduce<Distribution>(
    (before) =>
      before.map(
        (chance, count) =>
          chance * (1 - getChance(count)) + (before[count - 1] ?? 0) * getChance(count - 1),
      ),
    range(machines + 1).map((count) => Number(count === informed)),
  );
}

/** Computes the expected number informed after some rounds, and the probability that all are. */
export function getExactRound(
  machines: number,
  mode: Mode,
  rounds: number,
): { readonly mean: number; readonly completeShare: number } {
  const counts = range(machines + 1);
  const transitions = counts.map((informed) => getTransition(machines, mode, informed));
  const distribution = range(rounds).reduce<Distribution>(
    (before) => counts.map((to) => sum(before, (chance, from) => chance * transitions[from]![to]!)),
    counts.map((count) => Number(count === 1)),
  );
  return {
    mean: sum(distribution, (chance, count) => chance * count),
    completeShare: distribution[machines]!,
  };
}
