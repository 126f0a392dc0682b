import { formatList } from '#core/format.ts';
import type { Member } from '../engine/status/members.ts';
import { getAlarmError } from './client-errors.ts';
import { type Evidence, listFactLines } from './evidence.ts';
import type { Report } from './report.ts';

interface Alarm {
  /** The member’s ID in hexadecimal. */
  readonly id: string;
  readonly alarm: string;
}

/** Alarms that etcdctl alarm list has printed; alarm disarm prints those that it ended. */
export function getActiveAlarms({ facts }: Evidence): readonly Alarm[] {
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
  const alarms = getActiveAlarms(evidence)
    .map(({ id, alarm }) => `memberID:${BigInt(`0x${id}`)} alarm:${alarm}`)
    .filter((text) => !members.some(({ errors }) => errors.includes(text)));
  const at = members.findIndex(({ answered }) => answered);
  if (alarms.length === 0 || at < 0) return members;
  const errors = [members[at]!.errors, ...alarms].filter(Boolean).join(' , ');
  return members.with(at, { ...members[at]!, errors });
}

/** Reports on `etcdctl alarm list` output, for texts without a status. */
export function reportAlarms(evidence: Evidence): readonly Report[] {
  const alarms = getActiveAlarms(evidence);
  return (['NOSPACE', 'CORRUPT'] as const).flatMap((kind): readonly Report[] => {
    const ids = alarms.filter(({ alarm }) => alarm === kind).map(({ id }) => id);
    if (ids.length === 0) return [];
    const { id, verdict, help } = getAlarmError(kind);
    const of = `${ids.length === 1 ? 'member' : 'members'} ${formatList(ids)}`;
    const message =
      kind === 'NOSPACE'
        ? `The database of ${of} has reached its quota, so the whole cluster rejects every put; reads and deletions work.`
        : `The data of ${of} is reported to differ from the rest, so the whole cluster rejects every write.`;
    const lines = listFactLines(evidence, 'alarm', ({ alarm }) => alarm === kind);
    return [
      {
        findings: [{ id, tone: 'bad', verdict, message, help, lines }],
        facts: { alarm: kind },
        missing: [
          'How large the databases are: etcdctl --endpoints=A,B,C endpoint status -w table.',
        ],
      },
    ];
  });
}
