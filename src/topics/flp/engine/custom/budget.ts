import type { Protocol } from '../protocol.ts';

/** Margin below the 60,000 IDs that a `TransitionSystem` has for states, and for messages. */
const MAX_DISTINCT_VALUES = 50_000;
/** Characters of state that cost about as much as one call of the interpreter. */
const CHARACTERS_PER_STEP = 400;

/** A protocol whose interpreter work is counted, so that a search ends alike on every computer. */
export interface MeteredProtocol extends Protocol {
  isExhausted(): boolean;
}

export function meterProtocol(protocol: Protocol, maxSteps: number): MeteredProtocol {
  const values = new Set<string>();
  let cost = 0;
  return {
    ...protocol,
    isExhausted: () => cost > maxSteps || values.size > MAX_DISTINCT_VALUES,
    step(me, message) {
      const { send } = me;
      me.send = (to, text) => {
        values.add(`${to} ${text}`);
        send(to, text);
      };
      protocol.step(me, message);
      const state = JSON.stringify([me.p, me.input, me.output, me.data]);
      values.add(state);
      cost += Math.ceil(state.length / CHARACTERS_PER_STEP);
    },
  };
}
