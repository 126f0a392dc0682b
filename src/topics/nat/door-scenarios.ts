import { type AnyScenario, defineScenario } from '../../lab/engine.ts';
import { type DoorsAction, type DoorsState, doorsEngine } from './engine/doors/engine.ts';

const SENDS = { a: { type: 'send', by: 'a' }, b: { type: 'send', by: 'b' } } as const;
const WAITS = { type: 'wait' } as const;
const TOLD: readonly DoorsAction[] = [SENDS.a, SENDS.b, WAITS, WAITS, WAITS];

/** The move that shows most from here; the run goes the same way. */
export function suggested({ flight, net }: DoorsState): DoorsAction {
  if (flight) return flight.fate === 'dead' ? SENDS[flight.by === 'a' ? 'b' : 'a'] : WAITS;
  return Object.values(net.tables).some(({ mappings }) => mappings.length > 0) ? WAITS : SENDS.a;
}

export const doorScenarios: readonly AnyScenario[] = [
  defineScenario(doorsEngine, {
    id: 'two-doors',
    title: 'Two doors that open from the inside only',
    summary: 'The first packet dies at the other’s door, and leaves its own ajar.',
    config: { thief: false },
    course: (state, { actionCount }) => (actionCount < TOLD.length ? suggested(state) : null),
    maxFrames: 200,
    labels: {
      dies: ({ events: [event] }) => event?.kind === 'sent' && event.fate === 'dead',
      enters: ({ events: [event] }) => event?.kind === 'sent' && event.fate === 'arrived',
      shut: ({ events: [event] }) => event?.kind === 'waited' && event.shut.length > 0,
    },
    opening: {
      from: 0,
      prompt: 'A wants to talk to B. Each door opens from the inside only.',
      buttonLabel: 'Send a packet',
    },
    figures: ['Doors'],
    poster: 'dies',
  }),
];
