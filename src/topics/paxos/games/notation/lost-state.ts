import type { Revision } from '#paste/games/game.ts';
import type { BrokenRule } from '../../engine/spec/types.ts';
import type { Move } from './moves.ts';

/** Advice for runs in which an acceptor forgets its state, which a plain restart keeps. */

/** Each restart that is tried on its own costs one more reading of the text. */
const MAX_RESTARTS = 5;

/** Writes the lines by which acceptors restart without their state. */
export const writeLostState = (actors: readonly string[], hasRule: boolean): string =>
  `${hasRule ? 'board without amnesia\n' : ''}restart ${actors.join(', ')} lost`;

function loseState({ line, actors }: Move, hasRule: boolean): Revision {
  return {
    line: line.number,
    text: writeLostState(actors, hasRule),
    advice: `The restart in line ${line.number} keeps the promise and the accepted value, as Paxos requires. For a restart that loses them, replace line ${line.number} with:`,
  };
}

const listPlainRestarts = (moves: readonly Move[]): readonly Move[] =>
  moves.filter(({ verb, losesMemory }) => verb === 'restart' && !losesMemory);

/** Lists the ways to lose state before a refused move: in one restart, or in all. */
export function listLostStates(
  moves: readonly Move[],
  refused: Move,
  broken: BrokenRule | null,
): readonly (readonly Revision[])[] {
  const restarts = listPlainRestarts(moves.slice(0, moves.indexOf(refused)));
  const single = restarts.slice(-MAX_RESTARTS).map((move) => [move]);
  return [...single.reverse(), ...(restarts.length > 1 ? [restarts] : [])].map((changed) =>
    changed.map((move, i) => loseState(move, i === 0 && broken !== 'amnesia')),
  );
}

/** Says that `board without amnesia` has no effect, if no restart uses it. */
export function explainUnusedRule(
  moves: readonly Move[],
  broken: BrokenRule | null,
): readonly string[] {
  const restart = listPlainRestarts(moves).at(-1);
  if (broken !== 'amnesia' || !restart || moves.some(({ losesMemory }) => losesMemory)) return [];
  const { advice, text } = loseState(restart, false);
  return [`${advice}\n${text}`];
}
