import type { Located, TurnEvent } from './observation.ts';
import { type AnswerPart, EMPTY_PART } from './part.ts';

/** RFC 8656 §19 and RFC 8489 §14.8, for the requests that clients make. */
const CODES: Readonly<Record<number, string>> = {
  403: 'the address is one that the relay is told to deny',
  437: 'the client’s place on the relay was gone, or it had one already',
  438: 'the nonce was too old, and the client asks again with a new one',
  441: 'another user has that place',
  442: 'the relay does not offer this transport',
  486: 'the user has as many places as are allowed',
  508: 'the relay has no ports left',
};

/** Builds the part of the answer on a TURN log. A 401 for a client's first request is normal. */
export function analyzeTurnLog(events: readonly Located<TurnEvent>[]): AnswerPart {
  if (events.length === 0) return EMPTY_PART;
  const last = <Key extends keyof TurnEvent>(key: Key): TurnEvent[Key] | undefined =>
    events.findLast((event) => event[key] !== undefined)?.[key];
  const user = last('user') || undefined;
  const allocated = events.some((event) => event.allocated);
  const denied = last('denied');
  const lifetime = last('lifetime');
  const refusals = events.filter(({ errorCode }) => errorCode !== undefined && errorCode !== 438);
  // A server log shows whether a request had a username; a client log shows only the order.
  const real = refusals.filter(
    ({ errorCode, hasUsername }, i) => errorCode !== 401 || (hasUsername ?? i > 0),
  );
  const facts = {
    ...(user && { user }),
    ...(allocated && { allocated }),
    ...(lifetime !== undefined && { lifetime }),
    ...(denied && { denied }),
  };
  const clientName = user ?? 'the client';
  if (denied) {
    return {
      verdict: 'One address is not allowed.',
      causes: events
        .filter((event) => event.denied === denied)
        .map(({ line }) => line)
        .slice(0, 1),
      summary: `The relay works; it does not send to ${denied}, which it is told to deny.`,
      advice: [
        'Leave that as it is: the relay would open its own network to strangers. The next pair of candidates, with the outside address of the other side, is the one to use.',
      ],
      facts,
      missing: [
        'Whether another pair succeeded: later lines with CREATE_PERMISSION or CHANNEL_BIND tell.',
      ],
    };
  }
  const code = real.at(-1)?.errorCode;
  if (allocated && (code === undefined || code === 401)) {
    return {
      ...{ ...EMPTY_PART, verdict: 'The relay works.' },
      summary: `Healthy: ${clientName} got a place on the relay. The refusal with 401 before it is how every client begins.`,
      facts,
      missing: ['Whether data flowed: the lines “usage: … rp=, sp=” count the packets.'],
    };
  }
  return {
    ...EMPTY_PART,
    ...describeRefusal(code, clientName),
    causes: real.slice(-1).map(({ line }) => line),
    facts: { ...facts, ...(code && { error: code }) },
  };
}

function describeRefusal(
  code: number | undefined,
  clientName: string,
): Pick<AnswerPart, 'verdict' | 'summary' | 'missing'> {
  if (code === 401) {
    return {
      verdict: 'The relay refused the login.',
      summary: `The relay did not accept the name or the password of ${clientName}.`,
      missing: [
        'Which of the two is wrong, or whether a password with an end date has run out: the configuration of the relay tells.',
      ],
    };
  }
  if (code !== undefined) {
    return {
      verdict: 'A relay request failed.',
      summary: `The relay refused a request with ${code}: ${CODES[code] ?? 'a reason that the line does not name'}.`,
      missing: [],
    };
  }
  return {
    ...{ verdict: null, summary: null },
    missing: [
      'Whether the client got a place on the relay: the first request is always refused with 401, and the next lines of the session tell. Where none follow, the refusal did not reach the client, or it has no name and password.',
    ],
  };
}
