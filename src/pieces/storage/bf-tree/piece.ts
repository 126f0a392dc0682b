import { type CourseContext, createScriptedCourse } from '#core/engine.ts';
import { definePiece } from '../../kit/piece.ts';
import { configSchema, type TreeConfig, type TreeState, treeEngine } from './engine.ts';
import listing from './listing.ts';

/** Sizes of the first 72 inserts. With scattered keys, record 65 causes the first merge. */
const COUNTS = [1, 1, 1, 5, 24, 32, 1, 7];

function course(state: TreeState, context: CourseContext) {
  const counts = state.config.total === 72 ? COUNTS : [...COUNTS, 36, 36];
  const inserts = counts.map((count) => ({ type: 'insert', count }) as const);
  return createScriptedCourse([...inserts, { type: 'flush' } as const])(state, context);
}

const at =
  (position: number) =>
  ({ index }: { readonly index: number }) =>
    index === position;

const RUN = {
  configSchema,
  describeConfig: ({ order, total }: TreeConfig) => ({
    title: `${total} ${order} keys`,
    summary: 'A B-tree and a Bf-Tree with the same memory receive the same records.',
  }),
  course,
  labels: {
    full: at(2),
    evicted: at(3),
    grown: at(5),
    buffered: at(6),
    merged: at(7),
    flushed: ({ action }: { readonly action: { readonly type: string } | null }) =>
      action?.type === 'flush',
  },
  phases: { 'first 8 records': 0, 'more records': 'grown', merge: 'merged' },
  poster: 'flushed',
};

export default definePiece({
  ...listing,
  figureTitle: 'Two trees, the same memory',
  engine: treeEngine,
  runs: {
    'bf-tree': {
      ...RUN,
      title: 'Scattered keys',
      config: { order: 'scattered', total: 72 },
      opening: {
        from: 'grown',
        prompt:
          'After 32 records, the B-tree has written 30 pages, and the Bf-Tree none. How many will each write for 72?',
        buttonLabel: 'Insert the rest',
      },
      next: { buttonLabel: 'Try sorted keys', scenario: 'bf-tree-sorted', from: 0 },
    },
    'bf-tree-sorted': {
      ...RUN,
      title: 'Sorted keys',
      summary: 'With sorted keys, both trees write each leaf only once.',
      config: { order: 'sorted', total: 72 },
    },
  },
  check: {
    coverage: 'none',
    result:
      'The mini-page sizes and the rule for growing them come from the source and tests of Microsoft’s bf-tree library. The counts of page writes come only from this simulation.',
    limits:
      'The figure ignores reads, leaf splits, the write-ahead log and memory fragmentation. The real library can also keep a busy mini-page for longer, or cache a whole leaf.',
  },
});
