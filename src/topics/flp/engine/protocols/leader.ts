import type { Protocol } from '../protocol.ts';
import { parseValue } from './wait.ts';

/**
 * Protocol in which p0 decides its own input and broadcasts it; the others wait for that message.
 */
export function leader(processes: number): Protocol<null> {
  return {
    id: 'leader',
    processes,
    init: () => null,
    step(me, message) {
      if (me.output !== null) return;
      if (message !== null) me.decide(parseValue(message));
      else if (me.p === 0) {
        me.decide(me.input);
        me.broadcast(`D${me.input}`);
      }
    },
  };
}
