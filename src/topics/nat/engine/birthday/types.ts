/**
 * Birthday-paradox port guessing: B, behind a symmetric NAT, opens many ports, and A probes at
 * random.
 */
export interface BirthdayConfig {
  /** Number of sockets that B opens toward A. */
  readonly sockets: number;
  /** Maximum number of guesses per trial. */
  readonly probes: number;
  /** Guesses a second. */
  readonly rate: number;
  /** Number of trials after the first. */
  readonly runs: number;
}

export interface BirthdayState {
  readonly config: BirthdayConfig;
  readonly seed: number;
  /** Index of the trial that is stepped guess by guess. */
  readonly trial: number;
  /** External ports of B's sockets, in order; the first `openedCount` are open so far. */
  readonly openPorts: readonly number[];
  /** Ports that A guesses, in order; the first `guessCount` have been tried. */
  readonly guesses: readonly number[];
  readonly openedCount: number;
  readonly guessCount: number;
  /** Number of guesses until the hit, for each finished trial; −1 without a hit. */
  readonly hits: readonly number[];
}

/**
 * `at` is the number of the guess that hit; `spent` ends a trial without a hit; `runs` is a batch
 * of trials; `set` is a restart with new parameters.
 */
export type BirthdayEvent =
  | { readonly kind: 'open'; readonly count: number }
  | { readonly kind: 'miss'; readonly port: number; readonly count: number }
  | { readonly kind: 'hit'; readonly port: number; readonly at: number }
  | { readonly kind: 'spent' }
  | { readonly kind: 'runs'; readonly count: number; readonly hits: number }
  | { readonly kind: 'set' };
