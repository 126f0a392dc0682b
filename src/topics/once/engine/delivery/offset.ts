import { formatList } from '#core/format.ts';
import { listInterleavings } from './interleavings.ts';
import {
  type AckPolicy,
  CRASH,
  judgeQueue,
  MESSAGES,
  type QueueVerdict,
  RESTART,
  runQueue,
  toCrashSchedule,
} from './queue.ts';
import {
  createScheduleEngine,
  type ScheduleConfig,
  type ScheduleModel,
  type ScheduleState,
} from './schedule-engine.ts';

/** Engine in which a consumer completes three messages in any order, and crashes. */

export type OffsetConfig = ScheduleConfig<AckPolicy>;
export type OffsetState = ScheduleState<OffsetConfig>;

export const ORDERS = listInterleavings(MESSAGES.join(''));
/** Numbers of completions before the crash. */
export const MOMENTS: readonly number[] = [...MESSAGES.keys(), MESSAGES.length];
const SCHEDULES = MOMENTS.flatMap((count) => ORDERS.map((order) => toCrashSchedule(order, count)));

const POLICY_TEXTS: Readonly<Record<AckPolicy, string>> = {
  cumulative: 'The offset moves past whichever message is finished.',
  individual: 'Each message is acknowledged by itself.',
  contiguous: 'The offset moves only as far as there is no gap.',
};

export const listQueueVerdicts = ({ mode }: OffsetState): readonly QueueVerdict[] =>
  SCHEDULES.map((schedule) => judgeQueue(runQueue(mode, schedule)));

const formatSubject = (messages: readonly string[]): string =>
  `${formatList(messages)} ${messages.length > 1 ? 'are' : 'is'}`;

function captionRestart({ mode, steps }: OffsetState): string {
  const { redelivered, lost, repeated } = runQueue(mode, steps);
  const start = `A new worker starts, and gets ${formatList(redelivered) || 'nothing'}.`;
  if (lost.length > 0)
    return `${start} ${formatSubject(lost)} behind the offset, and will never be handled.`;
  if (repeated.length > 0)
    return `${start} Nothing is lost, but ${formatSubject(repeated)} handled twice.`;
  return `${start} Every message has been handled once.`;
}

function captionCompletion({ mode, steps }: OffsetState, message: string): string {
  const { completed, acknowledged } = runQueue(mode, steps);
  const start = `The worker finishes ${message}`;
  if (mode === 'individual') return `${start}, and acknowledges that message alone.`;
  const open = MESSAGES.filter((each) => each < message && !completed.includes(each));
  if (!acknowledged.includes(message))
    return `${start}. The offset stays, since ${formatSubject(open)} not finished.`;
  if (runQueue(mode, steps.slice(0, -1)).acknowledged.includes(message))
    return `${start}. The offset had passed it already.`;
  const moved = `${start}, and moves the offset past ${acknowledged.at(-1)}.`;
  return open.length > 0
    ? `${moved} To the broker, that means ${formatSubject(open)} done too.`
    : moved;
}

export const offsetModel: ScheduleModel<OffsetConfig> = {
  modes: {
    cumulative: ['All before it', 'An acknowledgement covers all before it'],
    individual: ['Each alone', 'Acknowledge each message alone'],
    contiguous: ['No gaps', 'Move the offset only without a gap'],
  },
  schedules: SCHEDULES,
  findStepRefusal(earlier, step) {
    if (step === RESTART) return earlier.endsWith(CRASH) ? null : 'A worker is running.';
    if (earlier.includes(CRASH)) return 'The plug has been pulled. Start again for another order.';
    return earlier.includes(step) ? `${step} is finished.` : null;
  },
  describeStep: (_, step) =>
    ({ [CRASH]: 'Pull the plug', [RESTART]: 'Start a worker' })[step] ?? `Finish ${step}`,
  captionStep(state) {
    const step = state.steps.at(-1);
    if (!step) return `One worker handles three messages side by side. ${POLICY_TEXTS[state.mode]}`;
    if (step === RESTART) return captionRestart(state);
    if (step !== CRASH) return captionCompletion(state, step);
    const open = MESSAGES.filter((message) => !state.steps.includes(message));
    return `The worker dies${open.length > 0 ? ` while ${formatSubject(open)} unfinished` : ''}. The broker knows only what was acknowledged.`;
  },
  captionOutcomes(state) {
    const verdicts = listQueueVerdicts(state);
    const count = (verdict: QueueVerdict) => verdicts.filter((each) => each === verdict).length;
    const lost = count('lost') > 0 ? `${count('lost')} lose` : 'none loses';
    const twice = count('twice') > 0 ? `, and ${count('twice')} repeat work` : '';
    return `${POLICY_TEXTS[state.mode]} Of the ${verdicts.length} ways to pull the plug, ${lost} a message${twice}.`;
  },
};

export const offsetEngine = createScheduleEngine(offsetModel);
