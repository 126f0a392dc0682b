import * as v from 'valibot';
import { createPieceTables } from '../../kit/tables.ts';
import {
  CLOSERS,
  close,
  connect,
  countSockets,
  cycle,
  deliver,
  findCloser,
  getInFlight,
  getPeer,
  isBusy,
  PORTS,
  type TcpState,
  TIMEOUT_S,
  UNUSED,
  wait,
} from './model.ts';
import type { SocketState } from './socket.ts';

export const configSchema = v.strictObject({ closer: v.picklist(CLOSERS) });

/** Result of entering each state that a received segment can cause. */
const ARRIVALS: Partial<Record<SocketState, string>> = {
  SYN_RECEIVED: 'It accepts the request for a connection, and replies with SYN-ACK.',
  CLOSE_WAIT: 'It replies with ACK, and waits in CLOSE_WAIT for its application to close.',
  FIN_WAIT_2: 'It now waits in FIN_WAIT_2 for the other side’s FIN.',
  TIME_WAIT: 'It sends the last ACK, and stays in TIME_WAIT for 60 seconds.',
  CLOSED: 'It knows that its FIN has arrived, so it forgets the connection.',
};

const refuseWhileBusy = (state: TcpState) => [isBusy(state) && 'Finish the open connection first.'];
const describeFailure = ({ connections }: TcpState) =>
  `It gets EADDRNOTAVAIL, because all four ports are still in ${connections[0]!.client}.`;
const markFailure = ({ hasFailed }: TcpState) => (hasFailed ? 'exhausted' : null);

const { engine } = createPieceTables<TcpState['config'], TcpState, 'exhausted'>();

/** Returns the next step of the open connection; `null` if there is none. */
export function getPendingAction(state: TcpState): { readonly type: 'deliver' | 'close' } | null {
  if (getInFlight(state)) return { type: 'deliver' };
  return findCloser(state) ? { type: 'close' } : null;
}

export const tcpEngine = engine({
  init: (config) => ({
    config,
    now: 0,
    attempts: 0,
    connections: PORTS.map(() => UNUSED),
    port: 0,
    changes: [],
    hasFailed: false,
  }),
  pendingAction: getPendingAction,
  introduction: () =>
    'The client has four ports. It makes one short connection to the server every 10 seconds.',
  actions: {
    connect: {
      refusals: refuseWhileBusy,
      label: () => 'The client calls connect',
      changes: connect,
      consequence: (state) =>
        state.hasFailed
          ? describeFailure(state)
          : `Its kernel takes the free port ${PORTS[state.port]} and sends SYN.`,
      kind: markFailure,
    },
    deliver: {
      refusals: (state) => [!getInFlight(state) && 'No segment is in flight.'],
      label: (state) =>
        `The ${getPeer(state.changes.at(-1)?.side ?? 'client')} receives ${getInFlight(state) ?? 'a segment'}`,
      changes: deliver,
      consequence({ changes }) {
        const { next, reply } = changes.at(-1)!;
        if (next !== 'ESTABLISHED') return ARRIVALS[next]!;
        return reply
          ? 'It considers the connection open, and replies with ACK.'
          : 'The handshake is complete, so both sides can send data.';
      },
    },
    close: {
      refusals: (state) => [
        getInFlight(state) && 'Deliver the segment in flight first.',
        !findCloser(state) && 'No application is about to close.',
      ],
      label: (state) => `The ${findCloser(state) ?? 'client'} calls close`,
      changes: close,
      consequence: () => 'Its kernel sends FIN, which means that no more data will follow.',
    },
    cycle: {
      refusals: refuseWhileBusy,
      label: () => 'The client connects again',
      changes: cycle,
      consequence(state) {
        if (state.hasFailed) return describeFailure(state);
        const { client } = state.connections[state.port]!;
        return client === 'CLOSED'
          ? `The server closes first, so port ${PORTS[state.port]} is free again immediately.`
          : `It closes first, so port ${PORTS[state.port]} also stays in ${client}.`;
      },
      kind: markFailure,
    },
    wait: {
      refusals: refuseWhileBusy,
      label: () => 'Sixty seconds pass',
      changes: (state) => wait(state, TIMEOUT_S),
      consequence: (state) =>
        countSockets(state, 'server', 'CLOSE_WAIT') > 0
          ? 'The client’s ports are free, but the server’s sockets remain in CLOSE_WAIT.'
          : 'No socket remains in TIME_WAIT, and all four ports are free.',
    },
  },
  events: { exhausted: { mark: ['No free port', 'danger'] } },
});
