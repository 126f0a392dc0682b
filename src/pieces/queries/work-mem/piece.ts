import { definePiece } from '../../kit/piece.ts';
import { configSchema, type SortConfig, type SortState, sortCourse, sortEngine } from './engine.ts';
import listing from './listing.ts';

type AtFrame = { readonly state: SortState };

const LABELS = {
  full: ({ state }: AtFrame) => state.read > 0,
  done: ({ state }: AtFrame) => state.output.length > 0,
};
const RUN = {
  configSchema,
  describeConfig: ({ capacity }: SortConfig) => ({
    title: `Memory for ${capacity} rows`,
    summary: 'A sort orders 48 rows, and uses the disk if they do not fit in memory.',
  }),
  course: sortCourse,
  labels: LABELS,
  phases: { sort: 0, output: 'done' },
  poster: 'done',
};

export default definePiece({
  ...listing,
  figureTitle: 'An external merge sort',
  engine: sortEngine,
  runs: {
    'work-mem': {
      ...RUN,
      title: '8 of 48 rows fit in memory',
      config: { capacity: 8, mergeOrder: 3 },
      labels: {
        ...LABELS,
        spilled: ({ state }: AtFrame) => state.passes.length > 0,
        runs: ({ state }: AtFrame) => state.passes.length > 0 && state.memory.length === 0,
        buffers: ({ state }: AtFrame) => state.merge !== null,
        taken: ({ state }: AtFrame) => state.merge?.taken.length === 1,
        pass: ({ state }: AtFrame) => state.passes[1]?.length === 2,
        final: ({ state }: AtFrame) => state.merge?.isFinal === true,
      },
      phases: { 'write sorted runs': 0, 'merge on disk': 'buffers', 'final merge': 'final' },
      isNarrated: true,
      opening: {
        from: 10,
        prompt:
          'The sort has spilled all 48 rows, and is merging the runs. How many rows will it write in total?',
        buttonLabel: 'Finish the sort',
      },
      next: { buttonLabel: 'Make room for 47', scenario: 'work-mem-almost', from: 0 },
    },
    'work-mem-almost': {
      ...RUN,
      title: '47 of 48 rows fit in memory',
      summary: 'A sort that lacks memory for one row writes every row to disk.',
      config: { capacity: 47, mergeOrder: 3 },
    },
    'work-mem-enough': {
      ...RUN,
      title: 'All 48 rows fit in memory',
      summary: 'A sort whose input fits in memory writes nothing to disk.',
      config: { capacity: 48, mergeOrder: 3 },
    },
  },
  check: {
    coverage: 'partial',
    part: 'the merge passes',
    reference: 'PostgreSQL 15',
    result:
      'We traced eight sorts that spilled in PostgreSQL 15.18. Starting from each sort’s number of runs and merge order, the simulation has as many runs as PostgreSQL in every pass.',
    limits:
      'The lengths of the runs were not compared, because PostgreSQL counts bytes and the figure counts rows. A real buffer holds many rows, not one. Sorts with LIMIT are not modelled.',
  },
});
