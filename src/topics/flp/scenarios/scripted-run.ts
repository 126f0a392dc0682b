import { type CourseContext, createScriptedCourse } from '#core/engine.ts';
import { isSameValue } from '#core/timeline.ts';
import type { Bit } from '../engine/protocol.ts';
import {
  cacheAnalysis,
  getCachedAnalysis,
  getRunAnalysis,
  getStateValency,
  isCheapToAnalyse,
} from '../engine/run/analysis-queries.ts';
import { flpEngine } from '../engine/run/engine.ts';
import type { ModelExtension } from '../engine/run/extensions.ts';
import { scheduleOldestFirst } from '../engine/run/oldest-first.ts';
import { createConfigSchema, describeSettings } from '../engine/run/settings.ts';
import type { FlpAction, FlpConfig, FlpFrame, FlpState } from '../engine/run/types.ts';
import type { Valency } from '../engine/valency.ts';
import { applyActions } from '../engine/voting/schedules.ts';

interface ScriptedRunOptions {
  readonly protocol: FlpConfig['protocol'];
  /** One input bit per process: `011`. */
  readonly inputs: string;
  /** Maximum number of crashes. Default 1. */
  readonly faults?: number;
  readonly hatch?: ModelExtension;
  readonly parties?: readonly string[];
  /** Whether captions omit the valency. */
  readonly game?: true;
  readonly seed?: number;
  /** Script in the syntax of `parseMoves`. */
  readonly moves: string;
}

const parseBits = (text: string) => [...text].map((bit) => Number(bit) as Bit);

/**
 * Returns scenario options for a scripted run, which the reader takes over after a what-if. Other
 * settings run under a benign scheduler, which also continues the reader's run at each Step. A large
 * analysis is loaded before the figure runs.
 */
export function createScriptedRun({ seed = 1, moves, ...run }: ScriptedRunOptions) {
  const { protocol, faults = 1, hatch: extension, game, parties } = run;
  const inputs = parseBits(run.inputs);
  const config = {
    protocol,
    inputs,
    faults,
    ...(extension && { hatch: extension }),
    ...(game && { game }),
    ...(parties && { parties }),
  };
  const script = createScriptedCourse(parseMoves(moves));
  const settings = describeSettings(config).join();
  let end: FlpState | undefined;
  return {
    config,
    configSchema: createConfigSchema(config),
    describeSettings,
    isSchedule: true as const,
    seed,
    maxFrames: 200,
    course: (state: FlpState, context: CourseContext) =>
      context.hasDeviated || describeSettings(state.config).join() === settings
        ? script(state, context)
        : scheduleOldestFirst(state),
    continuation(state: FlpState): FlpAction | null {
      end ??= applyActions(flpEngine.init(config, seed), parseMoves(moves));
      return isSameValue(state, end) ? null : scheduleOldestFirst(state);
    },
    ...(!isCheapToAnalyse(protocol) &&
      (!extension || extension === 'fair-coin') &&
      !game && { load: () => preloadAnalysis(config) }),
  };
}

/** Analyses in a worker, in browsers only. During the build the analysis is computed on demand. */
async function preloadAnalysis(config: FlpConfig): Promise<FlpConfig> {
  const setup = { config, inputs: config.inputs };
  if (typeof window !== 'undefined' && !getCachedAnalysis(setup)) {
    const { analyseInWorker } = await import('../workers/classify-client.ts');
    cacheAnalysis(setup, await analyseInWorker(config.protocol, config.inputs));
  }
  return config;
}

/**
 * Parses `set 011 · p1 · p0 V1 · stop p2`: new inputs, an empty delivery, a delivery and a crash. A
 * trailing `=1` gives a coin result.
 */
export function parseMoves(text: string): readonly FlpAction[] {
  return text
    .split('·')
    .map((move) => move.trim())
    .filter(Boolean)
    .map((move): FlpAction => {
      const [head, ...rest] = move.split(' ');
      if (head === 'stop') return { type: 'stop', p: Number(rest[0]!.slice(1)) };
      if (head === 'set') return { type: 'set-up', inputs: parseBits(rest[0]!) };
      const coins = rest.at(-1)?.startsWith('=') ? rest.pop()!.slice(1) : '';
      const message = rest.join(' ') || null;
      return { type: 'step', p: Number(head!.slice(1)), message, ...(coins && { coins }) };
    });
}

export const isAtStep = (n: number) => (frame: FlpFrame) => frame.state.steps === n;
export const hasDecision = (value: Bit) => (frame: FlpFrame) =>
  frame.events.some((e) => e.kind === 'decide' && e.value === value);

/** Creates a label predicate that never matches in a protocol whose analysis is slow. */
export const hasValency =
  (valency: Valency) =>
  ({ state }: FlpFrame): boolean =>
    isCheapToAnalyse(state.config.protocol) &&
    getStateValency(getRunAnalysis(state), state) === valency;

const REACHABLE: Partial<Record<Valency, string>> = {
  zero: 'Only 0',
  bivalent: '0 or 1',
  one: 'Only 1',
};

/** Names the decisions that are reachable from a frame, as the answer to a question. */
export const describeReachable = ({ state }: FlpFrame): string =>
  REACHABLE[getStateValency(getRunAnalysis(state), state)!] ?? 'Neither';

export const hasCrash = ({ events }: FlpFrame) => events.some((e) => e.kind === 'stop');
export const hasConflict = ({ events }: FlpFrame) => events.some((e) => e.kind === 'conflict');
