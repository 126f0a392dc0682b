const MAX_RETRIES = 2;

export interface TestConfig {
  readonly seed: number;
  readonly dedupes: boolean;
  readonly drops: boolean;
}
export interface Message {
  readonly kind: 'request' | 'reply';
  /** Step that sent it, or -1 for the first request. */
  readonly sentAt: number;
}
export type TestEvent =
  { readonly type: 'timeout' } | { readonly type: 'deliver' | 'drop'; readonly message: Message };

export interface Step {
  /** Random number from 0 up to 1, and the one of `events` that it picked. */
  readonly number: number;
  readonly picked: TestEvent;
  readonly events: readonly TestEvent[];
  /** Booked seats and messages in flight after the event. */
  readonly seats: number;
  readonly messages: readonly Message[];
}
export const FIRST_REQUEST: Message = { kind: 'request', sentAt: -1 };

/** Returns the number at a position in the sequence of the generator Mulberry32. */
function drawNumber(seed: number, position: number): number {
  const counter = (seed + Math.imul(position + 1, 0x6d2b79f5)) | 0;
  const first = Math.imul(counter ^ (counter >>> 15), counter | 1);
  const second = first ^ (first + Math.imul(first ^ (first >>> 7), first | 61));
  return ((second ^ (second >>> 14)) >>> 0) / 2 ** 32;
}

/**
 * Runs the test until it fails, the client has a reply, or nothing can happen. A real clock is
 * represented by one of its outcomes: the timer is not due while a message is in flight.
 */
export function runTest({ seed, dedupes, drops }: TestConfig, hasRealClock = false): Step[] {
  const steps: Step[] = [];
  const fates = drops ? (['deliver', 'drop'] as const) : (['deliver'] as const);
  let messages = [FIRST_REQUEST];
  let seats = 0;
  let retries = 0;
  let isAnswered = false;
  while (seats < 2 && !isAnswered) {
    const events: TestEvent[] = messages.flatMap((message) =>
      fates.map((type) => ({ type, message })),
    );
    if (retries < MAX_RETRIES && (!hasRealClock || messages.length === 0))
      events.unshift({ type: 'timeout' });
    const sentAt = steps.length;
    const number = drawNumber(seed, sentAt);
    const picked = events[Math.floor(number * events.length)];
    if (!picked) break;
    if (picked.type === 'timeout') {
      retries++;
      messages = [...messages, { kind: 'request', sentAt }];
    } else messages = messages.filter((message) => message !== picked.message);
    if (picked.type === 'deliver' && picked.message.kind === 'request') {
      seats = dedupes ? 1 : seats + 1;
      messages = [...messages, { kind: 'reply', sentAt }];
    } else isAnswered = picked.type === 'deliver';
    steps.push({ number, picked, events, seats, messages });
  }
  return steps;
}

export const SEEDS = 1000;
export const hasFailed = (steps: readonly Step[]): boolean => steps.some(({ seats }) => seats > 1);
export const countFailures = (dedupes: boolean, drops: boolean): number =>
  Array.from({ length: SEEDS }, (_, i) => runTest({ seed: i + 1, dedupes, drops })).filter(
    hasFailed,
  ).length;
