import { formatList } from '#core/format.ts';
import {
  type BoardEvent,
  type BoardState,
  getLabel,
  getMainEffect,
  listOutcomes,
  listPairOutcomes,
  type Outcome,
  type Subject,
} from './board-state.ts';
import { type Cut, isBad, judge, scheduleNext } from './cuts.ts';
import { countEffects, type Fault, type HandlerState } from './handler.ts';
import { type Effect, type Line, listWantedEffects } from './program.ts';

/** Words for each effect: its heading, and the phrases for none and for a number of times. */
export const EFFECT_WORDS: Readonly<
  Record<Effect, { heading: string; noun: string; subject: string; verb: string }>
> = {
  charges: { heading: 'Charges', noun: 'charge', subject: 'the card', verb: 'charged' },
  orders: { heading: 'Orders', noun: 'order', subject: 'the order', verb: 'saved' },
  messages: { heading: 'Messages', noun: 'message', subject: 'the message', verb: 'sent' },
  outboxRows: { heading: 'Outbox', noun: 'row', subject: 'the outbox row', verb: 'saved' },
};

export const FAULT_NAMES: Readonly<Record<Fault, string>> = {
  x: 'never wakes',
  z: 'wakes later',
  h: 'wakes, cut off',
};

export const NO_RETRY = 'Nobody asks a second time.';

const ORDINALS = ['first', 'second', 'third'];
const formatTimes = (count: number): string =>
  ['never', 'once', 'twice'][count] ?? `${count} times`;

/** Words what a finished run has done, as a clause: “the card is charged twice”. */
export function describeResult(handler: HandlerState): string {
  const [counts, main] = [countEffects(handler), getMainEffect(handler.program)];
  const verdict = judge(handler);
  if (verdict === 'nothing') return 'nothing has happened, and nobody was told otherwise';
  const effects = [main, ...listWantedEffects(handler.program).filter((effect) => effect !== main)];
  const wrong = effects.filter((effect) => counts[effect] !== 1);
  const clause = (effect: Effect) => {
    const { subject, verb } = EFFECT_WORDS[effect];
    return counts[effect] === 0
      ? `${subject} is never ${verb}`
      : `${subject} is ${verb} ${formatTimes(counts[effect])}`;
  };
  if (wrong[0] === 'orders' && main !== 'orders' && counts.orders === 0)
    return `${EFFECT_WORDS[main].subject} is ${EFFECT_WORDS[main].verb} without an order`;
  return clause(wrong[0] ?? main);
}

/** Words the place and kind of a cut: “before “answer”, never wakes”. */
export const describeCut = (subject: Subject, { after, fault }: Cut): string =>
  `before “${getLabel(subject, subject.program[after]!)}”, ${FAULT_NAMES[fault]}`;

function describeBadOutcomes(outcomes: readonly Outcome[], unit: string): string {
  const results = outcomes
    .filter(({ verdict }) => isBad(verdict))
    .map(({ handler }) => describeResult(handler));
  if (results.length === 0) return `None of the ${outcomes.length} ${unit} goes wrong.`;
  const kinds = [...new Set(results)];
  if (kinds.length === 1) return `In ${results.length} of ${outcomes.length} ${unit} ${kinds[0]}.`;
  const counted = kinds
    .slice(0, 2)
    .map((kind) => `in ${results.filter((each) => each === kind).length} ${kind}`);
  return `${results.length} of ${outcomes.length} ${unit} go wrong: ${formatList(counted)}.`;
}

/** Sums up outcomes. `unit`: plural noun for one outcome. */
export function describeOutcomes(outcomes: readonly Outcome[], unit = 'cuts'): string {
  const count = outcomes.filter(({ verdict }) => verdict === 'nothing').length;
  const others = outcomes.some(({ verdict }) => isBad(verdict))
    ? count > 1
      ? ' others'
      : ' other'
    : '';
  return `${describeBadOutcomes(outcomes, unit)}${count > 0 ? ` In ${count}${others} nothing happens at all.` : ''}`;
}

const DUPLICATES: Readonly<Partial<Record<Line, string>>> = {
  find: 'finds the key, so it skips the work',
  key: 'finds the key saved already, so it skips the work',
  'find-order': 'finds the order, so it skips the work',
  'order-key': 'finds the order saved already, so it skips the rest',
  'order!': 'finds the order there, and saves no other',
  'charge!': 'calls the provider, who knows the key and charges nothing',
  'publish!': 'publishes, and the broker drops the id that it knows',
  ask: 'hears that the card has been charged, and skips that',
};

const FAULT_TEXTS: Readonly<Record<Fault, string>> = {
  x: 'dies',
  z: 'falls asleep. From outside that looks just like death',
  h: 'falls asleep, and the database hangs up on it',
};

function describeTransition(
  { subject, run }: BoardState,
  event: BoardEvent & { kind: 'transition' },
): string {
  const { transition, result, line } = event;
  const who = `The ${ORDINALS[transition.attempt]} attempt`;
  if (transition.kind === 'fault') return `${who} ${FAULT_TEXTS[transition.fault]}.`;
  if (transition.kind === 'retry') return 'No answer comes, so the same request is sent again.';
  if (transition.kind === 'resume')
    return `${who} wakes up, and goes on as if nothing had happened.`;
  if (result === 'blocked')
    return `${who} has to wait: the sleeper’s open transaction holds that row.`;
  if (result === 'disconnected')
    return `${who} needs the database, finds the connection closed, and gives up.`;
  if (result === 'duplicate') return `${who} ${DUPLICATES[line]}.`;
  if (line === 'find') return `${who} looks for the key, and finds none.`;
  if (line === 'find-order') return `${who} looks for the order, and finds none.`;
  if (line === 'ask') return `${who} asks the provider, who has charged nothing yet.`;
  const isPending =
    line !== 'begin' &&
    run!.handler.attempts[transition.attempt]!.transaction &&
    /^(key|order|event)/.test(line);
  return `${who} runs “${getLabel(subject, line)}”.${isPending ? ' That counts only once it commits.' : ''}`;
}

function describeReveal(subject: Subject, step: number): string {
  if (step === 0) return 'Each dotted line is a moment at which the server can fall silent.';
  const { cuts, handler } = listOutcomes(subject)[Math.floor((step - 1) / 2)]!;
  if (step % 2 === 1)
    return `The server falls silent ${describeCut(subject, cuts[0]!).replace(/”, /, '”, and ')}.`;
  return `The app asks again. In the end ${describeResult(handler)}.`;
}

export function captionBoard(state: BoardState, [event]: readonly BoardEvent[]): string {
  const { subject, run, revealStep } = state;
  if (revealStep !== null) return describeReveal(subject, revealStep);
  if (run) {
    const step =
      event?.kind === 'transition'
        ? describeTransition(state, event)
        : 'A request arrives, and the first attempt begins.';
    return scheduleNext(run.handler, run.cuts)
      ? step
      : `${step} In the end ${describeResult(run.handler)}.`;
  }
  if (!event && state.config.intro) return state.config.intro;
  if (state.showsPairs)
    return `Now the second attempt is cut too. ${describeOutcomes(listPairOutcomes(subject), 'pairs')}`;
  const outcomes = listOutcomes(subject);
  const isFalselyAnswered = outcomes.some(
    ({ verdict, handler }) =>
      (verdict === 'half' || verdict === 'never') && handler.answerCount > 0,
  );
  const cause = event?.kind === 'change' ? event.summary : subject.client === 'once' && NO_RETRY;
  return [
    cause,
    describeOutcomes(outcomes),
    isFalselyAnswered && 'Yet the answer says that it is done.',
  ]
    .filter(Boolean)
    .join(' ');
}
