import type { Bit, LocalState, Protocol, Quotient, StepContext } from '../../protocol.ts';
import { getMajoritySize, parseValue } from '../../protocols/wait.ts';

interface Vote {
  readonly ballot: number;
  readonly value: Bit;
}

interface EndlessPaxosData {
  /** Highest ballot promised or voted in; the process's own while it leads one. */
  readonly promised: number;
  readonly vote: Vote | null;
  /** Kind of reply that `count` counts for the process's own ballot; `no` if it leads none. */
  readonly awaiting: 'no' | 'promises' | 'votes';
  readonly count: number;
  /** Highest vote reported in a promise. */
  readonly highestVote: Vote | null;
}

/** Number of processes that start ballots. Ballot numbers alternate between them. */
const LEADER_COUNT = 2;

/**
 * Single-decree Paxos with unbounded ballots and competing leaders p0 and p1. A leader abandons its
 * ballot on receiving a higher one, and starts its next at an empty delivery. Messages are those of
 * `paxos.ts`. Ballots are only compared, so configurations that differ by a ballot offset are
 * merged. `ahead` limits exploration: the number of ballots by which each leader may exceed the
 * oldest in any state.
 */
export function endlessPaxos(processes: number, ahead = 1): Protocol<EndlessPaxosData> {
  return {
    id: 'endless-paxos',
    processes,
    isBounded: true,
    quotient: createQuotient(ahead * LEADER_COUNT),
    init: () => ({ promised: 0, vote: null, awaiting: 'no', count: 0, highestVote: null }),
    step(me, message) {
      if (message !== null) {
        if (isRelevant(me, message)) receive(me, message);
      } else if (me.p < LEADER_COUNT && me.data.awaiting === 'no' && me.output === null)
        prepare(me);
    },
  };
}

const getLeader = (ballot: number): number =>
  (((ballot - 1) % LEADER_COUNT) + LEADER_COUNT) % LEADER_COUNT;

function parseMessage(message: string) {
  const [kind, ballot, ...rest] = message.split(':');
  return { kind, ballot: Number(ballot), rest: rest.map(Number) };
}

const toVote = ([ballot, value]: readonly number[]): Vote => ({
  ballot: ballot!,
  value: value === 1 ? 1 : 0,
});

/** Whether a message can still have an effect, given that `promised` only grows. */
function isRelevant(
  { output, data }: Pick<LocalState<EndlessPaxosData>, 'output' | 'data'>,
  message: string,
) {
  if (message.startsWith('D')) return output === null;
  const { kind, ballot } = parseMessage(message);
  if (kind === '1a') return ballot > data.promised;
  if (kind === '2a') return ballot >= data.promised;
  return ballot === data.promised && data.awaiting === (kind === '1b' ? 'promises' : 'votes');
}

function receive(me: StepContext<EndlessPaxosData>, message: string): void {
  if (message.startsWith('D')) {
    learn(me, parseValue(message));
    return;
  }
  const { kind, ballot, rest } = parseMessage(message);
  const { vote } = me.data;
  if (kind === '1a') {
    me.data = { promised: ballot, vote, awaiting: 'no', count: 0, highestVote: null };
    const last = vote ? `:${vote.ballot}:${vote.value}` : '';
    me.send(getLeader(ballot), `1b:${ballot}${last}`);
  } else if (kind === '2a') {
    me.data = {
      promised: ballot,
      vote: toVote([ballot, ...rest]),
      awaiting: 'no',
      count: 0,
      highestVote: null,
    };
    me.send(getLeader(ballot), `2b:${ballot}`);
  } else if (kind === '1b') countPromise(me, rest.length > 0 ? toVote(rest) : null);
  else countVote(me);
}

function prepare(me: StepContext<EndlessPaxosData>): void {
  let ballot = me.data.promised + 1;
  while (getLeader(ballot) !== me.p) ballot += 1;
  me.broadcast(`1a:${ballot}`);
  me.data = { ...me.data, promised: ballot, awaiting: 'promises', count: 0, highestVote: null };
  countPromise(me, me.data.vote);
}

function countPromise(me: StepContext<EndlessPaxosData>, vote: Vote | null): void {
  const { highestVote, promised } = me.data;
  const count = me.data.count + 1;
  me.data = {
    ...me.data,
    count,
    highestVote: vote && (!highestVote || vote.ballot > highestVote.ballot) ? vote : highestVote,
  };
  if (count < getMajoritySize(me.processes)) return;
  const proposal = { ballot: promised, value: me.data.highestVote?.value ?? me.input };
  me.broadcast(`2a:${promised}:${proposal.value}`);
  me.data = { promised, vote: proposal, awaiting: 'votes', count: 0, highestVote: null };
  countVote(me);
}

function countVote(me: StepContext<EndlessPaxosData>): void {
  const count = me.data.count + 1;
  me.data = { ...me.data, count };
  if (count < getMajoritySize(me.processes)) return;
  const { value } = me.data.vote!;
  me.broadcast(`D${value}`);
  learn(me, value);
}

function learn(me: StepContext<EndlessPaxosData>, value: Bit): void {
  me.decide(value);
  me.data = { ...me.data, awaiting: 'no', count: 0, highestVote: null };
}

function createQuotient(lead: number): Quotient<EndlessPaxosData> {
  const shiftVote = (vote: Vote | null, offset: number) =>
    vote && { ...vote, ballot: vote.ballot + offset };
  return {
    getPhase: ({ data }) => data.promised,
    getOldestPhase: ({ data }) => data.vote?.ballot ?? data.promised,
    phasesPerRound: LEADER_COUNT,
    lead,
    isRelevant,
    shiftState: (local, rounds) => {
      const offset = rounds * LEADER_COUNT;
      const { promised, vote, highestVote } = local.data;
      return {
        ...local,
        data: {
          ...local.data,
          promised: promised + offset,
          vote: shiftVote(vote, offset),
          highestVote: shiftVote(highestVote, offset),
        },
      };
    },
    shiftMessage(message, rounds) {
      if (message.startsWith('D')) return message;
      const offset = rounds * LEADER_COUNT;
      const [kind, ballot, ...rest] = message.split(':');
      const head = [kind, Number(ballot) + offset];
      if (kind === '1b' && rest.length > 0)
        return [...head, Number(rest[0]) + offset, rest[1]].join(':');
      return [...head, ...rest].join(':');
    },
  };
}
