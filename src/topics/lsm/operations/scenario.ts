import { type AnyScenario, defineScenario } from '../../../lab/engine.ts';
import { simEngine } from '../engine/sim/engine.ts';
import { listMiniature } from '../engine/sim/miniatures.ts';
import type { ListedOperation } from '../engine/workloads/types.ts';
import type { CsvWorkload } from './csv.ts';
import { unpack } from './packed.ts';

/** Each operation takes a frame at least, and a run has no more. */
const MOST_SHOWN = 2_000;

/** The beginning of operations; where they have more keys than a picture, over its own keys alone. */
function beginningOf({ operations, keys }: CsvWorkload): {
  readonly operations: readonly ListedOperation[];
  readonly keys: number;
} {
  const shown = unpack(operations, MOST_SHOWN);
  if (keys <= MOST_SHOWN) return { operations: shown, keys };
  const own = [...new Set(shown.map(({ key }) => key))].sort((a, b) => a - b);
  const ranks = new Map(own.map((key, rank) => [key, rank]));
  return {
    operations: shown.map((each) => ({ ...each, key: ranks.get(each.key)! })),
    keys: own.length,
  };
}

/** The beginning of a reader's own operations. No link can hold them. */
export function csvScenario(workload: CsvWorkload): AnyScenario {
  const { operations, keys } = beginningOf(workload);
  return defineScenario(simEngine, {
    ...listMiniature(operations, keys),
    id: 'local-csv',
    title: 'Your operations',
    summary: 'Operations from a file of your own.',
    figures: ['KeyMap', 'Decision', 'Merge'],
    poster: 0,
  });
}
