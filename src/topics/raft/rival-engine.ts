import { defineEngine, type Step } from '../../lab/engine.ts';
import { boardEngine } from './board-engine.ts';
import { board, lead, stand, vote, write } from './engine/boards.ts';
import { candidacyOf, wouldVote } from './engine/derived.ts';
import { isLate } from './engine/menu.ts';
import { serverName } from './engine/names.ts';
import type { RaftAction, RaftConfig, RaftEvent, RaftState } from './engine/types.ts';

/**
 * Raft with an opponent. The reader is A, which leads, and after each of its moves E makes one. The
 * two cannot hear each other, and the other three hear both. A decides by itself when to call a
 * write saved, so the rule for that is off.
 */
export interface RivalState extends RaftState {
  /** Whose move it is. */
  readonly turn: number;
}

export const LEADER = 0;
export const RIVAL = 4;

export const RIVALRY: RaftConfig = {
  ...board([4, 2, 3], { broken: 'commit-by-counting' }),
  servers: 5,
};

/** A has led term 1 and E term 2, each with one write that nobody else holds; now A leads term 3. */
const BEFORE: readonly RaftAction[] = [
  ...[stand('A'), vote(1, 'A', 'E', 'D'), lead('A'), write('A')],
  ...[stand('E'), vote(2, 'E', 'A'), stand('A'), vote(2, 'E', 'D', 'C'), lead('E'), write('E')],
  ...[vote(3, 'A', 'E', 'B', 'C', 'D'), lead('A')],
].flat();

/** Who has brought a move about: the sender of a message, or whoever acts by itself. */
const moverOf = (action: RaftAction): number => ('from' in action ? action.from : action.server);

/** What one of the two may do. A message brings the whole log, and none is late. */
function movesOf(state: RivalState, mover: number): readonly RaftAction[] {
  const other = mover === LEADER ? RIVAL : LEADER;
  return boardEngine
    .enabled(state)
    .filter(
      (action) =>
        moverOf(action) === mover &&
        action.server !== other &&
        action.type !== 'commit-index' &&
        !isLate(state, action),
    );
}

export const rivalLeads = ({ servers }: RaftState): boolean => servers[RIVAL]!.role === 'leader';

/** Whether a majority holds an entry of A’s own term, and a client has been told. */
export function isKept(state: RaftState): boolean {
  const { term, log, commit } = state.servers[LEADER]!;
  const { acks } = candidacyOf(state, term, LEADER);
  const own = log.findIndex((entry) => entry.term === term) + 1;
  const holders = acks.filter((upTo) => own > 0 && upTo >= own).length + 1;
  return commit > 0 && holders * 2 > state.servers.length;
}

/**
 * What E does next, on its shortest way to lead: it stands, asks those who would vote for it, and
 * leads. Then it writes over what a client was told is saved. `null` where nothing of this is left.
 */
export function rivalMove(state: RivalState): RaftAction | null {
  const moves = movesOf(state, RIVAL);
  const { servers } = state;
  if (rivalLeads(state)) {
    const told = servers[LEADER]!.commit > 0;
    const holds = ({ server }: RaftAction) =>
      servers[server]!.log.some(({ writer }) => writer === LEADER);
    return moves.findLast((move) => told && move.type === 'append-entries' && holds(move)) ?? null;
  }
  return (
    moves.find(({ type }) => type === 'become-leader' || type === 'timeout') ??
    moves.findLast((move) => move.type === 'request-vote' && wouldVote(state, move)) ??
    null
  );
}

function refusalReason(state: RivalState, action: RaftAction): string | null {
  const mover = moverOf(action);
  if (state.turn === LEADER && rivalLeads(state)) return 'E leads now.';
  if (mover !== state.turn) return `It is ${serverName(state.turn)}’s turn.`;
  if (action.server === (mover === LEADER ? RIVAL : LEADER))
    return 'A and E cannot hear each other.';
  return boardEngine.refusalReason(state, action);
}

/** E moves after A, and goes on alone once it leads or A has nothing left to do. */
function perform(before: RivalState, action: RaftAction): Step<RivalState, RaftEvent> {
  const { state, events } = boardEngine.step(before, action);
  const next = { ...state, turn: RIVAL };
  const goesOn = before.turn === LEADER || rivalLeads(state) || movesOf(next, LEADER).length === 0;
  const turn = goesOn && rivalMove(next) ? RIVAL : LEADER;
  return { state: { ...next, turn }, events };
}

function caption(state: RivalState, events: readonly RaftEvent[]): string {
  const [event] = events;
  if (!event)
    return 'A has just been elected for term 3, and only A holds b. E would like to lead.';
  const said = boardEngine.caption(state, events);
  const told = state.servers[LEADER]!.commit > 0;
  if (event.kind === 'lead')
    return `${said} It has never seen b${told ? '' : ', which will not be saved any more'}.`;
  const isLast = rivalLeads(state) && state.turn === LEADER;
  return isLast ? `${said} A client was told that b is saved.` : said;
}

const { actions, describe, stepSize, stepSizes, invariants, markKind, markKinds } = boardEngine;

export const rivalEngine = defineEngine<RaftConfig, RivalState, RaftAction, RaftEvent>({
  ...{ actions, describe, stepSize, stepSizes, invariants, markKind, markKinds },
  init: (config, seed) => {
    const start = boardEngine.init(config, seed);
    const state = BEFORE.reduce((now, action) => boardEngine.step(now, action).state, start);
    return { ...state, turn: LEADER };
  },
  enabled: (state) =>
    movesOf(state, state.turn).filter((action) => refusalReason(state, action) === null),
  refusalReason,
  step: perform,
  caption,
});
