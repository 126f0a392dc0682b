import { describe, expect, test } from 'vitest';
import { thoroughOnly } from '#core/testing/thorough.ts';
import { classifyProtocol } from './classify.ts';
import { createProtocol } from './protocols/index.ts';

/*
 * Two protocols once more, from their description alone and by other means: a
 * configuration is an object and its JSON, the buffer a sorted list of text, and
 * what can be decided is found by going over all edges until nothing changes. The
 * engine is asked for its counts at the end, and for nothing else.
 */

interface Configuration<Process> {
  readonly processes: readonly Process[];
  /** Messages, each beginning with the digit of its receiver. */
  readonly buffer: readonly string[];
}

interface Model<Process extends { readonly decided: string }> {
  readonly starts: readonly Configuration<Process>[];
  /** Returns p's next state and the messages it sends. Must not mutate `me`. */
  receive(me: Process, p: number, message: string): { me: Process; sent: readonly string[] };
  /** Returns the representative of a configuration; `null` if it is not explored. */
  reduce(configuration: Configuration<Process>): Configuration<Process> | null;
}

/** Lists the process and the result of every event that changes a configuration. */
function listTransitions<P extends { readonly decided: string }>(
  model: Model<P>,
  configuration: Configuration<P>,
) {
  return configuration.processes.flatMap((before, p) => {
    const messages = new Set(configuration.buffer.filter((message) => message.startsWith(`${p}`)));
    return ['', ...messages].flatMap((message) => {
      const { me, sent } = model.receive(before, p, message.slice(1));
      const idle = message === '' && sent.length === 0;
      if (idle && JSON.stringify(me) === JSON.stringify(before)) return [];
      const rest = [...configuration.buffer];
      if (message !== '') rest.splice(rest.indexOf(message), 1);
      const processes = configuration.processes.map((process, q) => (q === p ? me : process));
      return [{ p, world: { processes, buffer: [...rest, ...sent].sort() } }];
    });
  });
}

function countGraph<P extends { readonly decided: string }>(model: Model<P>) {
  const explored = new Map<string, Configuration<P>>();
  const next = new Map<string, string[]>();
  const pending: string[] = [];
  const visit = (configuration: Configuration<P>): string => {
    const text = JSON.stringify(configuration);
    if (!explored.has(text)) pending.push(text);
    explored.set(text, configuration);
    return text;
  };
  const starts = model.starts.map(visit);
  for (let text = pending.pop(); text !== undefined; text = pending.pop()) {
    const after = listTransitions(model, explored.get(text)!).map(({ world: configuration }) =>
      model.reduce(configuration),
    );
    next.set(
      text,
      after.flatMap((configuration) => (configuration ? [visit(configuration)] : [])),
    );
  }
  const values = computeValencies(explored, next);
  const entries = [...explored];
  const open = entries.filter(
    ([text, configuration]) => values.get(text) === '01' && !getDecidedValues(configuration),
  );
  const stuckWithout = (p: number) =>
    entries.filter(
      ([, configuration]) =>
        !getDecidedValues(configuration) &&
        listTransitions(model, configuration).every((event) => event.p === p),
    ).length;
  const countWithValues = (set: string) =>
    entries.filter(([text]) => values.get(text) === set).length;
  return {
    configurations: explored.size,
    edges: [...next.values()].reduce((all, { length }) => all + length, 0),
    zero: countWithValues('0'),
    one: countWithValues('1'),
    bivalent: countWithValues('01'),
    bivalentUndecided: open.length,
    bivalentInitial: starts.filter((text) => values.get(text) === '01').length,
    critical: open.filter(([text]) => next.get(text)!.every((to) => values.get(to) !== '01'))
      .length,
    stuckIfStops: model.starts[0]!.processes.map((_, p) => stuckWithout(p)),
  };
}

const getDecidedValues = ({ processes }: Configuration<{ readonly decided: string }>): string =>
  ['0', '1'].filter((value) => processes.some(({ decided }) => decided === value)).join('');

/** Returns the reachable decisions of each configuration: `0`, `1`, `01` or empty. */
function computeValencies(
  explored: ReadonlyMap<string, Configuration<{ readonly decided: string }>>,
  next: ReadonlyMap<string, readonly string[]>,
): ReadonlyMap<string, string> {
  const values = new Map(
    [...explored].map(([text, configuration]) => [text, getDecidedValues(configuration)]),
  );
  const order = [...explored.keys()].reverse();
  for (let changed = true; changed;) {
    changed = false;
    for (const text of order) {
      const all = new Set([
        ...values.get(text)!,
        ...next.get(text)!.flatMap((to) => [...values.get(to)!]),
      ]);
      const now = [...all].sort().join('');
      if (now === values.get(text)) continue;
      values.set(text, now);
      changed = true;
    }
  }
  return values;
}

const listPeers = (p: number, size: number): readonly number[] =>
  Array.from({ length: size }, (_, q) => q).filter((q) => q !== p);

const listInputVectors = (size: number): readonly (readonly string[])[] =>
  size === 0
    ? [[]]
    : listInputVectors(size - 1).flatMap((rest) => ['0', '1'].map((x) => [...rest, x]));

interface CommitProcess {
  readonly vote: string;
  readonly asleep: boolean;
  /** Number of yes votes that the coordinator still needs; unused at participants. */
  readonly missingVotes: number;
  readonly decided: string;
}

/** p0 coordinates. A vote is `yes` or `no`, an outcome `0` or `1`. */
function createCommitModel(size: number): Model<CommitProcess> {
  const settle = (me: CommitProcess, outcome: string) => ({
    me: { ...me, asleep: false, missingVotes: 0, decided: outcome },
    sent: listPeers(0, size).map((q) => `${q}${outcome}`),
  });
  const coordinate = (me: CommitProcess, message: string) => {
    if (me.decided !== '') return { me, sent: [] };
    if (me.vote === '0' || message === 'no') return settle(me, '0');
    if (!me.asleep && message === '') return settle(me, '0');
    const missingVotes = (me.asleep ? size - 1 : me.missingVotes) - (message === 'yes' ? 1 : 0);
    return missingVotes === 0
      ? settle(me, '1')
      : { me: { ...me, asleep: false, missingVotes }, sent: [] };
  };
  const participate = (me: CommitProcess, message: string) => {
    const sent = me.asleep ? [me.vote === '1' ? '0yes' : '0no'] : [];
    const decided = me.vote === '0' ? '0' : message || me.decided;
    return { me: { ...me, asleep: false, decided }, sent };
  };
  return {
    starts: listInputVectors(size).map((votes) => ({
      processes: votes.map((vote) => ({ vote, asleep: true, missingVotes: 0, decided: '' })),
      buffer: [],
    })),
    receive: (me, p, message) => (p === 0 ? coordinate(me, message) : participate(me, message)),
    reduce: (configuration) => configuration,
  };
}

interface RoundsProcess {
  /** Phase index, two per round; `null` before the first step. */
  readonly phase: number | null;
  readonly estimate: string;
  /** Value broadcast in this phase: the estimate or the proposal, `-` for none. */
  readonly sentValue: string;
  /** First value received for each future phase. */
  readonly buffered: Readonly<Record<number, string>>;
  readonly decided: string;
}

/** A message is the receiver, the value, and the phase it belongs to: `2-13`. */
function createRoundsModel(lead: number): Model<RoundsProcess> {
  const broadcast = (
    me: RoundsProcess,
    p: number,
    phase: number,
    sentValue: string,
  ): { me: RoundsProcess; sent: string[] } => ({
    me: { ...me, phase, sentValue },
    sent: listPeers(p, 3).map((q) => `${q}${sentValue}${phase}`),
  });
  const finishPhase = (me: RoundsProcess, p: number, received: string) => {
    const phase = me.phase!;
    if (phase % 2 === 0)
      return broadcast(me, p, phase + 1, received === me.sentValue ? received : '-');
    const proposals = [me.sentValue, received].filter((value) => value !== '-');
    const decided = proposals.length === 2 ? received : me.decided;
    const estimate = proposals[0] ?? '1';
    return broadcast({ ...me, decided, estimate }, p, phase + 1, estimate);
  };
  /** Finishes phases for as long as a value is buffered for the current one. */
  const drainBuffered = (
    me: RoundsProcess,
    p: number,
  ): { me: RoundsProcess; sent: readonly string[] } => {
    const { [me.phase!]: received, ...buffered } = me.buffered;
    if (received === undefined) return { me, sent: [] };
    const closed = finishPhase({ ...me, buffered }, p, received);
    const rest = drainBuffered(closed.me, p);
    return { me: rest.me, sent: [...closed.sent, ...rest.sent] };
  };
  return {
    starts: listInputVectors(3).map((inputs) => ({
      processes: inputs.map((estimate) => ({
        ...{ phase: null, estimate, sentValue: '', buffered: {}, decided: '' },
      })),
      buffer: [],
    })),
    receive(before, p, message) {
      const first =
        before.phase === null ? broadcast(before, p, 0, before.estimate) : { me: before, sent: [] };
      if (message === '') return first;
      const { me } = first;
      const phase = Number(message.slice(1));
      if (isStale(me, phase)) return first;
      const rest = drainBuffered({ ...me, buffered: { ...me.buffered, [phase]: message[0]! } }, p);
      return { me: rest.me, sent: [...first.sent, ...rest.sent] };
    },
    reduce: (configuration) => reduceRounds(configuration, lead),
  };
}

const isStale = ({ phase, buffered }: RoundsProcess, messagePhase: number): boolean =>
  messagePhase < (phase ?? 0) || buffered[messagePhase] !== undefined;

function reduceRounds(
  { processes, buffer }: Configuration<RoundsProcess>,
  lead: number,
): Configuration<RoundsProcess> | null {
  const phases = processes.map(({ phase }) => phase ?? 0);
  const slowest = Math.min(...phases);
  if (Math.max(...phases) - slowest > lead) return null;
  const offset = slowest - (slowest % 2);
  const useful = buffer.filter(
    (text) => !isStale(processes[Number(text[0])]!, Number(text.slice(2))),
  );
  return {
    processes: processes.map((me) => ({
      ...me,
      phase: me.phase === null ? null : me.phase - offset,
      buffered: Object.fromEntries(
        Object.entries(me.buffered).map(([phase, value]) => [Number(phase) - offset, value]),
      ),
    })),
    buffer: useful.map((text) => `${text.slice(0, 2)}${Number(text.slice(2)) - offset}`).sort(),
  };
}

describe('an independent implementation gives the same counts', () => {
  const getEngineCounts = (...[spec]: Parameters<typeof createProtocol>) =>
    classifyProtocol(createProtocol(spec)).counts;

  test.each([2, 3])('two-phase commit with a timeout, of %i', (processes) => {
    const explored = countGraph(createCommitModel(processes));
    expect(getEngineCounts({ name: 'two-phase-commit-timeout', processes })).toMatchObject(
      explored,
    );
  });

  test.each([2, ...thoroughOnly(3)])('majority rounds with 1 at a tie, %i phases ahead', (lead) => {
    const explored = countGraph(createRoundsModel(lead));
    const spec = { name: 'majority-rounds', processes: 3, tie: 'one', lead } as const;
    expect(getEngineCounts(spec)).toMatchObject(explored);
  });

  test('its counts match the ground-truth table', () => {
    expect(countGraph(createCommitModel(3))).toMatchObject({ configurations: 243, edges: 588 });
    expect(countGraph(createRoundsModel(2))).toMatchObject({ configurations: 5236, edges: 18_339 });
  });
});
