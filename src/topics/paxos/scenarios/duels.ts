/**
 * Returns the script of one round, in which a leader's prepare request preempts its rival's
 * proposal.
 */
function createPreemptionRound(ballot: number): string {
  const rival = (ballot - 1) % 2;
  return `
    ask ${ballot}
    propose ${ballot - 1} ${rival === 0 ? 'green' : 'blue'}
    promise ${ballot}: R2
    vote ${ballot - 1}: R${rival}
    promise ${ballot}: R${1 - rival}
  `;
}

/**
 * Scripts that `simulateDuel` produces for seeds 1 and 9, stored so that pages need not load the
 * simulation. A test recomputes them.
 */
export const DUELS = {
  /** Returns a script that uses up the given number of ballots. */
  withoutBackoff: (ballots: number): string =>
    [
      'ask 0\npromise 0: R2 R0',
      ...Array.from({ length: ballots - 1 }, (_, i) => createPreemptionRound(i + 1)),
    ].join('\n'),
  withBackoff: `
    ask 0
    promise 0: R2
    promise 0: R0
    ask 1
    propose 0 green
    promise 1: R2
    vote 0: R0
    promise 1: R1
    propose 1 blue
    ask 2
    vote 1: R1
    promise 2: R2
    promise 2: R0
    propose 2 green
    ask 3
    vote 2: R0
    promise 3: R2
    promise 3: R1
    propose 3 blue
    ask 4
    vote 3: R1
    promise 4: R2
    promise 4: R0
    propose 4 green
    vote 4: R0
    vote 4: R2
  `,
} as const;
