import type { LocalState, Protocol, Quotient } from '../protocol.ts';
import type { Program } from './program.ts';
import { createCustomProtocol, PROCESS_COUNT } from './protocol.ts';

/**
 * Adapts a program so that configurations that differ only by `me.data.round` are merged; without
 * that field, nothing is. The merge is unsound if the source compares a round with a constant, so
 * it serves only the released counts of `lab flp classify`, and never a verdict.
 */
export function withRelativeRounds(program: Program): Protocol {
  const protocol = createCustomProtocol(program);
  return hasRounds(program.data)
    ? { ...protocol, quotient: createRoundQuotient(program) }
    : protocol;
}

const hasRounds = (data: unknown): data is { readonly round: number } =>
  typeof data === 'object' && data !== null && 'round' in data && typeof data.round === 'number';

const getRound = ({ data }: LocalState): number => (hasRounds(data) ? data.round : 0);
/** A round may have two phases, each with its own value of `me.data.round`. */
const PHASES_PER_ROUND = 2;

function createRoundQuotient(program: Program): Quotient<unknown> {
  const noOpCache = new Map<string, boolean>();
  /** Whether a late message has no effect on any process in this state. */
  const isNoOp = (local: LocalState, message: string) => {
    const key = JSON.stringify([local, message]);
    const cached = noOpCache.get(key);
    if (cached !== undefined) return cached;
    const before = JSON.stringify([local.output, local.data]);
    const isUnchanged = Array.from({ length: PROCESS_COUNT }, (_, p) => p).every((p) => {
      const { output, data, sends } = program.step(p, PROCESS_COUNT, local, message);
      return sends.length === 0 && JSON.stringify([output, data]) === before;
    });
    noOpCache.set(key, isUnchanged);
    return isUnchanged;
  };
  return {
    getPhase: (local) => Math.max(0, getRound(local) - 1),
    phasesPerRound: PHASES_PER_ROUND,
    lead: 2,
    isRelevant: (local, message) =>
      Number.parseInt(message, 10) >= getRound(local) || !isNoOp(local, message),
    shiftState: (local, rounds) => ({
      ...local,
      data: shiftData(local.data, rounds * PHASES_PER_ROUND),
    }),
    shiftMessage: (message, rounds) => shiftRoundPrefix(message, rounds * PHASES_PER_ROUND),
  };
}

/** Adds an offset to a leading round number that is followed by a space. */
const shiftRoundPrefix = (text: string, offset: number): string =>
  text.replace(/^\d+(?= )/, (round) => String(Number(round) + offset));

function shiftData(data: unknown, offset: number): unknown {
  if (typeof data === 'string') return shiftRoundPrefix(data, offset);
  if (Array.isArray(data)) return data.map((each) => shiftData(each, offset));
  if (typeof data !== 'object' || data === null) return data;
  const entries = Object.entries(data).map(([name, value]) => [
    name,
    name === 'round' && typeof value === 'number' && value > 0
      ? value + offset
      : shiftData(value, offset),
  ]);
  return Object.fromEntries(entries);
}
