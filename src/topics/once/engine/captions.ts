import {
  type BoardEvent,
  type BoardState,
  getLabel,
  getMainEffect,
  isRelayLine,
  listOutcomes,
  listPairOutcomes,
  type Outcome,
  type Subject,
} from './board-state.ts';
import { type Cut, isBad, judge } from './failures.ts';
import {
  countEffects,
  type Fault,
  getPositionAfterDuplicate,
  type HandlerState,
} from './handler.ts';
import { checksKey, type Effect, type Line, listWantedEffects } from './program.ts';
import { getNextMove, getTotals, type RunStep } from './run.ts';
import { hasRetried, isEmptyCommit, isReconnection, skipsAllWork } from './step-facts.ts';

export const EFFECT_WORDS: Readonly<
  Record<Effect, { noun: string; subject: string; verb: string }>
> = {
  charges: { noun: 'charge', subject: 'the card', verb: 'charged' },
  orders: { noun: 'order', subject: 'the order', verb: 'saved' },
  messages: { noun: 'message', subject: 'the message', verb: 'sent' },
  outboxRows: { noun: 'outbox row', subject: 'the outbox row', verb: 'saved' },
};

export const FAULT_NAMES: Readonly<Record<Fault, string>> = {
  x: 'crashes',
  z: 'pauses',
  h: 'pauses and disconnects',
};

export const NO_RETRY = 'The client does not retry.';

export const formatTimes = (count: number): string =>
  ['never', 'once', 'twice'][count] ?? `${count} times`;

/** Words what a finished run has done, as a clause: “the card is charged twice”. */
export function describeResult(handler: HandlerState): string {
  const [counts, main] = [countEffects(handler), getMainEffect(handler.program)];
  if (judge(handler) === 'nothing') return 'the request has no effect';
  const effects = [main, ...listWantedEffects(handler.program).filter((effect) => effect !== main)];
  const effect = effects.find((each) => counts[each] !== 1) ?? main;
  if (effect === 'orders' && main !== 'orders' && counts.orders === 0)
    return `${EFFECT_WORDS[main].subject} is ${EFFECT_WORDS[main].verb} without an order`;
  const { subject, verb } = EFFECT_WORDS[effect];
  return counts[effect] === 0
    ? `${subject} is never ${verb}`
    : `${subject} is ${verb} ${formatTimes(counts[effect])}`;
}

/** Words a failure: “the handler crashes before COMMIT”. */
export const describeCut = (subject: Subject, { after, fault }: Cut): string =>
  `the ${isRelayLine(subject, after) ? 'relay' : 'handler'} ${FAULT_NAMES[fault]} before “${getLabel(subject, after)}”`;

/** Sums up outcomes. `unit`: plural noun for one outcome. */
export function describeOutcomes(outcomes: readonly Outcome[], unit = 'failure cases'): string {
  const results = outcomes
    .filter(({ verdict }) => isBad(verdict))
    .map(({ handler }) => describeResult(handler));
  const share = `In ${results.length} of ${outcomes.length} ${unit}`;
  const emptyCount = outcomes.filter(({ verdict }) => verdict === 'nothing').length;
  if (results.length === 0 && emptyCount > 0)
    return `Nothing is duplicated, but in ${emptyCount} of ${outcomes.length} ${unit} the request has no effect.`;
  if (results.length === 0) return `All ${outcomes.length} ${unit} end correctly.`;
  if (new Set(results).size === 1) return `${share}, ${results[0]}.`;
  const verdicts = new Set(outcomes.map(({ verdict }) => verdict).filter(isBad));
  const harm = [verdicts.delete('twice') && 'duplicated', verdicts.size > 0 && 'lost'];
  return `${share}, work is ${harm.filter(Boolean).join(' or ')}.`;
}

const ACTIONS: Readonly<Record<Line, string>> = {
  begin: 'begins a database transaction',
  commit: 'commits its transaction',
  find: 'looks up the idempotency key and finds nothing',
  key: 'inserts the idempotency key into the database',
  order: 'inserts the order into the database',
  'order!': 'inserts the order into the database',
  event: 'inserts an outbox row for the remaining work',
  charge: 'calls the payment provider, which charges the card',
  'charge!': 'sends the idempotency key to the payment provider, which charges the card',
  ask: 'asks the payment provider for an earlier charge and finds none',
  publish: 'publishes the message',
  'publish!': 'publishes the message with an ID',
  answer: 'responds with 200 OK',
  guard: 'inserts a key that records this transaction',
  'find-order': 'looks up the order and finds nothing',
  'order-key': 'inserts the order into the database',
};

const DUPLICATES: Readonly<Partial<Record<Line, string>>> = {
  find: 'finds the idempotency key in the database',
  key: 'finds the idempotency key already saved',
  guard: 'finds the key of this transaction already saved, so it skips the writes',
  'find-order': 'finds the order',
  'order-key': 'finds the order already saved',
  'order!': 'inserts nothing, because the unique constraint detects a duplicate order',
  'charge!': 'sends the same idempotency key, so the payment provider does not charge again',
  'publish!': 'publishes the same message ID, so the broker drops the duplicate',
  ask: 'learns that the card is already charged, so it skips the charge',
};

/** Words what an attempt does once the line at `position` has found its key. */
function describeSkip(subject: Subject, position: number): string {
  if (skipsAllWork(subject.program, position)) return 'skips the work';
  const next = getPositionAfterDuplicate(subject.program, position);
  return next < subject.program.length ? `continues at “${getLabel(subject, next)}”` : 'stops';
}

function describeStep(subject: Subject, history: readonly RunStep[]): string {
  const { transition, result, line, position, isRepeat } = history.at(-1)!;
  const isRelay = isRelayLine(subject, position);
  const who = isRelay
    ? `The ${transition.attempt > 0 ? 'new ' : ''}relay`
    : `Attempt ${transition.attempt + 1}`;
  if (transition.kind === 'poll') return 'The relay reads a pending row from the outbox table.';
  if (transition.kind === 'fault' && transition.fault === 'z' && !isRelay)
    return `${who} pauses before “${getLabel(subject, position)}” for longer than the client’s timeout.`;
  if (transition.kind === 'fault')
    return transition.fault === 'h'
      ? `${who} pauses for so long that the database closes its connection.`
      : `${who} ${FAULT_NAMES[transition.fault]} before “${getLabel(subject, position)}”.`;
  if (transition.kind === 'retry')
    return isRelay
      ? 'The outbox row is still pending, so a new relay process reads it.'
      : 'The client receives no response, so it times out and retries the request.';
  if (transition.kind === 'resume') return `${who} resumes, unaware that it was paused.`;
  if (result === 'blocked')
    return `${who} waits, because a paused attempt has inserted the same row and not yet committed.`;
  if (result === 'disconnected') return `${who} fails, because its database connection is closed.`;
  if (result === 'duplicate')
    return `${who} ${DUPLICATES[line]}${checksKey(line) ? `, so it ${describeSkip(subject, position)}` : ''}.`;
  if (isEmptyCommit(history)) return `${who} has no open transaction, so its COMMIT does nothing.`;
  if (line === 'answer' && isRelay)
    return `${who} ${isReconnection(subject, history) ? 'reconnects and ' : ''}marks the outbox row as done.`;
  return `${who} ${ACTIONS[line]}${isRepeat && line !== 'commit' ? ' again' : ''}.`;
}

function describeReveal(subject: Subject, step: number): string {
  if (step === 0) return 'Each number marks a crash point, where the handler can crash or pause.';
  const outcome = listOutcomes(subject)[Math.floor((step - 1) / 2)]!;
  const { cuts, handler } = outcome;
  return step % 2 === 1
    ? `At crash point ${cuts[0]!.after + 1}, ${describeCut(subject, cuts[0]!)}.`
    : `${hasRetried(outcome) ? 'After the client’s retry' : 'In the end'}, ${describeResult(handler)}.`;
}

export function captionBoard(state: BoardState, [event]: readonly BoardEvent[]): string {
  const { subject, run, revealStep } = state;
  if (revealStep !== null) return describeReveal(subject, revealStep);
  if (run) {
    const start = subject.isRelay
      ? 'The relay reads a pending row from the outbox table.'
      : 'The client sends a payment request, and the handler starts attempt 1.';
    const step = event?.kind === 'transition' ? describeStep(subject, run.history) : start;
    return getNextMove(subject, run)
      ? step
      : `${step} Result: ${describeResult(getTotals(subject, run))}.`;
  }
  if (!event && state.config.intro) return state.config.intro;
  if (state.showsPairs)
    return `The retry can fail too. ${describeOutcomes(listPairOutcomes(subject), 'pairs of failures')}`;
  const client =
    subject.client === 'once'
      ? NO_RETRY
      : !subject.isRelay && 'The client retries after a timeout.';
  const cause = event?.kind === 'change' ? event.summary : client;
  return [cause, describeOutcomes(listOutcomes(subject))].filter(Boolean).join(' ');
}
