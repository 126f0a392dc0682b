import type { Finding } from '../engine/status/finding.ts';
import type { ClusterConfig, Member } from '../engine/status/members.ts';
import { isSameMember } from './assemble.ts';
import { type Evidence, type LocatedFact, listFactLines } from './evidence.ts';

/** Findings on a cluster's size or on what was not asked, which are no fault of any line. */
const UNLOCATED = new Set(['leader', 'leader-not-seen', 'one', 'even', 'spare']);

/** Whether a fact describes a member: its status, the failure to get one, or its listing. */
function isAbout(fact: LocatedFact, member: Member): boolean {
  if (fact.kind === 'status') return member.answered && isSameMember(member, fact.member);
  if (fact.kind === 'silent') return !member.answered && fact.endpoint === member.endpoint;
  if (!member.unstarted) return false;
  if (fact.kind === 'listed') return fact.member.id === member.id;
  // Only a text without the line “Member … added” leaves the ID open.
  return fact.kind === 'added'
    ? fact.id === member.id
    : fact.kind === 'initial-name' && member.id === '';
}

/** Returns the numbers of the input lines that cause a finding. */
export function findCauseLines(
  { id, tone, memberIndexes }: Finding,
  { members }: ClusterConfig,
  evidence: Evidence,
): readonly number[] {
  if (tone === 'good' || UNLOCATED.has(id)) return [];
  const absent = members.filter(({ answered }) => !answered);
  const some =
    id !== 'no-leader'
      ? memberIndexes.map((at) => members[at]!)
      : absent.length > 0
        ? absent
        : members;
  const lines = some.flatMap((member) => {
    const at = evidence.facts.findLastIndex((fact) => isAbout(fact, member));
    if (at < 0) return [];
    // A wrapped cell goes on in the lines below.
    const rest = evidence.facts.slice(at + 1);
    const end = rest.findIndex(({ kind }) => kind !== 'errors');
    const isError = /^(?:no-space|corrupt|error)/.test(id);
    return [evidence.facts[at]!, ...(isError ? rest.slice(0, end < 0 ? undefined : end) : [])].map(
      ({ line }) => line,
    );
  });
  return lines.length > 0 ? lines : listFactLines(evidence, 'alarm');
}
