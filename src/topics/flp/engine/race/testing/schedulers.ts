import { drawInt, type RandomState } from '#core/random.ts';
import type { Analysis } from '../../analysis.ts';
import { applyEvent, type ExactConfiguration } from '../../exact-configuration.ts';
import type { FlpEvent, Protocol } from '../../protocol.ts';
import { runAdversary } from '../../testing/adversary.ts';

/** Sequence of events from one start configuration, possibly infinite. */
export type Schedule = Iterable<FlpEvent>;

/** Schedules the processes round-robin, each with its oldest message. */
export function* scheduleOldestFirst(protocol: Protocol, start: ExactConfiguration): Schedule {
  let configuration = start;
  for (let p = 0; ; p = (p + 1) % protocol.processes) {
    const event = { p, message: configuration.buffer.find(({ to }) => to === p)?.message ?? null };
    yield event;
    configuration = applyEvent(protocol, configuration, event);
  }
}

/** Schedules a random process, with a random one of its messages or none. */
export function* scheduleRandomly(
  protocol: Protocol,
  start: ExactConfiguration,
  seed: RandomState,
): Schedule {
  let [configuration, random] = [start, seed];
  const drawBelow = (count: number) => {
    const [drawn, next] = drawInt(random, 0, count - 1);
    random = next;
    return drawn;
  };
  for (;;) {
    const p = drawBelow(protocol.processes);
    const candidates = [null, ...configuration.buffer.filter(({ to }) => to === p)];
    const event = { p, message: candidates[drawBelow(candidates.length)]?.message ?? null };
    yield event;
    configuration = applyEvent(protocol, configuration, event);
  }
}

/** Yields the events of the proof's adversary. Ends if it cannot keep the run bivalent. */
export function* scheduleAdversarially(analysis: Analysis, start: ExactConfiguration): Schedule {
  for (const { events } of runAdversary(analysis, start)) yield* events;
}

/**
 * Returns the schedule that delays a decision longest when timeouts exceed every message delay, so
 * that a leader restarts only when no message is in flight.
 */
export function scheduleWithDeadlines(protocol: Protocol, start: ExactConfiguration): Schedule {
  const cache = new Map<string, readonly FlpEvent[]>();
  const findLongestRun = (configuration: ExactConfiguration): readonly FlpEvent[] => {
    if (configuration.localStates.some(({ output }) => output !== null)) return [];
    const key = JSON.stringify([
      configuration.localStates,
      configuration.buffer.map((each) => JSON.stringify(each)).sort(),
    ]);
    const cached = cache.get(key);
    if (cached) return cached;
    let best: readonly FlpEvent[] = [];
    for (const event of listAllowedEvents(configuration, start)) {
      const after = applyEvent(protocol, configuration, event);
      if (event.message === null && JSON.stringify(after) === JSON.stringify(configuration))
        continue;
      const run = [event, ...findLongestRun(after)];
      if (run.length > best.length) best = run;
    }
    cache.set(key, best);
    return best;
  };
  return findLongestRun(start);
}

/**
 * Lists every delivery, plus ∅ for processes that have not started, or for all if the buffer is
 * empty.
 */
function listAllowedEvents(
  { localStates, buffer }: ExactConfiguration,
  start: ExactConfiguration,
): readonly FlpEvent[] {
  const emptyDeliveries = localStates.flatMap((local, p) =>
    buffer.length === 0 || local === start.localStates[p] ? [{ p, message: null }] : [],
  );
  return [...buffer.map(({ to, message }) => ({ p: to, message })), ...emptyDeliveries];
}
