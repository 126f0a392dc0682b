import { definePiece } from '../../kit/piece.ts';
import { configSchema, type GroupConfig, groupEngine, KEYS } from './engine.ts';
import listing from './listing.ts';

const produce = (...keys: readonly (typeof KEYS)[number][]) =>
  ({ type: 'produce', key: keys.map((key) => KEYS.indexOf(key)) }) as const;

const RUN = {
  configSchema,
  config: { consumers: 2 },
  describeConfig: ({ consumers }: GroupConfig) => ({
    title: `A group of ${consumers} consumers`,
    summary: 'A producer writes messages with keys to Kafka, and a consumer group reads them.',
  }),
} as const;

export default definePiece({
  ...listing,
  figureTitle: 'A topic and its consumer group',
  engine: groupEngine,
  runs: {
    'kafka-partitions-order': {
      ...RUN,
      title: 'Order by key',
      script: {
        produced: [produce('b', 'a', 'b')],
        ordered: [{ type: 'process', partition: [1, 2, 2] }],
        added: [produce('b'), { type: 'addPartition' }],
        split: [produce('b')],
        reordered: [{ type: 'process', partition: [0, 2] }],
      },
      phases: { produce: 0, process: 4, 'add a partition': 'added' },
      poster: 'reordered',
      storyPause: 'ordered',
      isNarrated: true,
      opening: {
        from: 7,
        prompt:
          'Every message with key b has gone to partition P2, in order. Does that order survive adding a partition?',
        buttonLabel: 'Add partition P3',
      },
      next: { buttonLabel: 'Drain P2 first', scenario: 'kafka-partitions-drained', from: 0 },
    },
    'kafka-partitions': {
      ...RUN,
      title: 'A new partition breaks the order',
      script: {
        produced: [produce('d', 'b', 'a')],
        waiting: [{ type: 'process', partition: [1, 2] }],
        added: [{ type: 'addPartition' }],
        split: [produce('b')],
        reordered: [{ type: 'process', partition: [0, 2] }],
      },
      phases: { produce: 0, process: 4, 'add a partition': 'added' },
      poster: 'reordered',
      opening: {
        from: 'waiting',
        prompt:
          'Message b1 waits in P2. If we add a partition, can the next message, b2, be processed first?',
        buttonLabel: 'Follow key b',
      },
      next: { buttonLabel: 'Drain P2 first', scenario: 'kafka-partitions-drained', from: 5 },
    },
    'kafka-partitions-drained': {
      ...RUN,
      title: 'Drain, then add a partition',
      summary: 'Order is kept if the consumers process all stored messages before keys move.',
      script: {
        drained: [produce('d', 'b', 'a'), { type: 'process', partition: [1, 2, 2] }],
        ordered: [{ type: 'addPartition' }, produce('b'), { type: 'process', partition: 0 }],
      },
      phases: { produce: 0, drain: 4, 'add a partition': 7 },
      poster: 'ordered',
    },
    'kafka-partitions-crash': {
      ...RUN,
      title: 'A crash repeats a message',
      summary:
        'After a consumer crashes, the new owner of its partition starts at the committed offset.',
      script: {
        committed: [produce('f', 'f', 'd'), { type: 'process', partition: 0 }, { type: 'commit' }],
        crashed: [
          { type: 'process', partition: 0 },
          { type: 'crash', consumer: 0 },
        ],
        rebalanced: [{ type: 'process', partition: 2 }, { type: 'timeout' }],
        duplicate: [{ type: 'process', partition: 0 }],
      },
      phases: { produce: 0, process: 4, crash: 'crashed' },
      poster: 'duplicate',
    },
  },
  check: {
    coverage: 'partial',
    part: 'key hashing and partition assignment',
    reference: 'KafkaJS and kafka-python',
    result:
      'For each of 1,006 keys, the figure picks the same partition as KafkaJS 2.2.4. We tested three and four partitions. In eight test cases, the figure assigns partitions to consumers as the range strategy of kafka-python 2.0.2 does.',
    limits:
      'No Kafka broker was run, so commits and rebalances were not compared. Replicas and incremental rebalancing are not modelled.',
  },
});
