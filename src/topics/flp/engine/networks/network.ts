import type { Bit } from '../protocol.ts';

/*
 * The one-third rule on a network with random delays. The votes of a round leave together, so each
 * process misses exactly its slowest vote, and a round needs no single steps. Links depend on these
 * constants.
 */

/** A vote takes at least `MIN_DELAY_MS`, and less than `JITTER_MS` more. */
export const MIN_DELAY_MS = 10;
export const JITTER_MS = 10;
export const TIE: Votes = [0, 0, 1, 1];

/** The vote of each process. */
export type Votes = readonly Bit[];

export interface Network {
  readonly seed: number;
  /** Delay that is added on the links p0–p3 and p1–p2. */
  readonly diagonalMs: number;
}

export interface Round {
  readonly votes: Votes;
  /** Value that some process decides in this round; `null` if none does. */
  readonly decision: Bit | null;
}

/** Tests whether every diagonal vote is slower than every other, so that each round repeats the tie. */
export const isEndless = (diagonalMs: number): boolean => diagonalMs >= JITTER_MS;

function hash(value: number): number {
  const first = Math.imul(value ^ (value >>> 16), 0x21f0_aaad);
  const second = Math.imul(first ^ (first >>> 15), 0x735a_2d97);
  return (second ^ (second >>> 15)) >>> 0;
}

/** Returns a vote's delay in ms. Its random part is the same for every `diagonalMs`. */
export function getDelay(network: Network, round: number, from: number, to: number): number {
  const share = hash(hash(network.seed) + round * 16 + from * 4 + to) / 2 ** 32;
  return MIN_DELAY_MS + JITTER_MS * share + (from + to === 3 ? network.diagonalMs : 0);
}

function findSlowestSender(network: Network, round: number, to: number): number {
  let slowest = { from: to, delay: 0 };
  for (let from = 0; from < TIE.length; from += 1) {
    const delay = from === to ? 0 : getDelay(network, round, from, to);
    if (delay > slowest.delay) slowest = { from, delay };
  }
  return slowest.from;
}

/** Lists the rounds from a tie up to the first decision, or up to the limit. */
export function playRounds(network: Network, limit: number): readonly Round[] {
  const rounds: Round[] = [];
  let votes = TIE;
  for (let round = 1; round <= limit; round += 1) {
    const total = votes.reduce<number>((sum, vote) => sum + vote, 0);
    const countedOnes = votes.map((_, to) => total - votes[findSlowestSender(network, round, to)]!);
    const decision = countedOnes.includes(3) ? 1 : countedOnes.includes(0) ? 0 : null;
    rounds.push({ votes, decision });
    if (decision !== null) break;
    votes = countedOnes.map((ones) => (ones >= 2 ? 1 : 0));
  }
  return rounds;
}
