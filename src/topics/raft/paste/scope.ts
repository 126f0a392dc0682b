import { listComparable } from '../engine/status/consistency.ts';
import { type ClusterConfig, reportsAlarms } from '../engine/status/members.ts';
import { type Evidence, filterFacts } from './evidence.ts';
import type { Report } from './report.ts';

/** What each kind of output leaves open, by the kind of fact in its lines. */
const LIMITS = [
  ['status', 'A status cannot show slow disks, earlier elections, or whether a write commits now.'],
  ['listed', 'A member list cannot show which members are running.'],
  [
    'health',
    'A health check cannot show intermittent failures, or whether the members hold the same data.',
  ],
  [
    'hash',
    'Hashes cannot show differences after the hashed revision, or data that every member has lost.',
  ],
] as const;
const LOG_LIMIT =
  'A member’s log cannot show the state of the other members, or what happened after its last line.';

export const listLimits = (evidence: Evidence): readonly string[] => [
  ...LIMITS.flatMap(([kind, limit]) => (filterFacts(evidence, kind).length > 0 ? limit : [])),
  ...(evidence.events.size > 0 ? [LOG_LIMIT] : []),
];

/** Lists what the statuses of a cluster allow to check, and what they leave open. */
export function describeScope(
  { members, listed }: ClusterConfig,
  evidence: Evidence,
): Pick<Report, 'checked' | 'assumptions'> {
  const answered = members.filter((member) => member.answered);
  const hasRevisions = listComparable(members).length === answered.length;
  const fields = {
    leadership: answered.every(({ leads }) => leads !== null),
    'Raft terms and indexes': answered.every(({ term, index }) => term !== null && index !== null),
    revisions: hasRevisions,
    alarms: !evidence.isTruncated && answered.every(reportsAlarms),
    'database sizes': answered.every(({ dbSize }) => dbSize !== undefined),
    versions: answered.every(({ version }) => version !== ''),
  };
  const names = Object.entries(fields).flatMap(([name, isKnown]) => (isKnown ? name : []));
  const subject = answered.length === 1 ? 'one member' : `${answered.length} members`;
  const comparison = `${hasRevisions ? '' : 'the revisions in etcdctl endpoint status -w json, and '}etcdctl endpoint hashkv --cluster`;
  return {
    checked: names.length > 0 ? [`the status of ${subject}: ${names.join(', ')}`] : [],
    assumptions: [
      ...(listed ? [] : ['The cluster has no other voting members.']),
      ...(filterFacts(evidence, 'hash').length > 0 || answered.length < 2
        ? []
        : [
            `A status cannot show that the members hold the same data. For that, compare ${comparison}.`,
          ]),
    ],
  };
}
