import type { PieceListing } from '../../kit/listing.ts';

const listing: PieceListing = {
  id: 'two-phase-locking',
  title: 'Two-phase locking (2PL), deadlock detection and wound-wait',
  name: 'Two-phase locking',
  tagline: 'Why transactions wait, and deadlock',
  question: 'Transactions keep their locks until they commit. What if they wait for each other?',
  description:
    'Two-phase locking (2PL) step by step: shared and exclusive locks, lock queues, the wait-for graph, deadlock detection and wound-wait.',
  words:
    'two-phase locking, 2PL, wait-for graph, wound-wait, shared lock, exclusive lock, lock queue, deadlock_timeout',
  published: '2026-12-31',
  order: 0,
  topic: 'isolation',
};

export default listing;
