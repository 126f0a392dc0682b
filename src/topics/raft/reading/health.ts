import { formatList } from '../../../lab/format.ts';
import { majorityOf, namesOf } from '../engine/status/members.ts';
import { isAddress } from './columns.ts';
import { type Evidence, factsOf, type HealthCheck } from './evidence.ts';
import { type LocatedFinding, oneOrList, type Part } from './part.ts';
import { REFUSALS } from './refusals.ts';

/** The answer of one endpoint, and the line that it stands in. */
type LocatedCheck = HealthCheck & { readonly line: number };

/** Errors that say nothing of the member’s health: the question was refused. */
const NOT_ASKED = ['user', 'permission', 'certificate'];

const refusalOf = ({ error }: HealthCheck) => REFUSALS.find(({ form }) => form.test(error));

const ASK = (endpoints: string) =>
  `Who leads, how large the databases are, and alarms: etcdctl --endpoints=${endpoints} endpoint status -w table.`;

function answered(names: readonly string[], checks: readonly LocatedCheck[]): LocatedFinding {
  const up = names.filter((_, i) => checks[i]!.healthy);
  const down = names.filter((_, i) => !checks[i]!.healthy);
  const needed = majorityOf(names.length);
  const spare = up.length - needed;
  const lines = checks.filter(({ healthy }) => !healthy).map(({ line }) => line);
  if (names.length === 1) {
    return {
      ...{ id: 'health', tone: up.length === 1 ? 'good' : 'bad', lines },
      verdict: up.length === 1 ? 'The cluster has a leader.' : 'No leader was reached.',
      says:
        up.length === 1
          ? `${names[0]} answered a read through the leader, so there is one.`
          : `${names[0]} could not be read through a leader: it is not reached, or it knows none.`,
      help: 'Ask it and the others for their status, which needs no leader.',
    };
  }
  if (up.length === 0) {
    return {
      ...{ id: 'health', tone: 'bad', verdict: 'No leader was reached.', lines },
      says: `None of the ${names.length} endpoints asked could be read through a leader: none of them is reached, or nobody leads.`,
      help: 'Ask each of them for its status, which needs no leader.',
    };
  }
  if (down.length === 0) {
    return {
      ...{ id: 'health', tone: 'good', verdict: 'Nothing is wrong in this check.' },
      says: `All ${names.length} endpoints answered a read through the leader, so there is one. Whether a put is accepted, this check does not tell in every version.`,
      help: '',
    };
  }
  const reserve =
    spare > 0 ? `${spare} more may fail` : 'no more may fail, or nothing can be written';
  return {
    ...{ id: 'health', tone: spare > 0 ? 'watch' : 'bad', lines },
    verdict: 'Not every member answers.',
    says: `${up.length} of ${names.length} answered a read through the leader, so there is one; ${formatList(down)} did not. If these are all voters, ${reserve}.`,
    help: `Find out why ${formatList(down)} did not answer: is etcd running there, and what does its log say? “unhealthy cluster” is only what etcdctl prints when any one fails.`,
  };
}

/** Learners answer no reads, so that this check cannot ask them. */
const learnersOnly = (learners: readonly HealthCheck[]): Part => ({
  findings: [
    {
      ...{ id: 'learner', tone: 'good', verdict: 'A learner cannot be checked so.' },
      says: `${formatList(namesOf(learners))} ${learners.length === 1 ? 'is a learner' : 'are learners'}, which this check cannot ask.`,
      help: '',
    },
  ],
  facts: { learner: oneOrList(namesOf(learners)), healthy: 'not known' },
  missing: [ASK(learners.map(({ endpoint }) => endpoint).join(','))],
});

/** What etcdctl endpoint health tells. */
export function healthPart(evidence: Evidence): Part {
  // Version 2 of etcdctl tells of health and of members in one answer.
  const isOld = factsOf(evidence, 'listed').some(({ member }) => member.leads !== null);
  const byEndpoint = new Map(
    factsOf(evidence, 'health').map(({ check, line }) => [check.endpoint, { ...check, line }]),
  );
  const all = [...byEndpoint.values()];
  const learners = all.filter(({ error }) => /not supported for learner/.test(error));
  const checks = all.filter((check) => !learners.includes(check));
  if (checks.length === 0) return learnersOnly(learners);
  const isNamed = checks.length > 0 && checks.every(({ endpoint }) => isAddress(endpoint));
  const endpoints = isNamed ? checks.map(({ endpoint }) => endpoint).join(',') : 'A,B,C';
  const names = namesOf(checks);
  const alarms = checks.flatMap(({ error }) => /\b(NOSPACE|CORRUPT)\b/.exec(error)?.[1] ?? []);
  const refused = checks.map(refusalOf).find((refusal) => NOT_ASKED.includes(refusal?.id ?? ''));
  const healthy = checks.filter((check) => check.healthy).length;
  if (refused && healthy === 0) {
    const { error, line } = checks.find((check) => refusalOf(check) === refused)!;
    const { id, verdict, says, help } = refused;
    return {
      findings: [{ ...{ id, verdict, says, help }, tone: 'watch', lines: [line] }],
      facts: { cause: refused.form.exec(error)![0], healthy: 'not known' },
      missing: [refused.missing],
    };
  }
  if (alarms.length > 0) {
    const isFull = alarms[0] === 'NOSPACE';
    const refusal = REFUSALS.find(({ id }) => id === (isFull ? 'no-space' : 'corrupt'))!;
    const answering = checks.filter(({ healthy: is, error }) => is || /alarm/i.test(error)).length;
    const why = isFull
      ? 'some database has reached its quota, so every put is refused'
      : 'one member is reported to hold other data than the rest, so every write is refused';
    return {
      findings: [
        {
          ...{ id: refusal.id, tone: 'bad', verdict: refusal.verdict },
          lines: checks
            .filter(({ error }) => /\b(?:NOSPACE|CORRUPT)\b/.test(error))
            .map(({ line }) => line),
          says: `${answering === checks.length ? `All ${answering}` : `${answering} of ${checks.length}`} members answer. They count as unhealthy because of an alarm: ${why}.`,
          help: refusal.help,
        },
      ],
      facts: { answering, alarm: alarms[0] },
      missing: [refusal.missing],
    };
  }
  const down = names.filter((_, i) => !checks[i]!.healthy);
  return {
    findings:
      isOld && down.length === 0
        ? [
            {
              ...{ id: 'health', tone: 'good', verdict: 'Nothing is wrong in this check.' },
              ...{ says: `All ${healthy} are healthy.`, help: '' },
            },
          ]
        : [
            answered(names, checks),
            ...(learners.length > 0 ? learnersOnly(learners).findings : []),
          ],
    facts: {
      healthy,
      ...(down.length > 0 ? { unhealthy: oneOrList(down) } : {}),
      ...(healthy > 0 ? { mayFail: Math.max(0, healthy - majorityOf(checks.length)) } : {}),
    },
    missing: isOld ? [] : [ASK(endpoints)],
  };
}
