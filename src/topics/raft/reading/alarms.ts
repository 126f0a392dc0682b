import { formatList } from '../../../lab/format.ts';
import type { Member } from '../engine/status/members.ts';
import { type Evidence, linesOf } from './evidence.ts';
import type { Part } from './part.ts';
import { REFUSALS } from './refusals.ts';

interface Alarm {
  /** The member’s ID in hexadecimal. */
  readonly id: string;
  readonly alarm: string;
}

/** Alarms that etcdctl alarm list has printed; alarm disarm prints those that it ended. */
export function listedAlarms({ facts }: Evidence): readonly Alarm[] {
  const alarms: Alarm[] = [];
  let isDisarmed = false;
  for (const fact of facts) {
    if (fact.kind === 'command') isDisarmed = /\balarm disarm\b/.test(fact.text);
    if (fact.kind !== 'alarm' || fact.alarm === 'NONE') continue;
    const known = alarms.findIndex(({ id, alarm }) => id === fact.id && alarm === fact.alarm);
    if (isDisarmed && known >= 0) alarms.splice(known, 1);
    if (!isDisarmed && known < 0) alarms.push({ id: fact.id, alarm: fact.alarm });
  }
  return alarms;
}

/** Adds the listed alarms to the statuses, which do not name them in every version. */
export function withAlarms(members: readonly Member[], evidence: Evidence): readonly Member[] {
  const alarms = listedAlarms(evidence)
    .map(({ id, alarm }) => `memberID:${BigInt(`0x${id}`)} alarm:${alarm}`)
    .filter((text) => !members.some(({ errors }) => errors.includes(text)));
  const at = members.findIndex(({ answered }) => answered);
  if (alarms.length === 0 || at < 0) return members;
  const errors = [members[at]!.errors, ...alarms].filter(Boolean).join(' , ');
  return members.with(at, { ...members[at]!, errors });
}

/** What etcdctl alarm list tells where no status is beside it. */
export function alarmParts(evidence: Evidence): readonly Part[] {
  const alarms = listedAlarms(evidence);
  return (['NOSPACE', 'CORRUPT'] as const).flatMap((kind): readonly Part[] => {
    const ids = alarms.filter(({ alarm }) => alarm === kind).map(({ id }) => id);
    if (ids.length === 0) return [];
    const refusal = REFUSALS.find(
      ({ id }) => id === (kind === 'NOSPACE' ? 'no-space' : 'corrupt'),
    )!;
    const of = `${ids.length === 1 ? 'member' : 'members'} ${formatList(ids)}`;
    const says =
      kind === 'NOSPACE'
        ? `The database of ${of} has reached its quota, so the whole cluster refuses every put; reads and deletions work.`
        : `The copy of ${of} is reported to differ from the rest, so the whole cluster refuses every write.`;
    return [
      {
        findings: [
          {
            ...{ id: refusal.id, tone: 'bad', verdict: refusal.verdict, says, help: refusal.help },
            lines: linesOf(evidence, 'alarm', ({ alarm }) => alarm === kind),
          },
        ],
        facts: { alarm: kind },
        missing: [
          'How large the databases are: etcdctl --endpoints=A,B,C endpoint status -w table.',
        ],
      },
    ];
  });
}
