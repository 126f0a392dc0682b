import { listServers } from '../derived.ts';
import { formatServer } from '../format.ts';
import type { Entry, RaftState } from '../types.ts';

/** Display form of a log entry. */
export interface EntryView {
  /** ID shared by all replicas of the entry. */
  readonly id: string;
  readonly tone: 'blue' | 'green' | 'red' | 'empty';
  /** Label; empty for a new leader’s no-op entry. */
  readonly text: string;
  readonly term: number;
  /** Name in captions: “write b”, “the no-op of term 3”, “the membership entry AB”. */
  readonly name: string;
}

/** The letters of what clients write, by colour; each is one write. */
const LETTERS = { blue: 'bcd', green: 'gh', red: 'rst' } as const;

/**
 * Returns blue for A, green for its rival (the last server, or B among three), and red otherwise.
 */
function getWriterTone(writer: number, servers: number): keyof typeof LETTERS {
  if (writer === 0) return 'blue';
  return writer === (servers > 3 ? servers - 1 : 1) ? 'green' : 'red';
}

/**
 * Returns the view of the entry at `index`, from 1. A leader’s first entry in a non-empty log is
 * shown as a no-op, unless it has a name.
 */
export function getEntryView(log: readonly Entry[], index: number, servers: number): EntryView {
  const { term, writer, written = term, members, name } = log[index - 1]!;
  const id = `${written}-${writer}-${index}`;
  if (members) {
    const set = listServers(members.voters);
    const text = set.map(formatServer).join('') + (members.joint ? '+' : '');
    const kind = members.joint ? 'joint membership' : 'membership';
    return { id, tone: 'empty', text, term, name: `the ${kind} entry ${text}` };
  }
  const tone = getWriterTone(writer, servers);
  if (name) return { id, tone, text: name, term, name: `write ${name}` };
  const before = log[index - 2];
  if (before && (before.written ?? before.term) !== written) {
    return { id, tone: 'empty', text: '', term, name: `the no-op of term ${term}` };
  }
  let own = 0;
  for (let i = 0; i < index - 1 && own < LETTERS[tone].length; i += 1)
    if (log[i]!.writer === writer) own += 1;
  const text = LETTERS[tone][own] ?? '?';
  return { id, tone, text, term, name: `write ${text}` };
}

/** Characters of a reader's name that fit a log's cell. */
const MAX_COMMAND_LENGTH = 6;

/** Returns an entry's text as a cell or button shows it. */
export function formatCommand(text: string): string {
  const letters = [...text];
  if (letters.length <= MAX_COMMAND_LENGTH) return text || 'no-op';
  // Names such as `order1` and `order2` differ at their end.
  return `${letters.slice(0, 3).join('')}…${letters.slice(-2).join('')}`;
}

/** Lists the entries that leaders have committed. */
export const listCommittedEntries = ({ termRecords, servers }: RaftState): readonly EntryView[] =>
  termRecords
    .flat()
    .flatMap(({ leaderLog, leaderCommit }) =>
      (leaderLog ?? [])
        .slice(0, leaderCommit)
        .map((_, i) => getEntryView(leaderLog!, i + 1, servers.length)),
    );
