import { countBits } from '#core/search/packed/layout.ts';
import { countLeaders } from '../spec/model-config.ts';
import { type ModelConfig, NONE, type SpecState } from '../spec/types.ts';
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

/** Bit layout of an acceptor's part: votes, reported votes, then variables. */
interface AcceptorLayout {
  /** Number of values that votes and reports distinguish; 1 if the ballot determines the value. */
  readonly valueCount: number;
  /**
   * Counts the ballots that a promise for `ballot` may report: the lower ones, or all if a later
   * vote is possible.
   */
  countReportable(ballot: number): number;
  /** Returns the first bit of a ballot's reports: "no vote", then one bit per ballot and value. */
  getReportOffset(ballot: number): number;
  readonly variablesOffset: number;
  readonly ballotBits: number;
  readonly valueBits: number;
  readonly width: number;
}

function createAcceptorLayout({ values, ballots, broken }: ModelConfig): AcceptorLayout {
  const valueCount = broken === 'equivocate' || broken === 'one-number' ? values : 1;
  const allowsLaterVotes = broken === 'vote-no-promise' || broken === 'lower-overwrites';
  const countReportable = (b: number) => (allowsLaterVotes ? ballots : b);
  const getReportOffset = (b: number) =>
    ballots * valueCount +
    b +
    (allowsLaterVotes ? valueCount * b * ballots : (valueCount * b * (b - 1)) / 2);
  const ballotBits = countBits(ballots + 1);
  const valueBits = valueCount > 1 ? countBits(values + 1) : 0;
  const variablesOffset = getReportOffset(ballots);
  return {
    valueCount,
    countReportable,
    getReportOffset,
    variablesOffset,
    ballotBits,
    valueBits,
    width: variablesOffset + 2 * ballotBits + valueBits,
  };
}

/**
 * Creates the kernel for models in which an acceptor's variables or reported votes do not follow
 * from its sent messages: loss of state (`amnesia`), a vote below a promise (`break-promise`), two
 * proposals in a ballot (`equivocate`) and the like. An acceptor's part then stores its votes, its
 * reports in each ballot, and its variables. Proposals take one bit per value and ballot.
 */
export function createStoredKernel(board: ModelConfig): Kernel {
  const { acceptors, values, ballots } = board;
  const layout = createAcceptorLayout(board);
  const valuesInAcceptors = layout.valueCount > 1;
  return {
    widths: [ballots, ballots * values, ...Array.from({ length: acceptors }, () => layout.width)],
    encode: createEncoder(board, layout),
    expand: createExpander(board, layout),
    violatesAgreement: createDisagreementCheck(board, layout),
    permuteValues: (part, bits, permutation) => {
      if (part === PROPOSALS_PART) return permuteValueBits(bits, ballots, permutation);
      return part >= FIRST_ACCEPTOR_PART && valuesInAcceptors
        ? permuteAcceptor(bits, board, layout, permutation)
        : bits;
    },
  };
}

/** Encodes an acceptor's variables, each plus one, as the upper bits of its part. */
function encodeVariables(
  { variablesOffset, ballotBits, valueCount }: AcceptorLayout,
  maxBal: number,
  maxVBal: number,
  maxVal: number,
): number {
  const value = valueCount > 1 ? (maxVal + 1) << (2 * ballotBits) : 0;
  return ((maxBal + 1) | ((maxVBal + 1) << ballotBits) | value) << variablesOffset;
}

function createEncoder({ values }: ModelConfig, layout: AcceptorLayout): Kernel['encode'] {
  const { valueCount, getReportOffset } = layout;
  return ({ maxBal, maxVBal, maxVal, messages }: SpecState, parts) => {
    parts.fill(0);
    maxBal.forEach((ballot, a) => {
      parts[FIRST_ACCEPTOR_PART + a] = encodeVariables(layout, ballot, maxVBal[a]!, maxVal[a]!);
    });
    for (const message of messages) {
      const { type, ballot } = message;
      if (type === '1a') parts[PREPARES_PART]! |= 1 << ballot;
      else if (type === '2a') parts[PROPOSALS_PART]! |= 1 << (ballot * values + message.value);
      else if (type === '2b') {
        const valueIndex = valueCount > 1 ? message.value : 0;
        parts[FIRST_ACCEPTOR_PART + message.acceptor]! |= 1 << (ballot * valueCount + valueIndex);
      } else {
        const valueIndex = valueCount > 1 ? message.votedValue : 0;
        const bit =
          message.votedBallot === NONE ? 0 : 1 + message.votedBallot * valueCount + valueIndex;
        parts[FIRST_ACCEPTOR_PART + message.acceptor]! |= 1 << (getReportOffset(ballot) + bit);
      }
    }
  };
}

/** Creates a function that writes to `counts` the number of Phase2a witnesses for each value. */
function createWitnessCounter(
  board: ModelConfig,
  { valueCount, countReportable, getReportOffset }: AcceptorLayout,
) {
  const { acceptors, values } = board;
  const getQuorumsWithin = createQuorumLookup(board);
  const reports = new Int32Array(acceptors);
  // With `late-promises`, the latest promise for an earlier ballot of the same leader counts too.
  const ballotStride = board.broken === 'late-promises' ? countLeaders(board) : board.ballots;
  const getReports = (part: number, ballot: number): number => {
    for (let ledBallot = ballot; ledBallot >= 0; ledBallot -= ballotStride) {
      const reportBits =
        (part >>> getReportOffset(ledBallot)) &
        ((1 << (1 + countReportable(ledBallot) * valueCount)) - 1);
      if (reportBits !== 0) return reportBits;
    }
    return 0;
  };
  return (parts: Int32Array, ballot: number, counts: Int32Array): void => {
    counts.fill(0);
    let promisers = 0;
    for (let a = 0; a < acceptors; a += 1) {
      reports[a] = getReports(parts[FIRST_ACCEPTOR_PART + a]!, ballot);
      if (reports[a] !== 0) promisers |= 1 << a;
    }
    for (const quorum of getQuorumsWithin(promisers)) {
      let highest = -1;
      for (let a = 0; a < acceptors; a += 1) {
        if ((quorum >>> a) & 1) highest = Math.max(highest, 31 - Math.clz32(reports[a]! >>> 1));
      }
      if (highest < 0) for (let v = 0; v < values; v += 1) counts[v]! += 1;
      const voted = Math.floor(highest / valueCount);
      for (let valueIndex = 0; valueIndex < valueCount && highest >= 0; valueIndex += 1) {
        const proposed = (parts[PROPOSALS_PART]! >>> (voted * values)) & ((1 << values) - 1);
        const value = valueCount === values ? valueIndex : 31 - Math.clz32(proposed);
        for (let a = 0; a < acceptors; a += 1) {
          const bit = 1 + voted * valueCount + valueIndex;
          if ((quorum >>> a) & 1) counts[value]! += (reports[a]! >>> bit) & 1;
        }
      }
    }
  };
}

function createExpander(board: ModelConfig, layout: AcceptorLayout): Kernel['expand'] {
  const { acceptors, values, ballots, broken } = board;
  const { valueCount, getReportOffset, variablesOffset, ballotBits, valueBits } = layout;
  const raisesMaxBal = broken !== 'vote-no-promise' && broken !== 'lower-overwrites';
  const chosen = createChosenLookup(board, layout);
  const countWitnesses = createWitnessCounter(board, layout);
  const counts = new Int32Array(values);
  const ballotMask = (1 << ballotBits) - 1;
  const sentMask = (1 << variablesOffset) - 1;

  const expandLeaders = (parts: Int32Array, emit: EmitSuccessor): number => {
    const startedBallots = parts[PREPARES_PART]!;
    const proposals = parts[PROPOSALS_PART]!;
    let selfLoops = 0;
    for (let ballot = 0; ballot < ballots; ballot += 1) {
      if ((startedBallots >>> ballot) & 1) selfLoops += 1;
      else emit(PREPARES_PART, startedBallots | (1 << ballot), 1, NO_VOTE);
      const proposedValues = (proposals >>> (ballot * values)) & ((1 << values) - 1);
      if (proposedValues !== 0 && broken !== 'equivocate') continue;
      countWitnesses(parts, ballot, counts);
      for (let v = 0; v < values; v += 1) {
        if (counts[v] === 0) continue;
        if ((proposedValues >>> v) & 1) selfLoops += counts[v]!;
        else emit(PROPOSALS_PART, proposals | (1 << (ballot * values + v)), counts[v]!, NO_VOTE);
      }
    }
    return selfLoops;
  };

  const expandAcceptor = (
    parts: Int32Array,
    part: number,
    canReset: boolean,
    emit: EmitSuccessor,
  ): number => {
    const bits = parts[part]!;
    const maxBal = ((bits >>> variablesOffset) & ballotMask) - 1;
    const maxVBal = ((bits >>> (variablesOffset + ballotBits)) & ballotMask) - 1;
    const maxVal =
      valueCount > 1
        ? ((bits >>> (variablesOffset + 2 * ballotBits)) & ((1 << valueBits) - 1)) - 1
        : 0;
    const sent = bits & sentMask;
    let selfLoops = 0;
    for (let ballot = 0; ballot < ballots; ballot += 1) {
      if (ballot > maxBal && (parts[PREPARES_PART]! >>> ballot) & 1) {
        const bit = getReportOffset(ballot) + (maxVBal < 0 ? 0 : 1 + maxVBal * valueCount + maxVal);
        const record = broken === 'one-number' && maxVBal >= 0 ? ballot : maxVBal;
        emit(part, sent | (1 << bit) | encodeVariables(layout, ballot, record, maxVal), 1, NO_VOTE);
      }
      if (ballot < maxBal && broken !== 'break-promise') continue;
      for (let v = 0; v < values; v += 1) {
        if (((parts[PROPOSALS_PART]! >>> (ballot * values + v)) & 1) === 0) continue;
        const valueIndex = valueCount > 1 ? v : 0;
        const voted = sent | (1 << (ballot * valueCount + valueIndex));
        const variables =
          ballot < maxVBal && broken !== 'lower-overwrites'
            ? bits & ~sentMask
            : encodeVariables(layout, raisesMaxBal ? Math.max(ballot, maxBal) : maxBal, ballot, v);
        const next = voted | variables;
        if (next === bits) selfLoops += 1;
        else emit(part, next, 1, ballot);
      }
    }
    if (canReset && maxBal >= 0) emit(part, sent, 1, NO_VOTE);
    return selfLoops;
  };

  return (parts, emit) => {
    const canReset = broken === 'amnesia' || (broken === 'prune' && chosen(parts) !== 0);
    let selfLoops = expandLeaders(parts, emit);
    for (let a = 0; a < acceptors; a += 1) {
      selfLoops += expandAcceptor(parts, FIRST_ACCEPTOR_PART + a, canReset, emit);
    }
    return selfLoops;
  };
}

function createDisagreementCheck(
  board: ModelConfig,
  layout: AcceptorLayout,
): Kernel['violatesAgreement'] {
  const chosen = createChosenLookup(board, layout);
  return (parts) => {
    const values = chosen(parts);
    return (values & (values - 1)) !== 0;
  };
}

/** Creates a function that returns the bit set of chosen values. */
function createChosenLookup(
  { acceptors, values, ballots, quorums2 }: ModelConfig,
  { valueCount }: AcceptorLayout,
) {
  const containsQuorum = createQuorumTable(acceptors, quorums2);
  return (parts: Int32Array): number => {
    let chosen = 0;
    for (let ballot = 0; ballot < ballots; ballot += 1) {
      for (let v = 0; v < values; v += 1) {
        if (((parts[PROPOSALS_PART]! >>> (ballot * values + v)) & 1) === 0) continue;
        const bit = ballot * valueCount + (valueCount > 1 ? v : 0);
        let voters = 0;
        for (let a = 0; a < acceptors; a += 1) {
          voters |= ((parts[FIRST_ACCEPTOR_PART + a]! >>> bit) & 1) << a;
        }
        if (containsQuorum[voters] === 1) chosen |= 1 << v;
      }
    }
    return chosen;
  };
}

/** Permutes the bits within each of `groups` groups of one bit per value. */
function permuteValueBits(bits: number, groups: number, permutation: readonly number[]): number {
  let renamed = 0;
  for (let group = 0; group < groups; group += 1) {
    for (let v = 0; v < permutation.length; v += 1) {
      const from = group * permutation.length + v;
      renamed |= ((bits >>> from) & 1) << (group * permutation.length + permutation[v]!);
    }
  }
  return renamed;
}

function permuteAcceptor(
  bits: number,
  { ballots }: ModelConfig,
  { getReportOffset, countReportable, variablesOffset, ballotBits, valueBits }: AcceptorLayout,
  permutation: readonly number[],
): number {
  let renamed = permuteValueBits(bits, ballots, permutation);
  for (let ballot = 0; ballot < ballots; ballot += 1) {
    const at = getReportOffset(ballot);
    renamed |= bits & (1 << at);
    renamed |=
      permuteValueBits(bits >>> (at + 1), countReportable(ballot), permutation) << (at + 1);
  }
  const ballotsEnd = variablesOffset + 2 * ballotBits;
  renamed |= bits & ((2 ** (2 * ballotBits) - 1) << variablesOffset);
  const maxVal = (bits >>> ballotsEnd) & (2 ** valueBits - 1);
  return maxVal === 0 ? renamed : renamed | ((permutation[maxVal - 1]! + 1) << ballotsEnd);
}
