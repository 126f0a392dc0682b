import { group } from 'd3-array';

/** Call on a register. A compare-and-set has both an `expected` and a `written` value. */
export interface Call {
  /** Index into the history's `names`. */
  readonly client: number;
  readonly from: number;
  /** Time of the response, included in the interval; `Infinity` if there was none. */
  readonly to: number;
  /** Value that the register has to hold at the call's point; `null` for a write. */
  readonly expected: string | null;
  /** Value that the call stores; `null` for a read. */
  readonly written: string | null;
}

export interface History {
  readonly initial: string;
  readonly names: readonly string[];
  readonly calls: readonly Call[];
}

const NAMES = ['Ann', 'Ben', 'Cleo'];
const SHORT_CALL =
  /^(\d{1,15}(?:\.\d+)?)-(\d{1,15}(?:\.\d+)?|\??):(?:w(\w+)|r(\w+)|c(\w+)>(\w+))$/i;

/** Parses `0-9:w1`, `2-3:r1`, `4-5:c1>2` or, without a response, `6-:w3`; `null` for other text. */
export function parseCall(text: string): Omit<Call, 'client'> | null {
  const [match, from, end, write, read, expected, written] = SHORT_CALL.exec(text) ?? [];
  const to = end && end !== '?' ? Number(end) : Infinity;
  if (!match || to < Number(from)) return null;
  return {
    from: Number(from),
    to,
    expected: read ?? expected ?? null,
    written: write ?? written ?? null,
  };
}

/** Sorts calls by their start, and gives each to the client that has been idle longest. */
export function assignClients<Item extends Omit<Call, 'client'>>(items: readonly Item[]) {
  const busyUntil = NAMES.map(() => -1);
  const calls = items
    .toSorted((a, b) => a.from - b.from)
    .map((call) => {
      const earliest = Math.min(...busyUntil);
      const client = earliest < call.from ? busyUntil.indexOf(earliest) : busyUntil.length;
      busyUntil[client] = call.to;
      return { ...call, client };
    });
  return { calls, names: busyUntil.map((_, client) => NAMES[client] ?? `C${client + 1}`) };
}

/** Parses valid calls in the short form, separated by single blanks. */
export const parseHistory = (text: string, initial = '0'): History => ({
  initial,
  ...assignClients(text.split(' ').map((call) => parseCall(call)!)),
});

/** Formats a call as “write 1”, “read 1” or “CAS 1→2”. */
export function formatCall({ expected, written }: Pick<Call, 'expected' | 'written'>): string {
  if (expected === null) return `write ${written}`;
  return written === null ? `read ${expected}` : `CAS ${expected}→${written}`;
}

export const nameCall = ({ names }: History, call: Call): string =>
  `${names[call.client]}’s ${formatCall(call).replace(' ', ' of ')}`;
export const describeCall = (history: History, call: Call): string =>
  `${nameCall(history, call)}, from ${call.from} to ${call.to}`;
export const getCallValue = ({ expected, written }: Call): string => written ?? expected!;

/** Extent of the calls that write or read one value: a zone of Gibbons and Korach. */
export interface Zone {
  readonly value: string;
  /** First call to end. For the initial value, a write before all calls. */
  readonly first: Call;
  /** Last call to begin. */
  readonly last: Call;
}

/** Creates the write of the initial value, which precedes all calls. */
const createOrigin = (written: string): Call => ({
  client: 0,
  from: -2,
  to: -2,
  expected: null,
  written,
});

/** Lists the zones of all values, by the end of their first call. */
export const listZones = ({ initial, calls }: History): readonly Zone[] =>
  [...group([createOrigin(initial), ...calls], getCallValue)]
    .map(([value, members]) => ({
      value,
      first: members.reduce((a, b) => (b.to < a.to ? b : a)),
      last: members.reduce((a, b) => (b.from > a.from ? b : a)),
    }))
    .sort((a, b) => a.first.to - b.first.to);

/** Reason why no order exists: a read of a value that is not yet written, or two zones. */
export type Conflict = { readonly read: Call } | { readonly zones: readonly [Zone, Zone] };

/**
 * Finds a conflict without a search. If all writes differ from each other and from the initial
 * value, and nothing is swapped, there is one exactly if the history is not linearizable. For
 * other histories the result is `null`.
 */
export function findConflict(history: History): Conflict | null {
  const { initial, calls } = history;
  const writes = [createOrigin(initial), ...calls.filter(({ written }) => written !== null)];
  const writeOf = new Map(writes.map((write) => [write.written, write]));
  if (writeOf.size < writes.length || writes.some(({ expected }) => expected !== null)) return null;
  const read = calls.find(
    ({ expected, to }) => expected !== null && to < (writeOf.get(expected)?.from ?? Infinity),
  );
  if (read) return { read };
  let lasting: readonly Zone[] = [];
  for (const later of listZones(history)) {
    lasting = lasting.filter(({ last }) => later.first.to < last.from);
    const earlier = lasting.find(({ first }) => first.to < later.last.from);
    if (earlier) return { zones: [earlier, later] };
    lasting = [...lasting, later];
  }
  return null;
}

/** Explains a conflict in two sentences. */
export function describeConflict({ names, calls }: History, conflict: Conflict): string {
  if ('read' in conflict) {
    const { client, expected } = conflict.read;
    const isWritten = calls.some(({ written }) => written === expected);
    return `${names[client]} read ${expected}${isWritten ? ' before its write began' : ', which no operation wrote'}. No order of the operations explains that read.`;
  }
  const [older, { value, first, last }] = conflict.zones;
  const reader = names[older.last.client];
  // Neither value is the older one if their first calls overlap and both are read afterwards.
  if (first.to < last.from && first.from <= older.first.to)
    return `The register must hold ${older.value} until ${reader} reads it, and ${value} until ${names[last.client]} reads that. It cannot hold both values at once.`;
  const before = first.client === older.last.client ? 'and then' : `before ${reader}`;
  return first.written === null
    ? `${names[first.client]} read ${value} ${before} read ${older.value}. Once a new value has been read, no later read may return the old one.`
    : `${names[first.client]} wrote ${value} ${before} read ${older.value}. After a completed write, no later read may return the old value.`;
}
