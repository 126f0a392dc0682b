import { sum } from 'd3-array';
import { analyzeRecording, type BankDisk, countVerdict, type Recording } from './bank-disks.ts';
import type { Call } from './calls.ts';
import { countAcks } from './crash-states.ts';

/** Owners of the recorded rows, in the order of their keys. */
const OWNERS = ['Ann', 'Bob', 'Eve', 'Dan'];
/** Cents of each owner after each number of commits. The rows of the third were not recorded. */
const BALANCES = [
  [100, 100, 100],
  [90, 100, 110],
  [90, 80, 110, 20],
];
const TRANSFERS = ['Ann has given Eve 10 cents', 'Bob has given Dan 20 cents'];

const formatRows = (cents: readonly number[]): string =>
  cents.map((each, i) => `${OWNERS[i]} ${each}`).join(', ');
const parseRows = (detail: string): number[] =>
  detail.split(',').map((row) => Number(row.split(':')[1]));

/** Describes what SQLite found on a disk. */
export function describeBankDisk({ finding: { verdict, detail }, ackCount }: BankDisk): string {
  if (verdict === 'corrupt')
    return detail.startsWith('***')
      ? 'Broken: the integrity check finds damage.'
      : `Broken: “${detail}”.`;
  if (verdict === 'half') {
    const rows = parseRows(detail);
    const surplus = sum(rows) - sum(BALANCES[0]!);
    return `The check says “ok”, and ${Math.abs(surplus)} cents ${surplus > 0 ? 'come from nowhere' : 'are gone'}: ${formatRows(rows)}.`;
  }
  const rows = BALANCES[Number(detail)];
  return `Commits reported: ${ackCount}, found: ${detail}.${rows ? ` ${formatRows(rows)}.` : ''}`;
}

function describeCall(calls: readonly Call[], journal: string): string {
  const [kind, file] = calls.at(-1)!;
  if (kind === 'ack')
    return `SQLite says “committed”: ${TRANSFERS[calls.filter(([each]) => each === 'ack').length - 1]}.`;
  if (kind === 'unlink') return 'SQLite deletes the journal. That is the commit itself.';
  if (kind === 'syncdir' && calls.at(-2)![0] === 'unlink')
    return 'fsync of the folder makes sure that the journal stays deleted.';
  if (kind === 'syncdir') return `fsync sends the ${calls.at(-2)![1]} to the disk, and its name.`;
  if (kind === 'fsync') return `fsync waits until the ${file} is on the disk.`;
  if (file === 'database')
    return journal === 'WAL'
      ? 'A checkpoint copies the pages from the log into the database.'
      : 'SQLite writes the new pages over the old ones in the database.';
  const isHeader = calls.at(-1)![3] === 0;
  if (file === 'log')
    return isHeader ? 'SQLite starts a log.' : 'SQLite adds the new pages to the log.';
  return isHeader && calls.at(-2)![0] !== 'write'
    ? 'SQLite marks the journal as complete.'
    : 'Before it changes a page, SQLite copies the old one into a journal.';
}

function describeResult(recording: Recording, calls: readonly Call[], disks: readonly BankDisk[]) {
  const count = (...kinds: string[]) => calls.filter(([kind]) => kinds.includes(kind)).length;
  const cost = `${recording.journal} with ${recording.synchronous}: ${count('fsync', 'syncdir')} fsyncs for ${count('ack')} commits.`;
  const [lost, broken] = [countVerdict(disks, 'lost'), countVerdict(disks, 'broken')];
  const halves = disks.filter(({ finding }) => finding.verdict === 'half').length;
  if (broken > 0)
    return `${cost} Of ${disks.length} disks ${broken} are broken. On ${halves} of those the check says “ok”, and the money does not add up.`;
  if (lost === 0)
    return `${cost} All ${disks.length} disks are whole, and hold every commit that was reported.`;
  const cause =
    recording.journal === 'WAL' ? 'the log was still in memory' : 'the deleted journal is back';
  return `${cost} None of ${disks.length} disks is broken, but ${lost} have lost a reported commit: ${cause}.`;
}

export function captionBank(recording: Recording, callCount: number): string {
  if (callCount === 0)
    return `A bank in SQLite, in cents: ${formatRows(BALANCES[0]!)}. Each tile is a disk that a power cut can leave.`;
  const analysis = analyzeRecording(recording);
  const { calls } = analysis.execution.program;
  const disks = analysis.disks[callCount]!;
  if (callCount === calls.length) return describeResult(recording, calls, disks);
  const ackCount = countAcks(analysis.execution, callCount);
  const sinceCommit = disks.filter((disk) => disk.ackCount === ackCount);
  const lost = calls[callCount - 1]![0] === 'ack' ? countVerdict(sinceCommit, 'lost') : 0;
  const outcome =
    lost > 0
      ? `Yet a cut now can undo it, on ${lost === 1 ? 'one disk' : `${lost} disks`}.`
      : `So far a cut can leave ${disks.length} different disks.`;
  return `${describeCall(calls.slice(0, callCount), recording.journal)} ${outcome}`;
}
