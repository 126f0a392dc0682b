import { listInputVectors } from '../graph.ts';
import type { Bit, FlpEvent, Protocol } from '../protocol.ts';
import { TransitionSystem } from '../transition-system.ts';
import { meterProtocol } from './budget.ts';

/**
 * A periodic scheduler. In each pass every live process steps and receives all messages of earlier
 * passes, so the run is fair by construction. Message contents are never interpreted.
 */
interface Schedule {
  readonly inputs: readonly Bit[];
  /** Bit set of the processes that take an empty delivery before their messages. */
  readonly timeouts: number;
  /** Bit sets of the processes that receive the newest message first: even passes, then odd. */
  readonly reversals: number;
  /** Whether messages sent in a pass are withheld until the next. */
  readonly isDelayed: boolean;
  /** ID of a process that takes no step. */
  readonly stopped?: number;
}

/** Stem and first lap of a fair run in which no process decided during at least `laps` laps. */
export interface UndecidedRun {
  readonly inputs: readonly Bit[];
  readonly run: readonly FlpEvent[];
  /** Number of events before the first lap. */
  readonly stem: number;
  readonly laps: number;
}

type Passes = readonly (readonly FlpEvent[])[];

/** A schedule under which messages multiply is abandoned at this buffer size. */
const MAX_PENDING = 60;
const MAX_STEM_PASSES = 12;
const MAX_LAP_PASSES = 12;

/** Returns the number of passes to play for a limit on configurations: 500 for 60,000. */
export const countPasses = (limit: number): number => Math.max(50, Math.floor(limit / 120));

/** Plays a schedule; `null` if a process decides or a resource runs out. */
function* playSchedule(
  system: TransitionSystem,
  { inputs, timeouts, reversals, isDelayed, stopped }: Schedule,
  passCount: number,
  isExhausted: () => boolean,
): Generator<void, Passes | null, void> {
  const stateIds = [...system.getInitialStateIds(inputs)];
  const inboxes = inputs.map((): number[] => []);
  const passes: FlpEvent[][] = [];
  for (let pass = 0; pass < passCount; pass += 1) {
    const events: FlpEvent[] = [];
    const dueCounts = inboxes.map(({ length }) => length);
    for (const [p, inbox] of inboxes.entries()) {
      const due = inbox.splice(0, isDelayed ? dueCounts[p]! : inbox.length);
      if (p === stopped) continue;
      if (due.length > MAX_PENDING || isExhausted()) return null;
      if ((reversals >> (p + (pass % 2) * inputs.length)) & 1) due.reverse();
      if ((timeouts >> p) & 1 || due.length === 0) due.unshift(p);
      for (const event of due) {
        const { stateId, sends } = system.getEffect(stateIds[p]!, event);
        if (system.getState(stateId).output !== null) return null;
        stateIds[p] = stateId;
        for (const id of sends) inboxes[system.getProcess(id)]!.push(id);
        events.push(system.getEvent(event));
      }
    }
    passes.push(events);
    yield;
  }
  return passes;
}

/** Lists the schedules, those with fewer timeouts and with mixed inputs first. */
function* listSchedules(processes: number): Generator<Schedule, void, void> {
  const vectors = listInputVectors(processes).toSorted((a, b) => new Set(b).size - new Set(a).size);
  for (let timeouts = 0; timeouts < 2 ** processes; timeouts += 1) {
    for (let reversals = 0; reversals < 4 ** processes; reversals += 1) {
      for (const isDelayed of [false, true]) {
        for (const inputs of vectors) yield { inputs, timeouts, reversals, isDelayed };
      }
    }
  }
}

/** Splits a run into a stem and laps whose events are equal but for their numbers. */
function splitLaps(passes: Passes): Omit<UndecidedRun, 'inputs'> | null {
  const shapes = passes.map((events) =>
    events.map(({ p, message }) => `${p} ${message?.replace(/\d+/g, '#')}`).join('\n'),
  );
  for (let period = 1; period <= MAX_LAP_PASSES; period += 1) {
    const start = shapes.slice(period).findLastIndex((shape, i) => shape !== shapes[i]) + 1;
    if (start > MAX_STEM_PASSES) continue;
    return {
      run: passes.slice(0, start + period).flat(),
      stem: passes.slice(0, start).flat().length,
      laps: Math.floor((passes.length - MAX_STEM_PASSES) / period),
    };
  }
  return null;
}

/** Finds a fair schedule without a crash that repeats and stays undecided; `null` proves nothing. */
export function* findUndecidedRun(
  protocol: Protocol,
  limit: number,
): Generator<void, UndecidedRun | null, void> {
  const metered = meterProtocol(protocol, limit / 2);
  const system = new TransitionSystem(metered);
  const passCount = countPasses(limit) + MAX_STEM_PASSES;
  let turns = 0;
  const isExhausted = (): boolean => {
    turns += 1;
    return turns > 10 * limit || metered.isExhausted();
  };
  for (const schedule of listSchedules(protocol.processes)) {
    const passes = yield* playSchedule(system, schedule, passCount, isExhausted);
    const lasso = passes && splitLaps(passes);
    if (lasso) return { inputs: schedule.inputs, ...lasso };
  }
  return null;
}

/** Whether the other processes stay undecided for `countPasses(limit)` passes without `stopped`. */
export function* staysUndecidedWithout(
  protocol: Protocol,
  inputs: readonly Bit[],
  stopped: number,
  limit: number,
): Generator<void, boolean, void> {
  const metered = meterProtocol(protocol, limit / 4);
  const schedule = { inputs, timeouts: 0, reversals: 0, isDelayed: false, stopped };
  const system = new TransitionSystem(metered);
  return (yield* playSchedule(system, schedule, countPasses(limit), metered.isExhausted)) !== null;
}
