import { isSound, specInvariants } from '../spec/invariants.ts';
import type { GameState } from './types.ts';

/**
 * Invariants of the specification, applied to `spec`. With a disabled rule or disjoint quorums only
 * agreement is checked, since the others fail before the violation that the figure is meant to
 * show.
 */
export const invariants: Readonly<Record<string, (state: GameState) => string | null>> =
  Object.fromEntries(
    Object.entries(specInvariants).map(([name, check]) => [
      name,
      ({ spec }: GameState) => {
        if (name !== 'agreement' && !isSound(spec.board)) return null;
        // The player puts its own full stop.
        return check(spec)?.replace(/\.$/, '') ?? null;
      },
    ]),
  );
