import { capitalize } from '#core/format.ts';
import type { HistoryState } from '#pieces/replication/linearizable/engine.ts';
import type { AnomalyGameState } from '#topics/isolation/engine/anomaly-game/engine.ts';
import type { LeaderState } from '#topics/paxos/engine/leader/types.ts';
import type { DayRecord, Try } from './records.ts';
import type { KindId } from './schedule.ts';

const ORDINALS = 'first second third fourth fifth sixth seventh eighth ninth tenth'.split(' ');
const formatAttempt = (index: number): string =>
  ORDINALS[index] ? `the ${ORDINALS[index]} attempt` : `attempt ${index + 1}`;

/** Formats a number of moves: tenths of a second for a stall, otherwise presses. */
export function formatScore(kind: KindId, moves: number): string {
  if (kind === 'stop') return `${(moves / 10).toFixed(1)} s`;
  return `${moves} ${moves === 1 ? 'press' : 'presses'}`;
}

/** Returns the number of failed attempts that a finished game holds before its last one. */
function countEarlierAttempts(kind: KindId, state: unknown): number {
  if (kind === 'history') return (state as HistoryState).marks.length - 1;
  if (kind === 'colour') return (state as LeaderState).triedValues.length - 1;
  return kind === 'ruin' ? (state as AnomalyGameState).restartCount : 0;
}

/** Whether further games leave the result as it is. Only a stall can be improved, down to par. */
export const isFinal = (kind: KindId, { tries }: DayRecord, par: number): boolean =>
  tries.some(({ moves, isWon }) => isWon && (kind !== 'stop' || moves <= par));

export interface FinishedGame extends Try {
  readonly state: unknown;
  readonly usedHint: boolean;
}

/** Adds a won or lost game to a day's record, unless its result is final. */
export function addGame(
  kind: KindId,
  record: DayRecord,
  { state, moves, isWon, usedHint }: FinishedGame,
  par: number,
): DayRecord {
  if (isFinal(kind, record, par)) return record;
  const failures = Array<Try>(countEarlierAttempts(kind, state)).fill({ moves: 0, isWon: false });
  return {
    tries: [...record.tries, ...failures, { moves, isWon }],
    usedHint: record.usedHint || usedHint,
  };
}

/**
 * Formats a day's result, such as `Second attempt □■`, in which ■ is a success and □ a failure.
 * Returns `null` before the first win.
 */
export function formatResult(kind: KindId, record: DayRecord, par: number): string | null {
  const { tries, usedHint } = record;
  const best = Math.min(...tries.flatMap(({ moves, isWon }) => (isWon ? [moves] : [])));
  const index = tries.findIndex(({ moves, isWon }) => isWon && moves === best);
  if (index < 0) return null;
  const squares = tries.map(({ isWon }) => (isWon ? '■' : '□')).join('');
  const parText = kind === 'stop' ? formatScore(kind, par) : par;
  const score = `${formatScore(kind, best)}, ${best > par ? `par ${parText}` : 'par'}`;
  const answer = formatAttempt(index).replace('the ', '');
  const words = {
    history: answer,
    colour: answer,
    ruin: score,
    stop: `${score}, at ${formatAttempt(index)}`,
  }[kind];
  return `${capitalize(words)}${usedHint ? ', with help' : ''} ${squares}`;
}
