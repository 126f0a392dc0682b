import { getLearnedValue } from '../engine/game/messages.ts';
import type { GameState } from '../engine/game/types.ts';

/** What the article's two clients compete for. */
export const USER_NAME = '“sam”';

/** Each client is named after its value. */
export const CLIENTS = [0, 1] as const;

/**
 * Lists the clients that have been told that the name is theirs. That takes a proposer which has
 * learned the client's value: it is not enough that the value is chosen.
 */
export function listToldClients(state: GameState): readonly number[] {
  const { ballots } = state.config.board;
  const learned = Array.from({ length: ballots }, (_, ballot) => getLearnedValue(state, ballot));
  return CLIENTS.filter((value) => learned.includes(value));
}
