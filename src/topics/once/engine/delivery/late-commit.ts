import { formatList } from '#core/format.ts';
import { listInterleavings } from './interleavings.ts';
import {
  getHighestSent,
  judgeOutbox,
  listDiscarded,
  listSkipped,
  type OutboxVerdict,
  POLL,
  runOutbox,
  type Strategy,
} from './outbox.ts';
import {
  createScheduleEngine,
  type ScheduleConfig,
  type ScheduleModel,
  type ScheduleState,
} from './schedule-engine.ts';

/** Engine in which two writers fill an outbox while a relay polls it. */

export interface LateCommitConfig extends ScheduleConfig<Strategy> {
  /** Whether the consumer deduplicates by the highest row ID so far. */
  readonly keepsHighestId?: true;
}
export type LateCommitState = ScheduleState<LateCommitConfig>;

export const WRITERS: readonly string[] = ['A', 'B'];
/** Every position of one poll among the writers' steps, with a last poll after them. */
const SCHEDULES = listInterleavings(WRITERS.join('').repeat(2) + POLL).map((order) =>
  order.endsWith(POLL) ? order : order + POLL,
);

const STRATEGY_TEXTS: Readonly<Record<Strategy, string>> = {
  id: 'The relay asks for numbers above the last one it sent.',
  mark: 'The relay asks for every row that it has not marked as sent.',
  xmin: 'The relay stops short of the oldest open transaction.',
  log: 'The relay reads the log, where a row appears when it commits.',
};

export const listOutboxVerdicts = ({ mode, config }: LateCommitState): readonly OutboxVerdict[] =>
  SCHEDULES.map((schedule) => judgeOutbox(runOutbox(mode, schedule), config.keepsHighestId));

export const listSkippedRows = ({ mode, steps }: LateCommitState): readonly number[] =>
  listSkipped(mode, runOutbox(mode, steps));

const formatRows = (ids: readonly number[]): string =>
  `${ids.length > 1 ? 'rows' : 'row'} ${formatList(ids.map(String))}`;

function captionPoll(state: LateCommitState): string {
  const outbox = runOutbox(state.mode, state.steps);
  const batch = outbox.polls.at(-1)!;
  const skipped = listSkippedRows(state);
  const highest = getHighestSent(outbox);
  if (skipped.length > 0)
    return `The relay asks for numbers above ${highest}, and finds nothing. It will never send ${formatRows(skipped)}, and nobody gets an error.`;
  const unsent = outbox.log.filter((id) => !outbox.polls.flat().includes(id));
  if (unsent.length > 0)
    return `The relay sees ${formatRows(unsent)}, and holds it back: an older transaction is still open.`;
  if (batch.length === 0) return 'The relay looks, and finds nothing new that is committed.';
  const sent = `The relay looks, and sends ${formatRows(batch)}.`;
  const discarded = listDiscarded(outbox);
  if (state.config.keepsHighestId && discarded.length > 0)
    return `${sent} The consumer has seen number ${highest}, so it takes ${formatRows(discarded)} for a repeat and drops it.`;
  if (outbox.log.length === WRITERS.length)
    return `${sent} Both events are out, ${judgeOutbox(outbox) === 'ok' ? 'in' : 'though not in'} the order of their commits.`;
  return state.mode === 'id'
    ? `${sent} From now on it asks only for numbers above ${highest}.`
    : sent;
}

export const lateCommitModel: ScheduleModel<LateCommitConfig> = {
  modes: {
    id: ['By number', 'Read by number'],
    mark: ['Marking', 'Mark rows as sent'],
    xmin: ['xmin', 'Read below the snapshot’s xmin'],
    log: ['Log', 'Read the log'],
  },
  schedules: SCHEDULES,
  findStepRefusal(earlier, step) {
    if (step === POLL)
      return earlier.endsWith(POLL) ? 'Nothing has changed since the relay last looked.' : null;
    return earlier.indexOf(step) < earlier.lastIndexOf(step) ? `${step} has committed.` : null;
  },
  describeStep: (earlier, step) =>
    step === POLL ? 'The relay looks' : `${step} ${earlier.includes(step) ? 'commits' : 'inserts'}`,
  captionStep(state) {
    const step = state.steps.at(-1);
    if (!step)
      return `Two writers, A and B, each have an event for the outbox. ${STRATEGY_TEXTS[state.mode]}`;
    if (step === POLL) return captionPoll(state);
    const { writers, log } = runOutbox(state.mode, state.steps);
    const id = writers.indexOf(step) + 1;
    if (!log.includes(id))
      return `${step} inserts its event and gets number ${id}. Nobody else can see the row until ${step} commits.`;
    if (listSkippedRows(state).includes(id))
      return `Now ${step} commits, and row ${id} appears behind the relay’s finger.`;
    const slower = writers.find((_, i) => i + 1 < id && !log.includes(i + 1));
    return `${step} commits, and row ${id} appears.${slower ? ` ${slower} has the lower number, and is still busy.` : ''}`;
  },
  captionOutcomes(state) {
    const verdicts = listOutboxVerdicts(state);
    const count = (verdict: OutboxVerdict) => verdicts.filter((each) => each === verdict).length;
    const rule = state.config.keepsHighestId
      ? 'The consumer remembers only the highest number it has seen.'
      : STRATEGY_TEXTS[state.mode];
    const swapped = count('order') > 0 ? `, and ${count('order')} swap the two` : '';
    const lost = count('lost') > 0 ? `${count('lost')} lose` : 'none loses';
    return `${rule} Of the ${verdicts.length} ways in which this can happen, ${lost} an event${swapped}.`;
  },
};

export const lateCommitEngine = createScheduleEngine(lateCommitModel);
