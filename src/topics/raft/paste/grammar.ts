import { type Grammar, markCauses, type Visualization } from '#paste/reading.ts';
import { type ClusterConfig, MAX_MEMBERS } from '../engine/status/members.ts';
import topicErrors from '../errors.ts';
import { reportAlarms } from './alarms.ts';
import { assembleCluster } from './assemble.ts';
import { CLIENT_ERRORS } from './client-errors.ts';
import { reportCluster, reportMemberList } from './cluster.ts';
import { composeAnswer } from './compose.ts';
import { type Evidence, filterFacts, listFactLines } from './evidence.ts';
import { reportHashes } from './hashes.ts';
import { reportHealth } from './health.ts';
import { isRaftLine, parseText } from './parse.ts';
import type { Report } from './report.ts';
import { listLimits } from './scope.ts';
import { reportServerLog } from './server-log.ts';
import { SIGNATURES } from './signatures.ts';

/** Column and field names, commands, and the sentences of a healthy cluster. */
const OWN_PHRASES =
  /ERRORS?(?= *(?:[|│,]|$))|RAFT APPLIED INDEX|PERCENTAGE NOT IN USE|DOWNGRADE TARGET VERSION|"[Ee]rrors?"(?= ?:)|\b(?:etcdctl|kubectl|docker|crictl)\b.*|cluster is healthy|got healthy result from|successfully committed proposal|(?:elected|became|changed) leader|at term|added to cluster|Finished defragmenting etcd member/g;

/** IDs of cluster-wide errors; other errors only explain a status. */
const ALARMS = ['no-space', 'corrupt'];

/** Reports the client errors that no other report explains. */
function reportClientErrors(evidence: Evidence, reports: readonly Report[]): readonly Report[] {
  const ids = new Set(filterFacts(evidence, 'refusal').map(({ id }) => id));
  const explained = new Set(reports.flatMap(({ findings }) => findings.map(({ id }) => id)));
  const isOnly = reports.length === 0;
  // A time-out beside an error with a cause is its consequence.
  const unexplained = CLIENT_ERRORS.filter(({ id }) => ids.has(id) && !explained.has(id)).filter(
    ({ id }) => (isOnly && ids.size === 1) || id !== 'timeout',
  );
  return unexplained.map(({ id, verdict, message, help, missing }) => ({
    findings: [
      {
        ...{ id, tone: isOnly || ALARMS.includes(id) ? 'bad' : 'watch', verdict, message, help },
        lines: listFactLines(evidence, 'refusal', (refusal) => refusal.id === id),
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

function collectReports(evidence: Evidence, cluster: Report | null): readonly Report[] {
  const has = (kind: Parameters<typeof filterFacts>[1]) => filterFacts(evidence, kind).length > 0;
  const parts = [
    ...(cluster ? [cluster] : []),
    ...(has('listed') && !cluster ? [reportMemberList(evidence)] : []),
    ...(cluster ? [] : reportAlarms(evidence)),
    ...(has('hash') ? [reportHashes(evidence)] : []),
    ...(has('health') ? [reportHealth(evidence)] : []),
    ...reportServerLog(evidence),
  ];
  return [...parts, ...reportClientErrors(evidence, parts)];
}

/**
 * Returns the cluster figure; `null` if members may be missing, none answered, or there are too
 * many.
 */
const createVisualization = (config: ClusterConfig, { unknown }: Evidence): Visualization | null =>
  unknown.rows.length === 0 &&
  config.members.some(({ answered }) => answered) &&
  config.members.length <= MAX_MEMBERS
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
  isLog: true,
  topicErrors,
  recognises: isRaftLine,
  signatures: SIGNATURES,
  ownPhrases: OWN_PHRASES,
  *read(text) {
    const { evidence, lines } = yield* parseText(text);
    const assembled = assembleCluster(evidence);
    const { config } = assembled;
    const isStatus =
      filterFacts(evidence, 'status').length + filterFacts(evidence, 'silent').length > 0;
    const cluster = isStatus ? reportCluster(assembled, evidence) : null;
    const { causes, ...answer } = composeAnswer(
      collectReports(evidence, cluster),
      evidence.unknown,
    );
    return {
      ...answer,
      cannotShow: listLimits(evidence),
      lines: markCauses(lines, causes),
      visualization: createVisualization(config, evidence),
    };
  },
};
