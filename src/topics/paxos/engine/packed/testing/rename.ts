import { addMessage } from '../../spec/messages.ts';
import { getStateKey } from '../../spec/paxos.ts';
import type { Message, ModelConfig, Quorum, SpecState } from '../../spec/types.ts';

/** Lists all permutations of 0 to n - 1. */
function listPermutations(n: number): number[][] {
  if (n === 0) return [[]];
  return listPermutations(n - 1).flatMap((rest) =>
    rest.concat(n - 1).map((_, at) => [...rest.slice(0, at), n - 1, ...rest.slice(at)]),
  );
}

function permuteState(state: SpecState, members: readonly number[], values: readonly number[]) {
  const { board } = state;
  const value = (v: number) => (v < 0 ? v : values[v]!);
  const move = <T>(list: readonly T[]) => list.map((_, a) => list[members.indexOf(a)]!);
  let messages: readonly Message[] = [];
  for (const message of state.messages) {
    const copy = { ...message } as { -readonly [K in string]: unknown };
    if ('acceptor' in message) copy.acceptor = members[message.acceptor];
    if ('value' in message) copy.value = value(message.value);
    if ('votedValue' in message) copy.votedValue = value(message.votedValue);
    messages = addMessage(board, messages, copy as Message);
  }
  return {
    board,
    maxBal: move(state.maxBal),
    maxVBal: move(state.maxVBal),
    maxVal: move(state.maxVal).map(value),
    messages,
  };
}

/**
 * Creates a function that returns a state's least key under all symmetries: a slow reference
 * implementation.
 */
export function createSymmetricKey(board: ModelConfig): (state: SpecState) => string {
  const preserves = (quorums: readonly Quorum[], members: readonly number[]) => {
    const moved = (quorum: Quorum) =>
      members.reduce((set, to, from) => set | (((quorum >>> from) & 1) << to), 0);
    return quorums.every((quorum) => quorums.includes(moved(quorum)));
  };
  const orders = listPermutations(board.acceptors).filter(
    (members) => preserves(board.quorums1, members) && preserves(board.quorums2, members),
  );
  const valueOrders = listPermutations(board.values);
  return (state) => {
    const keys = orders.flatMap((members) =>
      valueOrders.map((values) => getStateKey(permuteState(state, members, values))),
    );
    return keys.sort()[0]!;
  };
}
