import * as v from 'valibot';
import { nonNegativeInteger } from '../../../../lab/action.ts';
import type { Step } from '../../../../lab/engine.ts';
import { type ActionIn, createEngineTables } from '../../../../lab/engine-tables.ts';
import { drawUnit, type RandomState, seedRandom } from '../../../../lab/random.ts';
import { begin as firstOf } from '../live.ts';
import type { FlpEvent, Local } from '../protocol.ts';
import { takeStep } from '../step.ts';
import {
  outcomesOf,
  processName,
  protocolFor,
  setUpRefusal,
  stepRefusal,
  stopRefusal,
} from './rules.ts';
import type { FlpConfig, FlpState, Posted, RunEvent } from './types.ts';
import { captionOf, stepWords } from './words.ts';

const { row, engine } = createEngineTables<FlpConfig, FlpState, RunEvent>();

const isSame = (a: Local, b: Local) => JSON.stringify(a) === JSON.stringify(b);

const actions = {
  /** The event (p, m), or (p, ∅) where `message` is `null`; `coins` where the step tosses some. */
  step: row(
    {
      p: nonNegativeInteger,
      message: v.nullable(v.pipe(v.string(), v.maxLength(40))),
      coins: v.exactOptional(v.pipe(v.string(), v.maxLength(8), v.regex(/^[01]+$/))),
    },
    { refusal: stepRefusal, label: stepWords, apply: take },
  ),
  /** p is not scheduled any more: this is what a crash is. */
  stop: row(
    { p: nonNegativeInteger },
    {
      refusal: stopRefusal,
      label: (_, { p }) => `${processName(p)} stops`,
      apply: (state, { p }) => ({
        state: { ...state, stopped: state.stopped.with(p, true) },
        events: [{ kind: 'stop', p }],
      }),
    },
  ),
  /** Other inputs, before the first step. */
  'set-up': row(
    { inputs: v.pipe(v.array(v.picklist([0, 1])), v.maxLength(4)) },
    {
      refusal: setUpRefusal,
      label: (_, { inputs }) => `Inputs ${inputs.join('')}`,
      apply: ({ config, random }, { inputs }) => ({
        state: begin(config, inputs, random),
        events: [{ kind: 'set-up', inputs }],
      }),
    },
  ),
};
export type FlpAction = ActionIn<typeof actions>;
type StepAction = Extract<FlpAction, { type: 'step' }>;

/**
 * The scheduler's game: the reader is the network and the scheduler at once, and
 * chooses who takes the next step and what it receives, if anything.
 */
export const flpEngine = engine({
  init: (config, seed) => begin(config, config.inputs, coinsOf(seed)),
  actions,
  menu: (state) =>
    state.stopped.flatMap((stopped, p): readonly FlpAction[] =>
      stopped ? [] : [...stepsOf(state, p), { type: 'stop', p }],
    ),
  events: {
    step: [
      { when: ({ message }) => message === null, mark: ['a step without a message', 'soft'] },
      { when: ({ message }) => message !== null, mark: ['a message received', 'active'] },
    ],
    stop: { mark: ['a process stops', 'danger'], stepSize: 'decision' },
    decide: { mark: ['a decision', 'fresh'], stepSize: 'decision' },
    conflict: { mark: ['a second value decided', 'danger'] },
  },
  stepSizes: { step: 'Step', decision: 'Decision' },
  caption: captionOf,
  invariants: {
    agreement(state) {
      const zero = state.locals.findIndex((l) => l.output === 0);
      const one = state.locals.findIndex((l) => l.output === 1);
      if (zero < 0 || one < 0) return null;
      return `${processName(zero)} has decided 0 and ${processName(one)} has decided 1`;
    },
  },
});

/** All that p can do next, each fall of a coin by itself; the oldest message first, and ∅ last. */
export function stepsOf(state: FlpState, p: number): readonly StepAction[] {
  const fair = state.config.hatch === 'fair-coin';
  return [...mailOf(state, p), null].flatMap((message) =>
    outcomesOf(state, p, message)
      .map(({ coins }) => ({ coins: fair ? '' : coins }))
      .slice(0, fair ? 1 : undefined)
      .map(({ coins }): StepAction => ({ type: 'step', p, message, ...(coins && { coins }) })),
  );
}

function begin(config: FlpConfig, inputs: FlpConfig['inputs'], random: RandomState): FlpState {
  const protocol = protocolFor(config.protocol);
  const { processes } = protocol;
  if (inputs.length !== processes) {
    throw new RangeError(`${processes} processes take as many inputs, not ${inputs.length}.`);
  }
  return {
    config,
    inputs,
    ...firstOf(protocol, inputs),
    buffer: [],
    sent: 0,
    steps: 0,
    lastStep: inputs.map(() => 0),
    firstStep: inputs.map(() => null),
    served: inputs.map(() => 0),
    stopped: inputs.map(() => false),
    trail: null,
    random,
  };
}

/** From small seeds the generator's first numbers are nearly the same. */
const WARM_UP = 32;

function coinsOf(seed: number): RandomState {
  let random = seedRandom(seed);
  for (let i = 0; i < WARM_UP; i += 1) [, random] = drawUnit(random);
  return random;
}

/** As many fair coins as the step tosses, and the generator after them. */
function tossed(
  state: FlpState,
  p: number,
  message: string | null,
): readonly [string, RandomState] {
  let coins = '';
  let { random } = state;
  const ways = outcomesOf(state, p, message).map((outcome) => outcome.coins);
  // Whether there is a further toss may depend on how the first one fell.
  while (!ways.includes(coins)) {
    const [unit, next] = drawUnit(random);
    coins += unit < 0.5 ? 0 : 1;
    random = next;
  }
  return [coins, random];
}

/** What waits for a process, equal messages once, the oldest first. */
export function mailOf(state: FlpState, p: number): readonly string[] {
  return [...new Set(state.buffer.filter((m) => m.to === p).map((m) => m.message))];
}

function take(
  state: FlpState,
  { p, message, coins: chosen = '' }: FlpEvent,
): Step<FlpState, RunEvent> {
  const before = state.locals[p]!;
  const [coins, random] =
    state.config.hatch === 'fair-coin' ? tossed(state, p, message) : [chosen, state.random];
  const outcome = takeStep(protocolFor(state.config.protocol), p, before, message, coins);
  // What was no change stays the same object, so that it is seen to be none.
  const after = isSame(before, outcome.local) ? before : outcome.local;
  const steps = state.steps + 1;
  const sends = outcome.sends.map(
    (letter, i): Posted => ({ id: state.sent + i + 1, ...letter, from: p, sent: steps }),
  );
  // Of equal messages the oldest arrives; the model does not tell them apart.
  const received = state.buffer.find((m) => m.to === p && m.message === message) ?? null;
  const oldest = state.buffer.find((m) => m.to === p)?.message ?? null;
  const next: FlpState = {
    ...state,
    locals: state.locals.with(p, after),
    buffer: [...state.buffer.filter((m) => m !== received), ...sends],
    sent: state.sent + sends.length,
    steps,
    lastStep: state.lastStep.with(p, steps),
    served: message === oldest ? state.served.with(p, steps) : state.served,
    firstStep: state.firstStep.with(p, state.firstStep[p] ?? steps),
    trail: { p, message, coins, before: state.trail },
    random,
  };
  const events: RunEvent[] = [
    { kind: 'step', p, message, from: received?.from ?? null, before, after, sends },
  ];
  if (before.output === null && after.output !== null) {
    events.push({ kind: 'decide', p, value: after.output });
    const other = next.locals.some((l) => l.output !== null && l.output !== after.output);
    if (other) events.push({ kind: 'conflict', p, value: after.output });
  }
  return { state: next, events };
}
