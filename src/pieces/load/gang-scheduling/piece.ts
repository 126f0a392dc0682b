import { definePiece } from '../../kit/piece.ts';
import {
  type Cluster,
  type ClusterConfig,
  clusterEngine,
  configSchema,
  isDeadlocked,
  isPending,
  isRunning,
} from './engine.ts';
import listing from './listing.ts';

const CONFIG: ClusterConfig = { workload: 'training', isGang: false, strategy: 'LeastAllocated' };

/** The jobs take turns. If all are stuck, a running job of the training workload finishes. */
function course(cluster: Cluster) {
  const { config, jobs, attempt, rejected } = cluster;
  const order = jobs.map((_, i) => ((attempt?.job ?? -1) + 1 + i) % jobs.length);
  const next = order.find((job) => isPending(cluster, job) && !rejected.includes(job));
  if (next !== undefined) return { type: 'schedule', job: next } as const;
  const running = order.find((job) => isRunning(cluster, job));
  if (running === undefined || rejected.length === 0 || config.workload === 'mixed') return null;
  return { type: 'finish', job: running } as const;
}

type Frame = { readonly state: Cluster };
const end = ({ state }: Frame) => course(state) === null;
const RUN = {
  configSchema,
  describeConfig: () => ({
    title: 'Your settings',
    summary: 'A scheduler binds the pods of several jobs to two nodes with four GPUs each.',
  }),
  course,
  labels: { end },
  phases: { 'pods are placed': 0 },
  poster: 'end',
};

export default definePiece({
  ...listing,
  figureTitle: 'Two nodes, eight GPUs',
  engine: clusterEngine,
  runs: {
    'gang-scheduling-gang': {
      ...RUN,
      title: 'Gang scheduling',
      summary:
        'The scheduler binds all pods of a job or none, so the jobs run one after the other.',
      config: { ...CONFIG, isGang: true },
      labels: { waiting: ({ state }) => state.rejected.length > 0, end },
      opening: {
        from: 1,
        prompt:
          'Job A holds six of the eight GPUs, and job B needs six too. When are B’s pods bound?',
        buttonLabel: 'Place job B',
      },
      next: { buttonLabel: 'Place single pods', scenario: 'gang-scheduling', from: 0 },
    },
    'gang-scheduling': {
      ...RUN,
      title: 'One pod at a time',
      config: CONFIG,
      labels: {
        started: ({ state }) => state.bindings.length === 3,
        deadlock: ({ state }) => isDeadlocked(state),
        end,
      },
      phases: { 'pods are placed': 0, deadlock: 8 },
      opening: {
        from: 'started',
        prompt:
          'Each job needs six of the eight GPUs, and the jobs take turns. Which job starts first?',
        buttonLabel: 'Place the pods',
      },
      next: { buttonLabel: 'Try a large pod', scenario: 'gang-scheduling-fragmented', from: 0 },
    },
    'gang-scheduling-fragmented': {
      ...RUN,
      title: 'Fragmentation',
      summary: 'Two small pods on different nodes leave no room for a large pod.',
      config: { ...CONFIG, workload: 'mixed' },
      next: { buttonLabel: 'Try bin packing', scenario: 'gang-scheduling-packed', from: 0 },
    },
    'gang-scheduling-packed': {
      ...RUN,
      title: 'Bin packing',
      summary: 'Two small pods share one node, so the large pod fits on the other.',
      config: { ...CONFIG, workload: 'mixed', strategy: 'MostAllocated' },
    },
  },
  check: {
    coverage: 'partial',
    part: 'placement of single pods',
    reference: 'kube-scheduler 1.34',
    result:
      'For 246 pods under both scoring strategies, the real scheduler always chose a node with the highest score here, and left the same pods Pending.',
    limits:
      'The real scheduler was configured to score GPUs, and breaks ties at random. No gang scheduler was compared. Priorities, preemption and quotas are left out.',
  },
});
