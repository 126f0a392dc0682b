import { definePiece } from '../../kit/piece.ts';
import { configSchema, groupByCourse, groupByEngine } from './engine.ts';
import listing from './listing.ts';
import type { Query } from './model.ts';

type AtFrame = { readonly state: Query };

const RUN = {
  configSchema,
  describeConfig: () => ({
    title: 'Your GROUP BY',
    summary: 'Three workers and a coordinator look for the key with the most rows.',
  }),
  course: groupByCourse,
  labels: {
    partials: ({ state }: AtFrame) => state.workers.every(({ stage }) => stage !== 'new'),
    reporting: ({ state }: AtFrame) => state.workers.some(({ stage }) => stage === 'sent'),
    sent: ({ state }: AtFrame) => state.workers.every(({ stage }) => stage === 'sent'),
    result: ({ state }: AtFrame) => state.answer !== null,
  },
  phases: { count: 0, report: 'reporting' },
  poster: 'result',
};

const isExchanged = ({ state }: AtFrame): boolean =>
  state.workers.every(({ stage }) => stage === 'exchanged');

export default definePiece({
  ...listing,
  figureTitle: 'Finding the most frequent key',
  engine: groupByEngine,
  runs: {
    'distributed-group-by-exact': {
      ...RUN,
      title: 'Add up all counts',
      summary: 'Each worker counts its own rows, and the coordinator adds up the counts.',
      config: { strategy: 'all', rareKeys: 0 },
      opening: {
        from: 'reporting',
        prompt:
          'Each worker has a different top key, and worker 1 has sent its counts. Which key is most frequent overall?',
        buttonLabel: 'Add up the counts',
      },
      next: { buttonLabel: 'Send only top keys', scenario: 'distributed-group-by', from: 3 },
    },
    'distributed-group-by': {
      ...RUN,
      title: 'Top key of each worker',
      config: { strategy: 'top1', rareKeys: 0 },
      opening: {
        from: 'partials',
        prompt:
          'Each worker has counted its rows, and will send only its largest count. Will the answer be correct?',
        buttonLabel: 'Send the counts',
      },
      next: { buttonLabel: 'Try a shuffle', scenario: 'distributed-group-by-shuffle', from: 3 },
    },
    'distributed-group-by-top-two': {
      ...RUN,
      title: 'Top two keys of each worker',
      summary: 'A higher limit finds this winner, but guarantees nothing for other data.',
      config: { strategy: 'top2', rareKeys: 0 },
    },
    'distributed-group-by-all': {
      ...RUN,
      title: 'All counts, many keys',
      summary: 'With all counts the answer is correct, but the coordinator has to hold every key.',
      config: { strategy: 'all', rareKeys: 20 },
    },
    'distributed-group-by-shuffle': {
      ...RUN,
      title: 'Shuffle first',
      summary: 'After a shuffle each key is on one worker, so each worker’s top key is enough.',
      config: { strategy: 'shuffle', rareKeys: 20 },
      labels: { ...RUN.labels, exchanged: isExchanged },
      phases: { count: 0, shuffle: 4, report: 'reporting' },
    },
    'distributed-group-by-top-three': {
      ...RUN,
      title: 'Top three in parallel',
      summary:
        'After a shuffle each worker sorts its totals, and the coordinator merges the lists.',
      config: { strategy: 'merge', rareKeys: 20 },
      labels: {
        ...RUN.labels,
        exchanged: isExchanged,
        sorted: ({ state }: AtFrame) => state.workers.every(({ stage }) => stage === 'sorted'),
        merging: ({ state }: AtFrame) => state.merged.length > 0,
      },
      phases: { count: 0, shuffle: 4, sort: 'sorted', merge: 'merging' },
      opening: {
        from: 'exchanged',
        prompt:
          'After the shuffle, each key’s total is on one worker. Which three keys have the most rows?',
        buttonLabel: 'Sort and merge',
      },
    },
    'distributed-group-by-sharded': {
      ...RUN,
      title: 'No shuffle needed',
      summary: 'The table is already sharded by key, so the planner removes the shuffle.',
      config: { strategy: 'sharded', rareKeys: 20 },
      labels: { ...RUN.labels, planned: ({ state }: AtFrame) => state.isPlanned },
      phases: { plan: 0, count: 2, report: 'reporting' },
      opening: {
        from: 0,
        prompt:
          'This table stores all rows with the same key on one worker. Does the query still need its shuffle?',
        buttonLabel: 'Plan and run',
      },
    },
  },
  check: {
    coverage: 'partial',
    part: 'the answers',
    reference: 'DuckDB',
    result:
      'We tested the figure’s table, with and without rare keys, and 40 random tables. Sending all counts, shuffling, sharding and merging the top three all match DuckDB’s plain GROUP BY. Sending the top one or two keys matches DuckDB with the same limit per worker.',
    limits:
      'DuckDB ran in one process. The plans and the numbers of counts sent were not compared with a real system, and QuestDB was not run.',
  },
});
