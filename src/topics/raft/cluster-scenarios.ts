import { type AnyScenario, defineScenario } from '../../lab/engine.ts';
import { type ClusterState, clusterEngine } from './engine/status/engine.ts';
import { clusterShape, type Member, silentMember } from './engine/status/members.ts';

/** As etcd 3.4.16 said it: `compared/status` has the tables. */
const member = (
  endpoint: string,
  id: string,
  role: 'leader' | 'voter' | 'learner',
  term: number,
  index: number,
  errors = '',
): Member => ({
  ...{ endpoint, id, version: '3.4.16', term, index, applied: index, errors, answered: true },
  ...{ leads: role === 'leader', learner: role === 'learner' },
});

const [ONE, TWO, THREE, FOUR] = [
  ['10.0.0.11:2379', '9e80988e833ccb43'],
  ['10.0.0.12:2379', 'abdc532bc0516b2d'],
  ['10.0.0.13:2379', 'a10d8f7920cc71c7'],
  ['10.0.0.14:2379', '25f909cff72cb77a'],
] as const;

const cluster = (told: {
  readonly id: string;
  readonly title: string;
  readonly summary: string;
  readonly says: string;
  readonly press: string;
  readonly members: readonly Member[];
}): AnyScenario => {
  const { members, says, press, ...words } = told;
  return defineScenario(clusterEngine, {
    ...words,
    config: { members },
    configSchema: clusterShape,
    describeConfig: ({ members: { length } }) => ({
      title: 'An etcd cluster',
      summary: `What etcdctl printed of ${length === 1 ? 'one member' : `${length} members`}, and what it means.`,
    }),
    course: ({ findings, said }: ClusterState) =>
      said < findings.length ? ({ type: 'next' } as const) : null,
    maxFrames: 60,
    labels: {
      start: ({ index }) => index === 0,
      first: ({ index }) => index === 1,
      end: ({ state }) => state.said === state.findings.length,
    },
    opening: { from: 'start', prompt: says, buttonLabel: press },
    figures: ['Cluster'],
    isVariant: words.id !== 'your-cluster',
    poster: 'first',
  });
};

/** Another cluster, all on one machine. Each member names the alarms of all. */
const FULL = [
  ['127.0.0.1:12379', 'ddd67b312462fd7b'],
  ['127.0.0.1:32379', '628170c800dbcee'],
  ['127.0.0.1:22379', '9e737febb6b99eee'],
] as const;
const NO_SPACE = FULL.map(([, id]) => `memberID:${BigInt(`0x${id}`)} alarm:NOSPACE`).join(' , ');

/** The one that readers bring their own to comes first. */
export const clusterScenarios: readonly AnyScenario[] = [
  cluster({
    id: 'your-cluster',
    title: 'An etcd cluster with two leaders',
    summary: 'Paste what etcdctl says of your cluster, and hear what it means and what to do.',
    says: 'etcdctl endpoint status says “true” twice under IS LEADER. Which of the two leads?',
    press: 'Read the table',
    members: [
      member(...ONE, 'leader', 4, 16),
      member(...TWO, 'voter', 4, 16),
      member(...THREE, 'leader', 3, 14),
    ].map((each) => ({ ...each, clusterId: '4365663369978921323' })),
  }),
  cluster({
    id: 'etcd-learner',
    title: 'An etcd cluster with a learner',
    summary: 'The fourth member copies the log, and has no vote yet.',
    says: 'Four members, and one of them is a learner. What is it good for?',
    press: 'Read the table',
    members: [
      member(...ONE, 'leader', 4, 18),
      member(...TWO, 'voter', 4, 18),
      member(...THREE, 'voter', 4, 18),
      member(...FOUR, 'learner', 4, 18),
    ],
  }),
  cluster({
    id: 'etcd-even',
    title: 'An etcd cluster of four',
    summary: 'Four voters bear one failure, as three do.',
    says: 'Four members vote. Is that safer than three?',
    press: 'Count the votes',
    members: [
      member(...ONE, 'leader', 4, 19),
      member(...TWO, 'voter', 4, 19),
      member(...THREE, 'voter', 4, 19),
      member(...FOUR, 'voter', 4, 19),
    ],
  }),
  cluster({
    id: 'etcd-one-silent',
    title: 'An etcd cluster that lost one of four',
    summary: 'Three of four voters are left, which is just a majority.',
    says: 'One of four members does not answer. How many more may fail?',
    press: 'Count the votes',
    members: [
      member(...ONE, 'leader', 4, 19),
      member(...THREE, 'voter', 4, 19),
      member(...FOUR, 'voter', 4, 19),
      silentMember(TWO[0]),
    ],
  }),
  cluster({
    id: 'etcd-full',
    title: 'An etcd cluster that is full',
    summary: 'Each write is refused with “database space exceeded”, and the leader is well.',
    says: 'Writes fail with “database space exceeded”. All three members answer, and one leads. What now?',
    press: 'Read the table',
    members: [
      member(...FULL[0], 'leader', 2, 16, NO_SPACE),
      member(...FULL[2], 'voter', 2, 16, NO_SPACE),
      member(...FULL[1], 'voter', 2, 16, NO_SPACE),
    ],
  }),
];
