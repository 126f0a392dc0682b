import { createIgnoreRule, type LineRule, type TurnEvent } from './observation.ts';

/** The log of coturn, and its client turnutils_uclient. */

const createObservation = (meaning: string, event: TurnEvent) =>
  ({ kind: 'turn', meaning, event }) as const;

export const COTURN_RULES: readonly LineRule[] = [
  [
    /\buser <([^>]*)>: incoming packet (?:message|[A-Z_]+) processed, error (\d{3})/,
    ([, user, code]) =>
      user === '' && code === '401'
        ? createObservation('the first request, answered with 401 as always', {
            errorCode: 401,
            hasUsername: false,
          })
        : createObservation(`a request of ${user || 'a client'} was refused with ${code}`, {
            errorCode: Number(code),
            hasUsername: user !== '',
            ...(user && { user }),
          }),
  ],
  [
    /\buser <([^>]*)>: incoming packet ALLOCATE processed, success/,
    ([, user]) =>
      createObservation(`${user || 'a client'} got a place on the relay`, {
        user,
        allocated: true,
      }),
  ],
  [
    /\bA peer IP (\S+) denied\b/,
    ([, denied]) => createObservation(`the relay does not send to ${denied}`, { denied }),
  ],
  [
    /\bsession \d+: (?:new|refreshed), .*username=<([^>]*)>, lifetime=(\d+)/,
    ([, user, lifetime]) =>
      createObservation(`the place of ${user} is kept for ${lifetime} s`, {
        user,
        lifetime: Number(lifetime),
      }),
  ],
  [/^Received relay addr/, () => createObservation('a place on the relay', { allocated: true })],
  createIgnoreRule(/^(?:allocate (?:sent|response received)|success$)/, 'a step of a client'),
  [
    /^error (\d{3}) \(([^)]*)\)/,
    ([, code]) => createObservation(`the relay refused with ${code}`, { errorCode: Number(code) }),
  ],
  [
    /^Cannot complete Allocation/i,
    () => createObservation('the client got no place on the relay', { allocated: false }),
  ],
  createIgnoreRule(/\bsession \d+: /, 'another event of a session'),
  createIgnoreRule(
    /^(?:handle_udp_packet:|Local relay addr:|tcp or tls connected to:|Global turn allocation count)/,
    'another event of the relay',
  ),
];
