import { runToEnd, type SlicedTask } from '#core/slices.ts';
import { type ConnectionOutcome, simulateConnection } from '../connect.ts';
import type { PairConfig, PeerId } from '../pair.ts';
import { REMEDIES, type Remedy } from './remedies.ts';

/** Remedy applied to a side, as `nat fix` prints it. `words` is the instruction for the user. */
interface AppliedRemedy {
  readonly remedy: Remedy['id'];
  /** Side that was changed; `null` for a remedy that applies to the pair. */
  readonly side: PeerId | 'both' | null;
  readonly where: Remedy['where'];
  readonly words: string;
}

/** Simulated outcome of a remedy. */
export interface RemedyResult extends AppliedRemedy {
  /** A second remedy, where one alone is not enough. */
  readonly and?: AppliedRemedy;
  readonly outcome: ConnectionOutcome;
  /** Configuration with the remedy applied. */
  readonly config: PairConfig;
}

export interface RemedyReport {
  /** Outcome without any remedy. */
  readonly before: ConnectionOutcome;
  /** Whether the pair lacks a direct path, or loses it in the idle phase. */
  readonly needed: boolean;
  /** Remedies that improve the outcome, and (`fails`) those that do not, each cheapest first. */
  readonly works: readonly RemedyResult[];
  readonly fails: readonly RemedyResult[];
}

const isDirect = ({ path }: ConnectionOutcome): boolean => path !== null && path !== 'relayed';

/** Whether `after` improves on `before`: connected, then direct, then surviving the idle phase. */
export function isBetter(after: ConnectionOutcome, before: ConnectionOutcome): boolean {
  if (!before.connected) return after.connected;
  if (!isDirect(before)) return isDirect(after);
  return before.afterPause === 'lost' && after.afterPause === 'heard';
}

/**
 * Simulates every applicable remedy: on one side first, then on both, and in combinations of two if
 * none suffices. Only the simulated packets decide whether a remedy works.
 */
export function* evaluateRemediesSliced(
  config: PairConfig,
  seed: number,
): SlicedTask<void, RemedyReport> {
  const before = simulateConnection(config, seed);
  const needed = !isDirect(before) || before.afterPause === 'lost';
  if (!needed) return { before, needed, works: [], fails: [] };
  const results: RemedyResult[] = [];
  for (const remedy of REMEDIES) {
    results.push(...tryRemedy(remedy, config, before, seed));
    yield;
  }
  const works = results.filter(({ outcome }) => isBetter(outcome, before));
  const fails = results.filter((each) => !works.includes(each));
  const pairs = works.length > 0 ? [] : yield* tryRemedyPairs(config, before, seed);
  return { before, needed, works: [...works, ...pairs], fails };
}

/** Synchronous form of `evaluateRemediesSliced`. */
export const evaluateRemedies = (config: PairConfig, seed: number): RemedyReport =>
  runToEnd(evaluateRemediesSliced(config, seed));

function tryRemedy(
  remedy: Remedy,
  config: PairConfig,
  before: ConnectionOutcome,
  seed: number,
): readonly RemedyResult[] {
  const { scope, apply } = remedy;
  const play = (side: RemedyResult['side'], changed: PairConfig | null): readonly RemedyResult[] =>
    changed
      ? [
          {
            ...toAppliedRemedy(remedy, side),
            outcome: simulateConnection(changed, seed),
            config: changed,
          },
        ]
      : [];
  if (scope === 'pair') return play(null, apply(config, 'a'));
  const [a, b] = [apply(config, 'a'), apply(config, 'b')];
  const alone = [...play('a', a), ...play('b', b)];
  const enough = alone.some(({ outcome }) => isBetter(outcome, before));
  return enough || !a || !b ? alone : [...alone, ...play('both', apply(a, 'b'))];
}

const toAppliedRemedy = (
  { id, where, instruction }: Remedy,
  side: AppliedRemedy['side'],
): AppliedRemedy => ({
  remedy: id,
  side,
  where,
  words: instruction,
});

/** Two remedies that are enough together; of two pairs the one whose dearer half costs less is first. */
function* tryRemedyPairs(
  config: PairConfig,
  before: ConnectionOutcome,
  seed: number,
): SlicedTask<void, readonly RemedyResult[]> {
  const single = REMEDIES.flatMap((remedy) => {
    const sides = remedy.scope === 'pair' ? [null] : (['a', 'b'] as const);
    return sides.map((side) => ({ remedy, side }));
  });
  const found: RemedyResult[] = [];
  for (const [i, costlier] of single.entries()) {
    const half = costlier.remedy.apply(config, costlier.side ?? 'a');
    if (!half) continue;
    for (const { remedy, side } of single.slice(0, i)) {
      const changed = remedy === costlier.remedy ? null : remedy.apply(half, side ?? 'a');
      if (!changed) continue;
      const outcome = simulateConnection(changed, seed);
      const and = toAppliedRemedy(costlier.remedy, costlier.side);
      if (isBetter(outcome, before)) {
        found.push({ ...toAppliedRemedy(remedy, side), and, outcome, config: changed });
      }
      yield;
    }
  }
  return found;
}
