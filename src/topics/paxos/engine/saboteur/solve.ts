import type { SlicedTask } from '../../../../lab/slices.ts';
import { membersOf } from '../spec/board.ts';
import { identify } from '../spec/paxos.ts';
import { NONE } from '../spec/types.ts';
import { saboteurEngine, winnersIn } from './engine.ts';
import { leaderOf } from './machines.ts';
import type { SaboteurAction, SaboteurState, Suspect } from './types.ts';

/** What a machine says is a move; to carry, copy, lose and silence is free. A wrong guess is one. */
const COUNTED: readonly string[] = ['ask', 'promise', 'propose', 'vote', 'wrong'];

export function movesIn(events: readonly { readonly kind: string }[]): number {
  return events.filter(({ kind }) => COUNTED.includes(kind)).length;
}

interface Reached {
  readonly state: SaboteurState;
  readonly from: Reached | null;
  readonly by: readonly SaboteurAction[];
}

/** States between two reports. */
const SLICE = 40;

/**
 * The way on that lets machines say the least until two colours have won, among all there are.
 * Three kinds of move are enough to find it. A machine that is silent does nothing, and one that
 * gets no message neither: so silence matters only for who leads next. A second copy is never
 * answered, and what is lost might as well have been left lying.
 */
export function* fewestWords(
  start: SaboteurState,
): SlicedTask<unknown, readonly SaboteurAction[] | null> {
  const awake = membersOf(start.silent).map((member): SaboteurAction => ({ type: 'wake', member }));
  const first = winnersIn(start) > 1 ? { state: start, moves: 0 } : play(start, awake);
  const best = new Map([[keyOf(first.state), first.moves]]);
  const levels: Reached[][] = [];
  levels[first.moves] = [{ state: first.state, from: null, by: awake }];
  let seen = 0;
  for (let moves = 0; moves < levels.length; moves += 1) {
    for (const reached of levels[moves] ?? []) {
      if (best.get(keyOf(reached.state))! < moves) continue;
      if (winnersIn(reached.state) > 1) return [...wayTo(reached), ...guess(reached.state)];
      for (const by of waysOn(reached.state)) {
        const next = play(reached.state, by);
        const key = keyOf(next.state);
        const sum = moves + next.moves;
        if (next.moves === 0 || (best.get(key) ?? Number.POSITIVE_INFINITY) <= sum) continue;
        best.set(key, sum);
        levels[sum] ??= [];
        levels[sum].push({ state: next.state, from: reached, by });
      }
      seen += 1;
      if (seen % SLICE === 0) yield;
    }
  }
  return null;
}

function guess({ spec, guesses }: SaboteurState): readonly SaboteurAction[] {
  const rule = spec.board.broken as Suspect;
  return guesses.includes(rule) ? [] : [{ type: 'guess', rule }];
}

function wayTo(reached: Reached): readonly SaboteurAction[] {
  const parts: (readonly SaboteurAction[])[] = [];
  for (let at: Reached | null = reached; at; at = at.from) parts.push(at.by);
  return parts.reverse().flat();
}

function play(state: SaboteurState, actions: readonly SaboteurAction[]) {
  let now = state;
  let moves = 0;
  for (const action of actions) {
    const step = saboteurEngine.step(now, action);
    now = step.state;
    moves += movesIn(step.events);
  }
  return { state: now, moves };
}

/** Each message that can be delivered, and each machine that could lead next. Nobody is silent. */
function* waysOn(state: SaboteurState): Generator<readonly SaboteurAction[]> {
  for (const { kind, ballot, to } of state.mail) yield [{ type: 'deliver', kind, ballot, to }];
  if (state.leads === NONE) return;
  const { ballots } = state.spec.board;
  const silent: number[] = [];
  for (let next = state.leads + 1; next < ballots; next += 1) {
    // The last to fall silent is the leader, so that those it passes over are silent by then.
    const gone = [...silent, leaderOf(state, state.leads)];
    if (gone.includes(leaderOf(state, next))) return;
    yield [
      ...gone.map((member): SaboteurAction => ({ type: 'silence', member })),
      ...gone.map((member): SaboteurAction => ({ type: 'wake', member })),
    ];
    silent.push(leaderOf(state, next));
  }
}

/** The post follows from the rest, but for what has been lost: and that stays lost. */
function keyOf({ spec, leads, heard }: SaboteurState): string {
  return `${identify(spec)} ${leads} ${heard.join('')}`;
}
