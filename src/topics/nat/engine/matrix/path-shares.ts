import type { DeviceKindId } from '../kinds.ts';
import { cellKey, type MatrixCell } from './types.ts';

/** Device kinds of the modelled population: a hard NAT, and the most common easy one. */
export const HARD_NAT: DeviceKindId = 'symmetric';
export const EASY_NAT: DeviceKindId = 'port-restricted-cone';

/** Share of all peer pairs by path kind, each 0 to 1, summing to 1. */
export interface PathShares {
  readonly direct: number;
  readonly punched: number;
  readonly birthday: number;
  readonly relayed: number;
}

/** Path kinds in drawing order. */
export const PATH_KINDS = ['direct', 'punched', 'birthday', 'relayed'] as const;

/**
 * Computes the path shares of random pairs, each peer independently behind a hard NAT with
 * probability `hard` (0 to 1). Returns `null` until all four cells are simulated.
 */
export function computePathShares(
  cells: Readonly<Record<string, MatrixCell>>,
  hard: number,
): PathShares | null {
  const shares: Record<keyof PathShares, number> = {
    direct: 0,
    punched: 0,
    birthday: 0,
    relayed: 0,
  };
  const peers = [
    { kind: HARD_NAT, share: hard },
    { kind: EASY_NAT, share: 1 - hard },
  ];
  for (const a of peers) {
    for (const b of peers) {
      const cell = cells[cellKey(a.kind, b.kind)];
      if (!cell) return null;
      // Every cell has a relay, so `path` is never `null`.
      shares[cell.outcome.path ?? 'relayed'] += a.share * b.share;
    }
  }
  return shares;
}

export const getUnrelayedShare = ({ direct, punched, birthday }: PathShares): number =>
  direct + punched + birthday;

/** Rounds to whole per cent, but never to 0 or 100 unless exact. */
export function formatPercent(share: number): string {
  const rounded = Math.round(share * 100);
  // Sums of products are seldom exact.
  if (rounded === 100 && share < 1 - 1e-9) return 'over 99%';
  if (rounded === 0 && share > 1e-9) return 'under 1%';
  return `${rounded}%`;
}

/** “91% connect without a relay, 9% are relayed”. */
export function describePathShares(mix: PathShares): string {
  const guessed = mix.birthday > 0 ? `, ${formatPercent(mix.birthday)} by guessing ports` : '';
  const own = `${formatPercent(getUnrelayedShare(mix))} of pairs connect without a relay${guessed}`;
  const rounded = Math.round(getUnrelayedShare(mix) * 100);
  const exact = rounded > 0 && rounded < 100;
  // Rounded each by itself, the two could miss a hundred by one.
  const relayed = exact ? `${100 - rounded}%` : formatPercent(mix.relayed);
  return `${own}; ${relayed} are relayed`;
}
