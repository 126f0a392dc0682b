import { countBits } from '#core/search/packed/layout.ts';
import type { ModelConfig, SpecState } from '../spec/types.ts';
import {
  createQuorumLookup,
  createQuorumTable,
  type EmitSuccessor,
  FIRST_ACCEPTOR_PART,
  type Kernel,
  NO_VOTE,
  PREPARES_PART,
  PROPOSALS_PART,
} from './kernel.ts';

/** Bit sets of ballots by acceptor, decoded once per state. */
interface AcceptorBits {
  readonly promised: Int32Array;
  readonly voted: Int32Array;
}

/**
 * Creates the kernel for models with one proposal per ballot, kept promises and no loss of state.
 * An acceptor's variables and reported votes then follow from its sent messages, so its part has
 * two bits per ballot: promises in the low half, votes in the high half. A proposal is stored as
 * its value plus one, or zero.
 */
export function createDerivedKernel(board: ModelConfig): Kernel {
  const { acceptors, values, ballots } = board;
  const valueBits = countBits(values + 1);
  return {
    widths: [ballots, ballots * valueBits, ...Array.from({ length: acceptors }, () => 2 * ballots)],
    encode: ({ messages }: SpecState, parts) => {
      parts.fill(0);
      for (const message of messages) {
        const { type, ballot } = message;
        if (type === '1a') parts[PREPARES_PART]! |= 1 << ballot;
        else if (type === '2a')
          parts[PROPOSALS_PART]! |= (message.value + 1) << (ballot * valueBits);
        else if (type === '1b') parts[FIRST_ACCEPTOR_PART + message.acceptor]! |= 1 << ballot;
        else parts[FIRST_ACCEPTOR_PART + message.acceptor]! |= 1 << (ballots + ballot);
      }
    },
    expand: createExpander(board, valueBits),
    violatesAgreement: createDisagreementCheck(board, valueBits),
    permuteValues(part, bits, permutation) {
      if (part !== PROPOSALS_PART) return bits;
      let renamed = 0;
      for (let ballot = 0; ballot < ballots; ballot += 1) {
        const proposal = getProposal(bits, ballot, valueBits);
        if (proposal > 0) renamed |= (permutation[proposal - 1]! + 1) << (ballot * valueBits);
      }
      return renamed;
    },
  };
}

/** The value proposed in a ballot plus one, or zero. */
function getProposal(proposals: number, ballot: number, valueBits: number): number {
  return (proposals >>> (ballot * valueBits)) & ((1 << valueBits) - 1);
}

/** Creates a function that writes to `counts` the number of Phase2a witnesses for each value. */
function createWitnessCounter(
  board: ModelConfig,
  { promised, voted }: AcceptorBits,
  valueBits: number,
) {
  const { acceptors, values, broken } = board;
  const getQuorumsWithin = createQuorumLookup(board);
  const ignoresVotes = broken === 'omit-votes' || broken === 'ignore-votes';
  return (ballot: number, proposals: number, counts: Int32Array): void => {
    if (broken === 'skip-phase-1') {
      counts.fill(1);
      return;
    }
    counts.fill(0);
    let promisers = 0;
    for (let a = 0; a < acceptors; a += 1) promisers |= ((promised[a]! >>> ballot) & 1) << a;
    const lowerBallots = ignoresVotes ? 0 : (1 << ballot) - 1;
    let unforcedQuorums = 0;
    for (const quorum of getQuorumsWithin(promisers)) {
      let highest = -1;
      let times = 0;
      for (let a = 0; a < acceptors; a += 1) {
        if (((quorum >>> a) & 1) === 0) continue;
        const reported = 31 - Math.clz32(voted[a]! & lowerBallots);
        if (reported < 0) continue;
        if (broken === 'copy-any') counts[getProposal(proposals, reported, valueBits) - 1]! += 1;
        if (reported === highest) times += 1;
        else if (reported > highest) {
          highest = reported;
          times = 1;
        }
      }
      if (highest < 0) unforcedQuorums += 1;
      else if (broken !== 'copy-any') {
        counts[getProposal(proposals, highest, valueBits) - 1]! += times;
      }
    }
    if (unforcedQuorums > 0) for (let v = 0; v < values; v += 1) counts[v]! += unforcedQuorums;
  };
}

function createExpander(board: ModelConfig, valueBits: number): Kernel['expand'] {
  const { acceptors, values, ballots } = board;
  const ballotMask = (1 << ballots) - 1;
  const promised = new Int32Array(acceptors);
  const voted = new Int32Array(acceptors);
  const maxBal = new Int32Array(acceptors);
  const counts = new Int32Array(values);
  const countWitnesses = createWitnessCounter(board, { promised, voted }, valueBits);

  return (parts: Int32Array, emit: EmitSuccessor): number => {
    const startedBallots = parts[PREPARES_PART]!;
    const proposals = parts[PROPOSALS_PART]!;
    let selfLoops = 0;
    for (let a = 0; a < acceptors; a += 1) {
      const part = parts[FIRST_ACCEPTOR_PART + a]!;
      promised[a] = part & ballotMask;
      voted[a] = part >>> ballots;
      maxBal[a] = 31 - Math.clz32(promised[a]! | voted[a]!);
    }
    for (let ballot = 0; ballot < ballots; ballot += 1) {
      const bit = 1 << ballot;
      if (startedBallots & bit) {
        selfLoops += 1;
        for (let a = 0; a < acceptors; a += 1) {
          const part = FIRST_ACCEPTOR_PART + a;
          if (ballot > maxBal[a]!) emit(part, parts[part]! | bit, 1, NO_VOTE);
        }
      } else emit(PREPARES_PART, startedBallots | bit, 1, NO_VOTE);
      if (getProposal(proposals, ballot, valueBits) === 0) {
        countWitnesses(ballot, proposals, counts);
        for (let v = 0; v < values; v += 1) {
          const proposal = (v + 1) << (ballot * valueBits);
          if (counts[v]! > 0) emit(PROPOSALS_PART, proposals | proposal, counts[v]!, NO_VOTE);
        }
        continue;
      }
      for (let a = 0; a < acceptors; a += 1) {
        if (ballot < maxBal[a]!) continue;
        const part = FIRST_ACCEPTOR_PART + a;
        if (voted[a]! & bit) selfLoops += 1;
        else emit(part, parts[part]! | (bit << ballots), 1, ballot);
      }
    }
    return selfLoops;
  };
}

function createDisagreementCheck(
  { acceptors, ballots, quorums2 }: ModelConfig,
  valueBits: number,
): Kernel['violatesAgreement'] {
  const containsQuorum = createQuorumTable(acceptors, quorums2);
  const getVoters = (parts: Int32Array, ballot: number): number => {
    let voters = 0;
    for (let a = 0; a < acceptors; a += 1) {
      voters |= ((parts[FIRST_ACCEPTOR_PART + a]! >>> (ballots + ballot)) & 1) << a;
    }
    return voters;
  };
  return (parts, ballot) => {
    if (containsQuorum[getVoters(parts, ballot)] === 0) return false;
    const value = getProposal(parts[PROPOSALS_PART]!, ballot, valueBits);
    for (let other = 0; other < ballots; other += 1) {
      if (getProposal(parts[PROPOSALS_PART]!, other, valueBits) === value) continue;
      if (containsQuorum[getVoters(parts, other)] === 1) return true;
    }
    return false;
  };
}
