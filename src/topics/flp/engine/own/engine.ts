import * as v from 'valibot';
import { defineEngine } from '../../../../lab/engine.ts';
import { formatList } from '../../../../lab/format.ts';
import type { Bit } from '../protocol.ts';
import { LIMITS } from './limits.ts';
import { PROCESSES } from './protocol.ts';
import type { Move, Verdict } from './record.ts';

/** A protocol that a reader has written. */
export interface OwnConfig {
  readonly text: string;
}

export const ownShape = v.strictObject({ text: v.pipe(v.string(), v.maxLength(LIMITS.text)) });

export interface OwnMessage {
  readonly id: number;
  readonly from: number;
  readonly to: number;
  readonly message: string;
}

export interface OwnMachine {
  readonly input: Bit | null;
  readonly output: Bit | null;
  readonly stopped: boolean;
}

export interface OwnState {
  readonly text: string;
  /** `null` until it has been found. */
  readonly verdict: Verdict | null;
  readonly machines: readonly OwnMachine[];
  readonly buffer: readonly OwnMessage[];
  readonly sent: number;
  readonly steps: number;
  /** Who took the last step, and which lines did it. */
  readonly mover: number | null;
  readonly lines: readonly number[];
}

interface OwnEvent {
  readonly kind: Move['type'];
  readonly move: Move;
  /** Who sent what was received. */
  readonly from: number | null;
  /** Whether it is the step in which the machine decides. */
  readonly decides: boolean;
}

/**
 * Plays a run that the search has found. Each move says what it came to, so that nobody's text is
 * run to show a frame. Nobody else makes moves: what a link brings could tell lies.
 */
export const ownEngine = defineEngine<OwnConfig, OwnState, Move, OwnEvent>({
  actions: v.never(),
  init: ({ text }) => ({
    text,
    verdict: null,
    machines: Array.from({ length: PROCESSES }, () => ({
      input: null,
      output: null,
      stopped: false,
    })),
    buffer: [],
    sent: 0,
    steps: 0,
    mover: null,
    lines: [],
  }),
  enabled: () => [],
  refusalReason: () => null,
  step(state, move) {
    const received =
      move.type === 'step'
        ? state.buffer.find(({ to, message }) => to === move.p && message === move.message)
        : undefined;
    const decides =
      move.type === 'step' && move.output !== null && state.machines[move.p]!.output === null;
    const events = [{ kind: move.type, move, from: received?.from ?? null, decides }];
    return { state: after(state, move, received), events };
  },
  caption: (state, [event]) => (event ? told(state, event) : OPENING),
  describe: (_, move) => move.type,
  invariants: {},
  markKinds: [
    { id: 'found', label: 'the inputs', tone: 'ink' },
    { id: 'step', label: 'a step', tone: 'active' },
    { id: 'stop', label: 'a machine stops', tone: 'danger' },
    { id: 'decide', label: 'a decision', tone: 'fresh' },
  ],
  markKind: ([event]) => (event ? (event.decides ? 'decide' : event.kind) : null),
  stepSizes: [{ id: 'step', label: 'Step' }],
  stepSize: () => 0,
});

function after(state: OwnState, move: Move, received: OwnMessage | undefined): OwnState {
  if (move.type === 'found') {
    const machines = state.machines.map((machine, p) => ({ ...machine, input: move.inputs[p]! }));
    return { ...state, verdict: move.verdict, machines };
  }
  const { p } = move;
  const machine = state.machines[p]!;
  if (move.type === 'stop') {
    const machines = state.machines.with(p, { ...machine, stopped: true });
    return { ...state, machines, mover: null, lines: [] };
  }
  const sends = move.sends.map((letter, i) => ({ ...letter, id: state.sent + i + 1, from: p }));
  return {
    ...state,
    machines: state.machines.with(p, { ...machine, output: move.output }),
    buffer: [...state.buffer.filter((letter) => letter !== received), ...sends],
    sent: state.sent + sends.length,
    steps: state.steps + 1,
    mover: p,
    lines: move.lines,
  };
}

const OPENING =
  'Three machines run this protocol. Every message arrives, but it may be late, and one machine may stop.';

function told(state: OwnState, { move, from, decides }: OwnEvent): string {
  if (move.type === 'found') {
    const wants = move.inputs.map((input, p) => `p${p} has ${input}`);
    return `The network chooses who has what: ${formatList(wants)}. Nobody has taken a step.`;
  }
  if (move.type === 'stop') {
    return `p${move.p} stops. The others cannot see that: it may be dead, or only slow.`;
  }
  const heard = move.message === null ? 'hears nothing' : `hears “${move.message}” from p${from}`;
  return `p${move.p} ${formatList([heard, ...outcome(move, decides)])}.${ending(state)}`;
}

function outcome(move: Extract<Move, { type: 'step' }>, decides: boolean): readonly string[] {
  const said = [...new Set(move.sends.map(({ message }) => `“${message}”`))];
  const done = [
    ...(decides ? [`decides ${move.output}`] : []),
    ...(said.length > 0 ? [`says ${formatList(said)}`] : []),
  ];
  if (done.length > 0) return done;
  return [move.idle ? 'stays as it is' : 'takes note of it'];
}

/** What the last step has shown. */
function ending({ verdict, steps, machines, mover }: OwnState): string {
  if (!verdict || steps < verdict.steps) return '';
  switch (verdict.fate.kind) {
    case 'conflict': {
      const own = machines[mover!]!.output;
      const other = machines.findIndex(({ output }) => output !== null && output !== own);
      return ` But p${other} has decided ${machines[other]!.output}.`;
    }
    case 'loop':
      return ` Everybody is where they were after step ${verdict.fate.stem}, and the same steps can follow again.`;
    case 'waits':
      return ` Whatever the others do now, they cannot decide without p${verdict.fate.p}.`;
    case 'stuck':
      return ' Nobody has stopped, and nobody can decide any more.';
    default:
      return '';
  }
}
