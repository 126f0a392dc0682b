import { createScriptedCourse, type Frame } from '../../lab/engine.ts';
import type { Bit } from './engine/protocol.ts';
import type { Hatch } from './engine/run/hatches.ts';
import { analysisReady, isLight, keep } from './engine/run/outlook.ts';
import type { FlpAction, FlpConfig, FlpState, RunEvent } from './engine/run/types.ts';

export type FlpFrame = Frame<FlpState, FlpAction, RunEvent>;

interface Run {
  readonly protocol: FlpConfig['protocol'];
  readonly inputs: string;
  readonly faults?: number;
  readonly hatch?: Hatch;
  readonly game?: true;
  readonly seed?: number;
  /** As `moves()` reads it. */
  readonly moves: string;
}

const bitsOf = (text: string) => [...text].map((bit) => Number(bit) as Bit);

/**
 * A run that is written out, and left to the reader after a what-if. What can come of it is known
 * before the figure runs, since captions say it.
 */
export function scheduled({ seed = 1, moves, ...run }: Run) {
  const { protocol, faults = 1, hatch, game } = run;
  const inputs = bitsOf(run.inputs);
  const config = { protocol, inputs, faults, ...(hatch && { hatch }), ...(game && { game }) };
  return {
    config,
    seed,
    maxFrames: 200,
    course: createScriptedCourse(movesOf(moves)),
    ...(!isLight(protocol) && !hatch && !game && { load: () => foresee(config) }),
  };
}

/** While a page is built there is nobody to keep waiting, and it is worked out when it is asked for. */
async function foresee(config: FlpConfig): Promise<FlpConfig> {
  const begun = { config, inputs: config.inputs };
  if (typeof window !== 'undefined' && !analysisReady(begun)) {
    const { analyseInWorker } = await import('./classify-client.ts');
    keep(begun, await analyseInWorker(config.protocol, config.inputs));
  }
  return config;
}

/**
 * `set 011 · p1 · p0 V1 · stop p2`: the inputs, then who takes a step, and what it
 * receives, if anything; `=1` is how a coin falls.
 */
function movesOf(text: string): readonly FlpAction[] {
  return text
    .split('·')
    .map((move) => move.trim())
    .filter(Boolean)
    .map((move): FlpAction => {
      const [head, ...rest] = move.split(' ');
      if (head === 'stop') return { type: 'stop', p: Number(rest[0]!.slice(1)) };
      if (head === 'set') return { type: 'set-up', inputs: bitsOf(rest[0]!) };
      const coins = rest.at(-1)?.startsWith('=') ? rest.pop()!.slice(1) : '';
      const message = rest.join(' ') || null;
      return { type: 'step', p: Number(head!.slice(1)), message, ...(coins && { coins }) };
    });
}

export const steps = (n: number) => (frame: FlpFrame) => frame.state.steps === n;
export const decides = (value: Bit) => (frame: FlpFrame) =>
  frame.events.some((e) => e.kind === 'decide' && e.value === value);

export const stops = ({ events }: FlpFrame) => events.some((e) => e.kind === 'stop');
export const conflicts = ({ events }: FlpFrame) => events.some((e) => e.kind === 'conflict');
