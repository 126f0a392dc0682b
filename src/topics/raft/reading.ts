import { type Grammar, markCauses, type Visualization } from '../../reading/reading.ts';
import { type ClusterConfig, MOST_MEMBERS } from './engine/status/members.ts';
import { alarmParts } from './reading/alarms.ts';
import { assembleCluster } from './reading/assemble.ts';
import { clusterPart, listPart } from './reading/cluster.ts';
import { composeAnswer } from './reading/compose.ts';
import { type Evidence, factsOf, linesOf } from './reading/evidence.ts';
import { foreignPart } from './reading/foreign.ts';
import { healthPart } from './reading/health.ts';
import { isRaftLine, parsing } from './reading/parse.ts';
import type { Part } from './reading/part.ts';
import { REFUSALS } from './reading/refusals.ts';
import { logParts } from './reading/server-log.ts';

/** Errors that tell of the whole cluster; others are causes of what the statuses tell. */
const ALARMS = ['no-space', 'corrupt'];

/** Errors of clients, apart from those that the other parts explain already. */
function refusalParts(evidence: Evidence, known: readonly Part[]): readonly Part[] {
  const ids = new Set(factsOf(evidence, 'refusal').map(({ id }) => id));
  const explained = new Set(known.flatMap(({ findings }) => findings.map(({ id }) => id)));
  const isOnly = known.length === 0;
  // A time-out beside an error with a cause is its consequence.
  const some = REFUSALS.filter(({ id }) => ids.has(id) && !explained.has(id)).filter(
    ({ id }) => (isOnly && ids.size === 1) || id !== 'timeout',
  );
  return some.map(({ id, verdict, says, help, missing }) => ({
    findings: [
      {
        ...{ id, tone: isOnly || ALARMS.includes(id) ? 'bad' : 'watch', verdict, says, help },
        lines: linesOf(evidence, 'refusal', (refusal) => refusal.id === id),
      },
    ],
    facts: {
      ...(id === 'no-space' ? { alarm: 'NOSPACE' } : id === 'corrupt' ? { alarm: 'CORRUPT' } : {}),
      ...(id === 'member-list-failed'
        ? { answered: 0, cause: 'no leader, or 127.0.0.1 not reached' }
        : {}),
    },
    missing: [missing],
  }));
}

function partsOf(evidence: Evidence, cluster: Part | null): readonly Part[] {
  const has = (kind: Parameters<typeof factsOf>[1]) => factsOf(evidence, kind).length > 0;
  const parts = [
    ...(cluster ? [cluster] : []),
    ...(has('listed') && !cluster ? [listPart(evidence)] : []),
    ...(cluster ? [] : alarmParts(evidence)),
    ...(has('health') ? [healthPart(evidence)] : []),
    ...logParts(evidence),
    ...(has('foreign') ? [foreignPart(evidence)] : []),
  ];
  return [...parts, ...refusalParts(evidence, parts)];
}

/** A picture counts the members, so that it needs all of them. */
const shownBy = (config: ClusterConfig, { unknown }: Evidence): Visualization | null =>
  unknown.rows.length === 0 &&
  config.members.some(({ answered }) => answered) &&
  config.members.length <= MOST_MEMBERS
    ? { scenario: 'your-cluster', config, frame: 'first' }
    : null;

export const reading: Grammar = {
  samples: [
    {
      name: 'etcdctl endpoint status',
      text: 'https://192.0.2.11:2379, 8211f1d0f64f3269, 3.5.21, 25 MB, true, false, 7, 90210, 90210,',
    },
    {
      name: 'etcdctl member list',
      text: '8211f1d0f64f3269, started, infra1, https://192.0.2.11:2380, https://192.0.2.11:2379, false',
    },
    {
      name: 'the log of an etcd server',
      text: '{"level":"warn","msg":"slow fdatasync","took":"1.4s","expected-duration":"1s"}',
    },
  ],
  maxBytes: 20e6,
  recognises: isRaftLine,
  *read(text) {
    const { evidence, lines } = yield* parsing(text);
    const assembled = assembleCluster(evidence);
    const { config } = assembled;
    const isStatus = factsOf(evidence, 'status').length + factsOf(evidence, 'silent').length > 0;
    const cluster = isStatus ? clusterPart(assembled, evidence) : null;
    const { causes, ...answer } = composeAnswer(partsOf(evidence, cluster), evidence.unknown);
    return {
      ...answer,
      lines: markCauses(lines, causes),
      visualization: shownBy(config, evidence),
    };
  },
};
