import { BadInput, type CommandOption } from '../command.ts';
import { readInteger } from '../options.ts';
import { SEARCH_BYTES } from './explore.ts';
import type { SearchLimits, SearchStats, Violation } from './packed/breadth-first.ts';

/** Command-line options that limit an exhaustive search. */
export const LIMIT_OPTIONS: readonly CommandOption[] = [
  {
    flag: '--max-states',
    value: 'n',
    summary: 'stop after this many states, and report the partial result',
  },
  {
    flag: '--max-mib',
    value: 'n',
    summary: `stop at this memory use in MiB, and report the partial result (default: refuse a search that needs over ${SEARCH_BYTES / 2 ** 20})`,
  },
];

export interface LimitOptions {
  /** Stops after this many states, with a partial result. */
  readonly maxStates?: number;
  /** Stops at this memory use in MiB, with a partial result. */
  readonly maxMib?: number;
}

export function readLimits(options: LimitOptions): SearchLimits {
  const maxStates = readInteger(options, 'maxStates', 0, { min: 1, max: 2 ** 31 - 2 });
  const maxMib = readInteger(options, 'maxMib', 0, { min: 1, max: 2 ** 16 });
  return {
    ...(maxStates > 0 ? { maxStates } : {}),
    ...(maxMib > 0 ? { maxBytes: maxMib * 2 ** 20 } : {}),
  };
}

/** Throws `BadInput` if a search stopped at a default limit, which the caller did not set. */
export function assertComplete(
  { stopped }: Pick<SearchStats, 'stopped'>,
  limits: SearchLimits,
): void {
  if (stopped === null || Object.keys(limits).length > 0) return;
  throw createLimitError(stopped);
}

/** Creates the error for a search that is too large, with a hint at the limit options. */
export function createLimitError(reason: string): BadInput {
  return new BadInput(`${reason} With \`maxStates\` or \`maxMib\` it searches as far as that.`);
}

/** Builds the result of a search command. The keys of its output are a released format. */
export function createSearchReport<Action, Move>(
  model: string,
  invariantNames: readonly string[],
  result: SearchStats & { readonly violation: Violation<Action> | null },
  seconds: number,
  formatAction: (action: Action) => Move,
) {
  const { distinct, generated, depth, levels, complete, stopped, violation } = result;
  const statesPerSecond = Math.round(distinct / Math.max(seconds, 1e-6));
  const output = {
    model,
    distinct,
    generated,
    depth,
    levels,
    seconds,
    statesPerSecond,
    complete,
    stopped,
    checked: invariantNames,
    violation: violation && {
      invariant: violation.invariant,
      message: violation.message,
      moves: violation.actions.map(formatAction),
    },
  };
  return { output, passed: violation === null };
}
