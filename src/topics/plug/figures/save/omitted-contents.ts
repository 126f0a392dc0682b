import {
  clearSelection,
  getOutcomes,
  type SaveState,
  withArrivals,
} from '../../engine/save-state.ts';
import { findArrivals, listWrittenItems } from '../../engine/write-back.ts';

/** Lists the contents that a tile must not call impossible, although the model of ext4's manual may lack them. */
export function listOmittedContents(save: SaveState): readonly (string | null)[] {
  if (save.fileSystem !== 'ext4') return [];
  const start = withArrivals(save, {});
  // The two models number their operations differently, so the writeback is repeated by item.
  let recorded: SaveState = { ...start, fileSystem: 'ext4-recorded' };
  for (const item of listWrittenItems(start, clearSelection(save)))
    recorded = withArrivals(recorded, { ...recorded.arrivals, ...findArrivals(recorded, item) });
  return getOutcomes(recorded).map(({ content }) => content);
}
