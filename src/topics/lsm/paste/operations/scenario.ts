import { type AnyScenario, defineScenario } from '#core/engine.ts';
import { simEngine } from '../../engine/sim/engine.ts';
import { createListPreset } from '../../engine/sim/presets.ts';
import type { ListedOperation } from '../../engine/workloads/types.ts';
import type { CsvWorkload } from './csv.ts';
import { unpackOperations } from './packed.ts';

/** Each operation takes a frame at least, and a run has no more. */
const MAX_PREVIEW_OPERATIONS = 2_000;

/** Returns the first operations, with their keys renumbered by rank if the key space is large. */
function takePreview({ operations, keys }: CsvWorkload): {
  readonly operations: readonly ListedOperation[];
  readonly keys: number;
} {
  const preview = unpackOperations(operations, MAX_PREVIEW_OPERATIONS);
  if (keys <= MAX_PREVIEW_OPERATIONS) return { operations: preview, keys };
  const usedKeys = [...new Set(preview.map(({ key }) => key))].sort((a, b) => a - b);
  const ranks = new Map(usedKeys.map((key, rank) => [key, rank]));
  return {
    operations: preview.map((each) => ({ ...each, key: ranks.get(each.key)! })),
    keys: usedKeys.length,
  };
}

/**
 * Creates a scenario from the first operations of a CSV workload. It cannot be shared as a link.
 */
export function createCsvScenario(workload: CsvWorkload): AnyScenario {
  const { operations, keys } = takePreview(workload);
  return defineScenario(simEngine, {
    ...createListPreset(operations, keys),
    id: 'local-csv',
    title: 'Your operations',
    summary: 'Operations from a file of your own.',
    figures: ['KeyMap', 'Decision'],
    poster: 0,
  });
}
