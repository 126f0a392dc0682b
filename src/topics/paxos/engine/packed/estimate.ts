import { drawUnit, type RandomState, seedRandom } from '#core/random.ts';
import { listPromiseQuorums } from '../spec/model-config.ts';
import type { ModelConfig, Quorum } from '../spec/types.ts';
import { createQuorumTable, STORED_KERNEL_RULES } from './kernel.ts';
import { createPackedEncoding, searchPacked } from './search.ts';
import { countSymmetries } from './symmetry.ts';

export interface SizeEstimate {
  /** Approximate number of distinct states. */
  readonly states: number;
  /** Approximate memory of a packed search. */
  readonly bytes: number;
}

const SAMPLE_COUNT = 2_000;
/**
 * Memory per state besides its own words: 8-byte hash entries at half load, and the parent index.
 */
const OVERHEAD_BYTES = 20;
/** Search limit of `extrapolateOneBallot`. */
const MAX_ONE_BALLOT_STATES = 100_000;

/**
 * Estimates a model's state count without a full search. If states follow from their messages, the
 * count is the number of per-ballot choices (started, promisers, proposal, voters), which is exact
 * since ballots are independent, times the mean number of value assignments, sampled with a fixed
 * seed: accurate within a few percent. For `STORED_KERNEL_RULES` it is the state count of one
 * ballot to the power of `ballots`: an order of magnitude at best. With symmetry it is divided by
 * the number of permutations, which slightly underestimates.
 */
export function estimateSize(board: ModelConfig, { symmetry = false } = {}): SizeEstimate {
  const unreduced = STORED_KERNEL_RULES.includes(board.broken)
    ? extrapolateOneBallot(board)
    : estimateBySampling({ ...board, quorums1: listPromiseQuorums(board) });
  const states = Math.max(1, Math.round(symmetry ? unreduced / countSymmetries(board) : unreduced));
  const words = createPackedEncoding(board)?.layout.wordCount ?? 8;
  return { states, bytes: states * (4 * words + OVERHEAD_BYTES) };
}

function extrapolateOneBallot(board: ModelConfig): number {
  const one = { ...board, ballots: 1 };
  const work = searchPacked(one, { agreement: false, maxStates: MAX_ONE_BALLOT_STATES });
  for (;;) {
    const next = work.next();
    if (next.done) return next.value.distinct ** board.ballots;
  }
}

/** Possible message sets of one ballot, regardless of its value and of other ballots. */
interface BallotChoices {
  readonly count: number;
  /** Returns the choice with an index from 0 to `count` - 1. */
  at(number: number): BallotChoice;
}

interface BallotChoice {
  readonly promisers: Quorum;
  readonly hasProposal: boolean;
  readonly voters: Quorum;
}

function enumerateBallotChoices({ acceptors, quorums1, broken }: ModelConfig): BallotChoices {
  const sets = 2 ** acceptors;
  const cover = createQuorumTable(acceptors, quorums1);
  const skipsPhase1 = broken === 'skip-phase-1';
  // Choices: no 1a or any set of promisers; then no proposal, or one with any set of voters.
  const sufficientSets: number[] = skipsPhase1 ? [0] : [];
  for (let set = 0; set < sets; set += 1)
    if (skipsPhase1 || cover[set] === 1) sufficientSets.push(set);
  const unproposed = 1 + sets;
  return {
    count: unproposed + sufficientSets.length * sets,
    at(number) {
      if (number < unproposed) {
        return { promisers: Math.max(0, number - 1), hasProposal: false, voters: 0 };
      }
      const rest = number - unproposed;
      const promisers = sufficientSets[Math.floor(rest / sets)]!;
      return { promisers, hasProposal: true, voters: rest % sets };
    },
  };
}

/** The exact number of choices, times the mean number of values they may have. */
function estimateBySampling(board: ModelConfig): number {
  const { ballots } = board;
  const one = enumerateBallotChoices(board);
  let random = seedRandom(1);
  let total = 0;
  for (let sample = 0; sample < SAMPLE_COUNT; sample += 1) {
    const choices: BallotChoice[] = [];
    for (let ballot = 0; ballot < ballots; ballot += 1) {
      const [unit, next] = drawUnit(random);
      random = next;
      choices.push(one.at(Math.floor(unit * one.count)));
    }
    const [assignments, next] = estimateAssignments(board, choices, random);
    random = next;
    total += assignments;
  }
  return (one.count ** ballots * total) / SAMPLE_COUNT;
}

/**
 * Estimates without bias the number of value assignments to the proposals: multiplies the number of
 * allowed values ballot by ballot, continuing with a random one.
 */
function estimateAssignments(
  board: ModelConfig,
  choices: readonly BallotChoice[],
  random: RandomState,
): readonly [number, RandomState] {
  const chosen: number[] = [];
  let assignments = 1;
  let state = random;
  for (const [ballot, choice] of choices.entries()) {
    if (!choice.hasProposal) continue;
    const allowed = listAllowedValues(board, choices, chosen, ballot);
    const [unit, next] = drawUnit(state);
    state = next;
    assignments *= allowed.length;
    chosen[ballot] = allowed[Math.floor(unit * allowed.length)]!;
  }
  return [assignments, state];
}

/** Phase2a of Paxos.tla, over the votes below a ballot. */
function listAllowedValues(
  { acceptors, values, quorums1, broken }: ModelConfig,
  choices: readonly BallotChoice[],
  chosen: readonly number[],
  ballot: number,
): readonly number[] {
  const all = Array.from({ length: values }, (_, value) => value);
  if (broken === 'skip-phase-1' || broken === 'ignore-votes' || broken === 'omit-votes') return all;
  const latest = Array.from({ length: acceptors }, (_, a) =>
    choices.findLastIndex(({ voters }, below) => below < ballot && (voters >>> a) & 1),
  );
  const allowed = new Set<number>();
  for (const quorum of quorums1) {
    if ((quorum & ~choices[ballot]!.promisers) !== 0) continue;
    const reported = latest.filter((below, a) => (quorum >>> a) & 1 && below >= 0);
    if (reported.length === 0) return all;
    const forcingBallots = broken === 'copy-any' ? reported : [Math.max(...reported)];
    for (const below of forcingBallots) allowed.add(chosen[below]!);
    if (allowed.size === values) return all;
  }
  return [...allowed];
}
