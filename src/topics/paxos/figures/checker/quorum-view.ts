import { formatQuorum } from '../../engine/game/names.ts';
import type { ModelConfig, Quorum } from '../../engine/spec/types.ts';

/** Limit per phase; further quorums are only counted. */
const MAX_VISIBLE_QUORUMS = 10;

export interface QuorumView {
  readonly phase1Quorums: readonly Quorum[];
  readonly phase2Quorums: readonly Quorum[];
  /** Number of quorums that are not drawn. */
  readonly hiddenCount: number;
  /** Common members, by phase 1 quorum and then phase 2 quorum. */
  readonly intersections: readonly (readonly Quorum[])[];
  /** Number of disjoint pairs, including hidden ones. */
  readonly disjointPairCount: number;
  readonly pairCount: number;
}

export function createQuorumView({ quorums1, quorums2 }: ModelConfig): QuorumView {
  const phase1Quorums = quorums1.slice(0, MAX_VISIBLE_QUORUMS);
  const phase2Quorums = quorums2.slice(0, MAX_VISIBLE_QUORUMS);
  let disjointPairCount = 0;
  for (const first of quorums1) {
    for (const second of quorums2) if ((first & second) === 0) disjointPairCount += 1;
  }
  return {
    phase1Quorums,
    phase2Quorums,
    hiddenCount: quorums1.length - phase1Quorums.length + quorums2.length - phase2Quorums.length,
    intersections: phase1Quorums.map((first) => phase2Quorums.map((second) => first & second)),
    disjointPairCount,
    pairCount: quorums1.length * quorums2.length,
  };
}

/** Explains whether a phase 1 quorum would report the votes of a phase 2 quorum. */
export function describeQuorumPair(first: Quorum, second: Quorum): string {
  const both = first & second;
  const [promising, accepting] = [formatQuorum(first), formatQuorum(second)];
  return both === 0
    ? `Promises from ${promising} miss a value chosen by ${accepting}.`
    : `Promises from ${promising} reveal a value chosen by ${accepting}, through ${formatQuorum(both)}.`;
}

/** Toggles a member in the quorum at `index`, and removes empty and duplicate quorums. */
export function toggleMember(
  quorums: readonly Quorum[],
  index: number,
  member: number,
): readonly Quorum[] {
  const changed = quorums
    .map((q, i) => (i === index ? q ^ (1 << member) : q))
    .filter((q) => q !== 0);
  return [...new Set(changed)];
}
