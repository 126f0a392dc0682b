import type { FrameOf } from '#core/engine.ts';
import { type LadderEntry, type LadderStep, toMessage, toState } from '#drawing/sequence/ladder.ts';
import { type DhcpState, type dhcpEngine, getIdentifier, hasConflict, isAsking } from './engine.ts';

const SERVER = 1;

function listEntries(state: DhcpState): LadderEntry[] {
  const { config, vm, message, bound } = state;
  const [lane, other] = vm === 0 ? [0, 2] : [2, 0];
  const address = `10.0.0.${state.address}`;
  const send = (from: number, to: number, detail = address) =>
    toMessage(from, to, `${message} ${detail}`, { short: message! });
  const binding = isAsking(state)
    ? []
    : [toState(lane, 'BOUND', { tone: hasConflict(state) ? 'lost' : 'done' })];
  switch (message) {
    case 'DISCOVER': {
      const running =
        config.hasProbe && bound[1 - vm] ? [toState(other, 'BOUND', { tone: 'done' })] : [];
      return [
        ...running,
        toState(lane, 'SELECTING'),
        send(lane, SERVER, `ID ${getIdentifier(config, vm)}`),
      ];
    }
    case 'REQUEST':
      return [toState(lane, 'REQUESTING'), send(lane, SERVER)];
    case 'OFFER':
    case 'ACK':
      return [send(SERVER, lane), ...binding];
    case 'ARP probe':
      return [send(lane, other), ...binding];
    case 'ARP reply':
      return [send(other, lane)];
    case 'DECLINE':
      return [toState(lane, 'INIT'), send(lane, SERVER)];
    default:
      return [toState(2, 'not running', { tone: 'plain' })];
  }
}

export const toStep = ({ state }: FrameOf<typeof dhcpEngine>): LadderStep => ({
  entries: listEntries(state),
  startsPage: state.config.hasProbe && state.vm === 1 && state.message === 'DISCOVER',
});
