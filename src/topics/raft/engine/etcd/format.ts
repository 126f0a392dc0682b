import { isPaused } from './progress.ts';
import type {
  ConfChangeSingle,
  ConfState,
  Entry,
  Message,
  Options,
  Progress,
  Snapshot,
} from './types.ts';

/** Formats IDs as etcd’s scripts print them, like every function in this file. */
const formatIds = (ids: readonly number[]) => `(${ids.join(' ')})`;

export function formatConfState({
  voters,
  outgoing,
  learners,
  learnersNext,
  autoLeave,
}: ConfState): string {
  return [
    `voters=${formatIds(voters)}${outgoing.length > 0 ? `&&${formatIds(outgoing)}` : ''}`,
    ...(learners.length > 0 ? [`learners=${formatIds(learners)}`] : []),
    ...(learnersNext.length > 0 ? [`learners_next=${formatIds(learnersNext)}`] : []),
    ...(autoLeave ? ['autoleave'] : []),
  ].join(' ');
}

export function formatProgress(
  progress: Readonly<Record<number, Progress>>,
  { maxInflight }: Pick<Options, 'maxInflight'>,
): readonly string[] {
  return Object.entries(progress).map(([id, peer]) => {
    const { state, match, next, learner, pendingSnapshot, active, inflight } = peer;
    const full = inflight.length === maxInflight ? '[full]' : '';
    return [
      `${id}: ${state} match=${match} next=${next}`,
      ...(learner ? ['learner'] : []),
      ...(isPaused(peer) ? ['paused'] : []),
      ...(pendingSnapshot > 0 ? [`pendingSnap=${pendingSnapshot}`] : []),
      ...(active ? [] : ['inactive']),
      ...(inflight.length > 0 ? [`inflight=${inflight.length}${full}`] : []),
    ].join(' ');
  });
}

export const formatChanges = (changes: readonly ConfChangeSingle[]): string =>
  changes.map(({ kind, id }) => `${kind}${id}`).join(' ');

export function formatEntry({ term, index, type, data, change }: Entry): string {
  const content = change ? formatChanges(change.changes) : JSON.stringify(data);
  return `${term}/${index} ${type}${content && ` ${content}`}`;
}

export function formatSnapshot({ index, term, members }: Snapshot): string {
  const list = (ids: readonly number[]) => `[${ids.join(' ')}]`;
  const { voters, outgoing, learners, learnersNext, autoLeave } = members;
  return `Index:${index} Term:${term} ConfState:Voters:${list(voters)} VotersOutgoing:${list(outgoing)} Learners:${list(learners)} LearnersNext:${list(learnersNext)} AutoLeave:${autoLeave}`;
}

/** A message, in several lines where it brings several entries. */
export function formatMessage(message: Message): readonly string[] {
  const { type, from, to, term, logTerm, index, commit, entries, reject, rejectHint, snapshot } =
    message;
  const head = [
    `${from}->${to} ${type} Term:${term} Log:${logTerm}/${index}`,
    ...(reject ? [`Rejected (Hint: ${rejectHint})`] : []),
    ...(commit > 0 ? [`Commit:${commit}`] : []),
  ].join(' ');
  if (snapshot) return [head, `  Snapshot: ${formatSnapshot(snapshot)}`];
  if (entries.length === 0) return [head];
  if (entries.length === 1) return [`${head} Entries:[${formatEntry(entries[0]!)}]`];
  return [`${head} Entries:[`, ...entries.map((entry) => `  ${formatEntry(entry)}`), ']'];
}
