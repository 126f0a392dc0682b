import { formatList } from '../../../lab/format.ts';
import { isOneCluster, leadersIn, startedAlone } from '../engine/status/finding.ts';
import { findingsIn } from '../engine/status/findings.ts';
import { type Member, namesOf, reportsAlarms } from '../engine/status/members.ts';
import { gapOf } from '../engine/status/progress.ts';
import { type AssembledCluster, listedMembers } from './assemble.ts';
import { causeLines } from './causes.ts';
import { clusterFacts } from './cluster-facts.ts';
import { type Evidence, factsOf, linesOf } from './evidence.ts';
import type { Part } from './part.ts';
import { REFUSALS } from './refusals.ts';

const minorOf = ({ version }: Member) => Number(/^3\.(\d+)/.exec(version)?.[1] ?? Number.NaN);

/** How to ask for the member list: from 3.5 on the usual way needs a leader. */
export function memberListCommand(members: readonly Member[]): string {
  if (leadersIn(members).length > 0) return 'etcdctl member list -w table';
  const minors = members.map(minorOf).filter((minor) => !Number.isNaN(minor));
  const [least, most] = [Math.min(...minors), Math.max(...minors)];
  if (minors.length > 0 && most < 5)
    return 'etcdctl member list, which answers without a leader in this version';
  if (minors.length > 0 && least > 5) {
    return 'etcdctl member list --consistency=s, which answers without a leader';
  }
  return 'the address /members at a member’s peer port, such as curl https://…:2380/members with the peers’ certificates, since etcdctl member list needs a leader from 3.5 on (3.6 has --consistency=s for it)';
}

const endpointsOf = (members: readonly Member[]) =>
  [...new Set(members.filter(({ unstarted }) => !unstarted).map(({ endpoint }) => endpoint))].join(
    ',',
  );

function missingOf({ config, notAsked }: AssembledCluster, evidence: Evidence): readonly string[] {
  const { members } = config;
  const answered = members.filter((member) => member.answered);
  const status = `etcdctl --endpoints=${endpointsOf(members)} endpoint status`;
  const missing: string[] = [];
  const isCut =
    evidence.isCut ||
    answered.some(({ leads, term, index }) => leads === null || term === null || index === null);
  if (isCut) {
    const what = answered.some(({ leads }) => leads === null)
      ? 'Who leads, the term, the index and alarms'
      : answered.some(({ term }) => term === null)
        ? 'Term, index and alarms'
        : 'Indexes and alarms';
    missing.push(
      `${what}, which this text does not tell, as where a table has lost its right edge or its head: ${status} -w json.`,
    );
  }
  if (startedAlone(members))
    missing.push(
      'Which of them holds the data that is wanted: etcdctl get --prefix --keys-only at each.',
    );
  else if (leadersIn(members).length > 1 && !members.every(({ clusterId }) => clusterId)) {
    missing.push(`Whether these are two clusters: compare cluster_id in ${status} -w json.`);
  } else if (!isOneCluster(members)) missing.push('Which of them the clients wrote to.');
  if (notAsked.length > 0) {
    const names = formatList(notAsked.map(({ name, id }) => name || id));
    const addresses = notAsked.flatMap(({ clients }) => clients).join(',');
    missing.push(
      `Whether ${names} ${notAsked.length === 1 ? 'runs' : 'run'}: etcdctl --endpoints=${addresses} endpoint status.`,
    );
  }
  if (!config.listed && notAsked.length === 0 && isOneCluster(members)) {
    missing.push(
      `How many voters there are: one that was added and never started is in no status, and counts for the majority. Look at ${memberListCommand(members)}.`,
    );
  }
  if (members.some((member) => gapOf(member, members) > 0)) {
    missing.push(`Whether the gap grows or shrinks: a second ${status}.`);
  }
  // Without a leader etcdctl alarm list gets no answer.
  if (
    !isCut &&
    leadersIn(members).length > 0 &&
    answered.some((member) => !reportsAlarms(member))
  ) {
    missing.push('Alarms, which this version does not show in a status: etcdctl alarm list.');
  }
  return missing;
}

/** Endpoints that were asked, none of which answered: that says nothing of the cluster. */
function nobodyAnswered(evidence: Evidence): Part {
  const endpoints = [...new Set(factsOf(evidence, 'silent').map(({ endpoint }) => endpoint))];
  const refusals = factsOf(evidence, 'refusal');
  const known = refusals.find(({ id }) => id !== 'timeout');
  const refusal = REFUSALS.find(({ id }) => id === known?.id);
  const isLocal = endpoints.every((endpoint) => /127\.0\.0\.1|localhost/.test(endpoint));
  const help = isLocal
    ? 'Look whether etcd runs here, and at which address it listens (--listen-client-urls). If that is https, etcdctl wants it in --endpoints, with --cacert, --cert and --key.'
    : 'Check the addresses in --endpoints, and whether they want https with --cacert, --cert and --key; then look whether etcd runs there.';
  return {
    findings: [
      {
        ...{ id: refusal?.id ?? 'nobody-answered', tone: 'bad' },
        verdict: refusal?.verdict ?? 'No member was reached.',
        lines: known ? [known.line] : linesOf(evidence, 'silent'),
        says:
          refusal?.says ??
          `No answer came from ${formatList(endpoints)}. That may be the address, the certificates or etcd itself, and says nothing yet of the cluster.`,
        help: refusal?.help ?? help,
      },
    ],
    facts: {
      answered: 0,
      ...(endpoints.length === 1 ? { endpoint: endpoints[0] } : {}),
      ...(known ? { cause: known.text } : {}),
    },
    missing: [
      `Everything about the cluster: etcdctl --endpoints=${endpoints.join(',')} endpoint status -w table, with the certificates; it needs no leader.`,
    ],
  };
}

/** What the statuses of members tell. */
export function clusterPart(assembled: AssembledCluster, evidence: Evidence): Part {
  const { config } = assembled;
  if (!config.members.some((member) => member.answered)) return nobodyAnswered(evidence);
  const findings = findingsIn(config);
  return {
    findings: findings.map((finding) => ({
      ...finding,
      lines: causeLines(finding, config, evidence),
    })),
    facts: clusterFacts(config, findings, evidence),
    missing: missingOf(assembled, evidence),
  };
}

/** What the member list tells where no status is beside it. */
export function listPart(evidence: Evidence): Part {
  const members = listedMembers(evidence);
  const names = namesOf(
    members.map(({ peers, clients, id }) => ({ endpoint: clients[0] ?? peers[0] ?? id })),
  );
  const voters = members.filter(({ learner }) => !learner);
  const unstarted = names.filter((_, i) => !members[i]!.started);
  const leader = names.find((_, i) => members[i]!.leads) ?? null;
  const isOld = members.some(({ leads }) => leads !== null);
  const majority = Math.floor(voters.length / 2) + 1;
  const never =
    unstarted.length > 0
      ? `, and ${formatList(unstarted)} never started: ${unstarted.length === 1 ? 'it counts' : 'they count'} for the majority of ${majority} all the same`
      : `, so a majority is ${majority}`;
  const leads = leader ? ` ${leader} leads.` : '';
  return {
    findings: [
      {
        ...{ id: 'member-list', tone: unstarted.length > 0 ? 'watch' : 'good' },
        verdict:
          unstarted.length > 0 ? 'An added member never ran.' : 'Nothing is wrong in this list.',
        lines: linesOf(evidence, 'listed', ({ member }) => !member.started),
        says: `${voters.length} ${voters.length === 1 ? 'voter is' : 'voters are'} in the member list${never}.${leads}`,
        help:
          unstarted.length > 0
            ? `Start etcd at ${formatList(unstarted)} with the settings that etcdctl member add printed, before anything else is changed in the membership.`
            : '',
      },
    ],
    facts: {
      ...{ voters: voters.length, majority },
      unstarted: unstarted.length === 0 ? 0 : unstarted.length === 1 ? unstarted[0] : unstarted,
      ...(isOld ? { leader } : {}),
    },
    missing: [
      isOld
        ? 'Terms, indexes and alarms: ETCDCTL_API=3 etcdctl endpoint status -w table.'
        : `Who runs now and who leads: “started” means only that a member has run once. Ask etcdctl --endpoints=${members.flatMap(({ clients }) => clients.slice(0, 1)).join(',')} endpoint status -w table.`,
    ],
  };
}
