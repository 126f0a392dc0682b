import type { CustomState } from '#topics/flp/engine/custom/engine.ts';
import type { commutingEngine } from '#topics/flp/engine/lemmas/commuting.ts';
import type { delayEngine } from '#topics/flp/engine/lemmas/delay.ts';
import type { inputChainEngine } from '#topics/flp/engine/lemmas/input-chain.ts';
import type { RaceState } from '#topics/flp/engine/race/engine.ts';
import type { FlpState } from '#topics/flp/engine/run/types.ts';
import type { StateOf } from './projection.ts';

type LemmaState = StateOf<typeof commutingEngine | typeof delayEngine | typeof inputChainEngine>;

/** The valencies that the proof of a lemma passes through, and its conclusion. */
function lemmaFacts({ facts, step }: LemmaState) {
  const listValencies = (items: readonly { readonly valency: unknown }[]) =>
    items.map(({ valency }) => valency);
  if ('corners' in facts) {
    return { step, valencies: listValencies(facts.corners), commutes: facts.commutes };
  }
  if ('chain' in facts) return { step, valencies: listValencies([...facts.chain, ...facts.links]) };
  return { step, valencies: listValencies(facts.stops), holds: facts.holds };
}

/** Inputs, decisions, stopped processes and messages in the buffer. */
export function flpFacts(state: FlpState | CustomState | RaceState | LemmaState): unknown {
  if ('facts' in state) return lemmaFacts(state);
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
