import { type AnyScenario, defineScenario } from '#core/engine.ts';
import { type DoorsAction, type DoorsState, doorsEngine } from '../engine/doors/engine.ts';

const SEND_ACTIONS = { a: { type: 'send', by: 'a' }, b: { type: 'send', by: 'b' } } as const;
const WAIT_ACTION = { type: 'wait' } as const;
const SCRIPT: readonly DoorsAction[] = [
  SEND_ACTIONS.a,
  SEND_ACTIONS.b,
  WAIT_ACTION,
  WAIT_ACTION,
  WAIT_ACTION,
];

/** Returns the most instructive next action, which the scenario's course takes as well. */
export function suggestAction({ lastPacket, net }: DoorsState): DoorsAction {
  if (lastPacket)
    return lastPacket.fate === 'dead'
      ? SEND_ACTIONS[lastPacket.by === 'a' ? 'b' : 'a']
      : WAIT_ACTION;
  return Object.values(net.tables).some(({ mappings }) => mappings.length > 0)
    ? WAIT_ACTION
    : SEND_ACTIONS.a;
}

export const doorScenarios: readonly AnyScenario[] = [
  defineScenario(doorsEngine, {
    id: 'two-doors',
    title: 'Two stateful firewalls',
    summary: 'The first packet is dropped, but creates the entry that accepts the second.',
    config: { thief: false },
    course: (state, { actionCount }) => (actionCount < SCRIPT.length ? suggestAction(state) : null),
    maxFrames: 200,
    phases: { 'hole punching': 0, 'entries expire': 'enters' },
    labels: {
      dies: ({ events: [event] }) => event?.kind === 'sent' && event.fate === 'dead',
      enters: ({ events: [event] }) => event?.kind === 'sent' && event.fate === 'arrived',
      shut: ({ events: [event] }) => event?.kind === 'waited' && event.shut.length > 0,
    },
    opening: {
      from: 0,
      prompt:
        'Each firewall accepts inbound packets only from an address that its host has sent to. Can A reach B?',
      buttonLabel: 'Send a packet',
    },
    figures: ['Doors'],
    poster: 'dies',
  }),
];
