import type { Simulator } from '#core/topic.ts';

export const simulator: Simulator = {
  figure: 'Simulator',
  presets: [
    'empty',
    'store',
    'write-path',
    'crash',
    'reads',
    'lookups',
    'one-compaction',
    'tombstones',
    'resurrected',
  ],
  description:
    'Put, get and delete keys in an LSM tree, crash it, and follow every entry through the WAL, the memtable, flushes and compactions.',
};
