import type { CustomState } from '#topics/flp/engine/custom/engine.ts';
import type { RaceState } from '#topics/flp/engine/race/engine.ts';
import type { FlpState } from '#topics/flp/engine/run/types.ts';

/** Inputs, decisions, stopped processes and messages in the buffer. */
export function flpFacts(state: FlpState | CustomState | RaceState): unknown {
  if ('checkpointsPassed' in state) return { passed: state.checkpointsPassed };
  if ('processes' in state) {
    const { verdict, processes, buffer } = state;
    return {
      fate: verdict?.fate.kind ?? null,
      processes: processes.map(({ input, output, stopped }) => [input, output, stopped]),
      buffer: buffer.map(({ from, to, message }) => `${from}-${to} ${message}`),
    };
  }
  const { inputs, localStates, stopped, buffer, steps } = state;
  return {
    processes: localStates.map(({ output }, p) => [inputs[p], output, stopped[p]]),
    buffer: buffer.map(({ from, to, message }) => `${from}-${to} ${message}`),
    steps,
  };
}
