import {
  type AnyScenario,
  createScriptedCourse,
  defineScenario,
  type Frame,
  type LabelPredicate,
} from '#core/engine.ts';
import { listChoosingBallots, planSlots } from '../engine/log/derived.ts';
import { logEngine } from '../engine/log/engine.ts';
import type { LogAction } from '../engine/log/rules.ts';
import { type LogEvent, type LogState, NO_OP } from '../engine/log/types.ts';

type LogFrame = Frame<LogState, LogAction, LogEvent>;
type Label = LabelPredicate<LogState, LogAction, LogEvent>;

const SCENARIO_DEFAULTS = { seed: 0, maxFrames: 200, figures: ['Log'] };

const ask = (ballot: number): LogAction => ({ type: 'ask', ballot });
const promise = (ballot: number, member: number): LogAction => ({
  type: 'promise',
  ballot,
  member,
});
const submit: LogAction = { type: 'submit' };
/** The helpers below number slots from 1, like the captions. */
const propose = (ballot: number, slot: number, value: string): LogAction => ({
  type: 'propose',
  ballot,
  slot: slot - 1,
  value,
});
const accept = (ballot: number, slot: number, member: number): LogAction => ({
  type: 'accept',
  ballot,
  slot: slot - 1,
  member,
});
const learn = (member: number, slot: number): LogAction => ({
  type: 'learn',
  member,
  slot: slot - 1,
});
const catchUp = (member: number): LogAction => ({ type: 'catch-up', member });

/**
 * R0 leads until it crashes: slot 3 is lost, slot 4 chosen but not learned, slot 5 accepted by a
 * minority.
 */
const BALLOT_0_ACTIONS: readonly LogAction[] = [
  ask(0),
  promise(0, 1),
  promise(0, 2),
  submit,
  propose(0, 1, 'x=1'),
  accept(0, 1, 1),
  accept(0, 1, 2),
  submit,
  propose(0, 2, 'y=2'),
  accept(0, 2, 1),
  learn(1, 1),
  accept(0, 2, 3),
  learn(1, 2),
  submit,
  propose(0, 3, 'z=3'),
  submit,
  propose(0, 4, 'x=4'),
  accept(0, 4, 1),
  submit,
  propose(0, 5, 'y=5'),
  accept(0, 5, 3),
  { type: 'crash', member: 0 },
  accept(0, 4, 2),
];

const BALLOT_1_ACTIONS: readonly LogAction[] = [
  ask(1),
  promise(1, 2),
  promise(1, 3),
  propose(1, 4, 'x=4'),
  accept(1, 4, 2),
  accept(1, 4, 3),
  propose(1, 3, NO_OP),
  accept(1, 3, 2),
  accept(1, 3, 3),
  propose(1, 5, 'y=5'),
  accept(1, 5, 2),
  accept(1, 5, 4),
  propose(1, 6, 'z=3'),
  accept(1, 6, 2),
  accept(1, 6, 3),
  submit,
  propose(1, 7, 'z=6'),
  accept(1, 7, 3),
  accept(1, 7, 4),
  { type: 'restart', member: 0 },
  catchUp(4),
  catchUp(0),
  catchUp(2),
  catchUp(3),
];

const hasEvent =
  (kind: LogEvent['kind']): Label =>
  ({ events }) =>
    events.some((e) => e.kind === kind);

const chooses =
  (slot: number, isLearned: boolean): Label =>
  ({ events }) =>
    events.some((e) => e.kind === 'chosen' && e.slot === slot - 1) &&
    events.some((e) => e.kind === 'learn') === isLearned;

const proposes =
  (reason: 'report' | 'gap' | 'client', ballot: number): Label =>
  ({ events }) =>
    events.some((e) => e.kind === 'propose' && e.ground === reason && e.ballot === ballot);

const completesQuorum =
  (ballot: number): Label =>
  ({ events }) =>
    events.some((e) => e.kind === 'promise' && e.ballot === ballot && e.quorum);

const isFullyLearned: Label = ({ state }: LogFrame) =>
  state.members.every((m) => m.isUp && m.learned.every((value) => value !== null));

const multiPaxos = defineScenario(logEngine, {
  ...SCENARIO_DEFAULTS,
  course: createScriptedCourse([...BALLOT_0_ACTIONS, ...BALLOT_1_ACTIONS]),
  id: 'multi-paxos',
  title: 'A leader leaves a gap',
  summary:
    'A leader crashes with three slots unfinished, and the next leader recovers them all with one phase 1.',
  config: {
    members: 5,
    slots: 7,
    ballots: 10,
    commands: ['x=1', 'y=2', 'z=3', 'x=4', 'y=5', 'z=6'],
    crashes: 4,
    broken: null,
  },
  phases: { 'R0 leads': 0, 'R1 recovers': 'takes-over', 'R1 leads': 'new-command' },
  labels: {
    'phase-1-once': completesQuorum(0),
    'committed-first': chooses(1, true),
    'second-slot': ({ events }) =>
      events.some((e) => e.kind === 'propose' && e.slot === 1 && e.ballot === 0),
    'leader-dead': hasEvent('crash'),
    'chosen-unknown': chooses(4, false),
    'takes-over': ({ events }) => events.some((e) => e.kind === 'ask' && e.ballot === 1),
    gap: (frame) =>
      completesQuorum(1)(frame) && planSlots(frame.state, 1).some((plan) => plan.kind === 'gap'),
    copied: proposes('report', 1),
    'no-op': proposes('gap', 1),
    'gap-closed': ({ events }) => events.some((e) => e.kind === 'apply' && e.slots.length > 1),
    'minority-revived': ({ events, state }) =>
      events.some((e) => e.kind === 'chosen' && e.slot === 4 && !e.again) &&
      listChoosingBallots(state, 4)[0] === 1,
    'new-command': proposes('client', 1),
    back: hasEvent('restart'),
    'caught-up': isFullyLearned,
  },
  poster: 'gap',
});

const LATE_LEARNER_ACTIONS: readonly LogAction[] = [
  ask(0),
  promise(0, 1),
  submit,
  propose(0, 1, 'x=1'),
  submit,
  propose(0, 2, 'y=2'),
  accept(0, 1, 1),
  accept(0, 2, 1),
  learn(2, 1),
  submit,
  propose(0, 3, 'z=3'),
  accept(0, 3, 2),
  learn(2, 3),
  learn(1, 2),
  learn(2, 2),
  catchUp(1),
];

const learnerLate = defineScenario(logEngine, {
  ...SCENARIO_DEFAULTS,
  course: createScriptedCourse(LATE_LEARNER_ACTIONS),
  id: 'learner-late',
  title: 'A learner that falls behind',
  summary:
    'A command is chosen long before every node learns it, and no node applies a slot after a gap.',
  config: {
    members: 3,
    slots: 4,
    ballots: 6,
    commands: ['x=1', 'y=2', 'z=3', 'x=4'],
    crashes: 2,
    broken: null,
  },
  phases: { 'phase 1': 0, 'phase 2': 4, learning: 'first-learnt' },
  labels: {
    'chosen-by-two': chooses(1, true),
    'first-learnt': ({ events }) => events.some((e) => e.kind === 'learn' && e.member === 2),
    hole: ({ events }) =>
      events.some((e) => e.kind === 'learn' && e.member === 2 && e.slots[0] === 2),
    'hole-closed': ({ events }) =>
      events.some((e) => e.kind === 'apply' && e.member === 2 && e.slots.length > 1),
    'caught-up': ({ state }) =>
      state.members.every((m) => m.learned.slice(0, 3).every((value) => value !== null)),
  },
  poster: 'hole',
});

export const logScenarios: readonly AnyScenario[] = [multiPaxos, learnerLate];
