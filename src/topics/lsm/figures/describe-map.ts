import type { Description } from '#drawing/description.svelte.ts';
import type { MapExtent, MapFile, MapView } from './map-view.ts';

/** Meaning of each tone of a file. */
export const LEGEND = {
  active: 'compaction input',
  calm: 'SSTable, over its key range',
  fresh: 'new SSTable',
  danger: 'tombstone',
} as const;

function describeFile({ number, tone, probe }: MapFile): readonly string[] {
  if (probe) return [`#${number} (lookup step ${probe.order}${probe.isHit ? ', found' : ''})`];
  return tone === 'calm' ? [] : [`#${number} (${LEGEND[tone]})`];
}

/** Describes the memtables and levels of a key map, for screen readers. */
export function describeMap(view: MapView, extent: MapExtent): Description {
  return {
    ...Object.fromEntries(
      view.memory.map(({ note }, i) => [i === 0 ? 'Memtable' : 'Immutable memtable', note]),
    ),
    Key: view.key?.text,
    Compaction: view.merge && [view.merge.note, view.merge.text].filter(Boolean).join('; '),
    Levels: [
      ['Level', 'Contents', 'SSTables in this step'],
      ...view.levels
        .slice(0, extent.levels)
        .map(({ level, note, files, tombstoneNote }) => [
          `L${level}`,
          [note, tombstoneNote].filter(Boolean).join('; ') || 'empty',
          files.flatMap(describeFile).join(', ') || 'none',
        ]),
    ],
  };
}
