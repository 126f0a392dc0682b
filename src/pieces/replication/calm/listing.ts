import type { PieceListing } from '../../kit/listing.ts';

const listing: PieceListing = {
  id: 'calm',
  title: 'The CALM theorem: which queries need coordination?',
  name: 'CALM theorem',
  tagline: 'Which answers need no coordination',
  question: 'Some updates have not reached a replica yet. Which answers can it give safely?',
  description:
    'The CALM theorem says that only monotonic problems can be solved consistently without coordination. Deliver cart updates in any order and see why.',
  words:
    'CALM theorem, consistency as logical monotonicity, monotonic query, coordination-free, coordination avoidance, Cuttlefish, replicas give different answers, result changes after late message',
  published: '2026-12-27',
  order: 34,
  topic: 'replication',
};

export default listing;
