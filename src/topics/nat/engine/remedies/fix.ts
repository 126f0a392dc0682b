import { runToEnd, type SlicedTask } from '../../../../lab/slices.ts';
import { connect, type Outcome } from '../connect.ts';
import type { PairConfig, SideId } from '../pair.ts';
import { REMEDIES, type Remedy } from './remedies.ts';

/** A remedy, and whom it is for. */
interface Change {
  readonly remedy: Remedy['id'];
  /** Whose device or program was changed; `null` where it is about both at once. */
  readonly side: SideId | 'both' | null;
  readonly where: Remedy['where'];
  readonly words: string;
}

/** What was changed and played, and what came of it. */
export interface Tried extends Change {
  /** A second remedy, where one alone is not enough. */
  readonly and?: Change;
  readonly outcome: Outcome;
  /** The world that was played. */
  readonly config: PairConfig;
}

export interface Advice {
  /** How they fare as it is. */
  readonly before: Outcome;
  /** They have no way of their own, or it is silent after a pause. */
  readonly needed: boolean;
  /** Cheapest first, both times. */
  readonly works: readonly Tried[];
  readonly fails: readonly Tried[];
}

const direct = ({ path }: Outcome): boolean => path !== null && path !== 'relayed';

/** Whether somebody who has this outcome is better off than with that one. */
export function isBetter(after: Outcome, before: Outcome): boolean {
  if (!before.connected) return after.connected;
  if (!direct(before)) return direct(after);
  return before.afterPause === 'lost' && after.afterPause === 'heard';
}

/**
 * Plays a pair once more with every remedy that changes something. On one side first; where that
 * is not enough on either, on both. Where none is enough, two of them together. A remedy works if
 * its own packets get through, and not else.
 */
export function* fixing(config: PairConfig, seed: number): SlicedTask<void, Advice> {
  const before = connect(config, seed);
  const needed = !direct(before) || before.afterPause === 'lost';
  if (!needed) return { before, needed, works: [], fails: [] };
  const tried: Tried[] = [];
  for (const remedy of REMEDIES) {
    tried.push(...played(remedy, config, before, seed));
    yield;
  }
  const works = tried.filter(({ outcome }) => isBetter(outcome, before));
  const fails = tried.filter((each) => !works.includes(each));
  const pairs = works.length > 0 ? [] : yield* together(config, before, seed);
  return { before, needed, works: [...works, ...pairs], fails };
}

/** The same at once. */
export const fix = (config: PairConfig, seed: number): Advice => runToEnd(fixing(config, seed));

function played(
  remedy: Remedy,
  config: PairConfig,
  before: Outcome,
  seed: number,
): readonly Tried[] {
  const { of, change } = remedy;
  const play = (side: Tried['side'], changed: PairConfig | null): readonly Tried[] =>
    changed
      ? [{ ...changeOf(remedy, side), outcome: connect(changed, seed), config: changed }]
      : [];
  if (of === 'pair') return play(null, change(config, 'a'));
  const [a, b] = [change(config, 'a'), change(config, 'b')];
  const alone = [...play('a', a), ...play('b', b)];
  const enough = alone.some(({ outcome }) => isBetter(outcome, before));
  return enough || !a || !b ? alone : [...alone, ...play('both', change(a, 'b'))];
}

const changeOf = ({ id, where, words }: Remedy, side: Change['side']): Change => ({
  remedy: id,
  side,
  where,
  words,
});

/** Two remedies that are enough together; of two pairs the one whose dearer half costs less is first. */
function* together(
  config: PairConfig,
  before: Outcome,
  seed: number,
): SlicedTask<void, readonly Tried[]> {
  const single = REMEDIES.flatMap((remedy) => {
    const sides = remedy.of === 'pair' ? [null] : (['a', 'b'] as const);
    return sides.map((side) => ({ remedy, side }));
  });
  const found: Tried[] = [];
  for (const [i, dearer] of single.entries()) {
    const half = dearer.remedy.change(config, dearer.side ?? 'a');
    if (!half) continue;
    for (const { remedy, side } of single.slice(0, i)) {
      const changed = remedy === dearer.remedy ? null : remedy.change(half, side ?? 'a');
      if (!changed) continue;
      const outcome = connect(changed, seed);
      const and = changeOf(dearer.remedy, dearer.side);
      if (isBetter(outcome, before)) {
        found.push({ ...changeOf(remedy, side), and, outcome, config: changed });
      }
      yield;
    }
  }
  return found;
}
