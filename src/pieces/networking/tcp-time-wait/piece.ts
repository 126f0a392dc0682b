import { definePiece } from '../../kit/piece.ts';
import { configSchema, getPendingAction, tcpEngine } from './engine.ts';
import listing from './listing.ts';
import type { TcpState } from './model.ts';

type Frame = { readonly state: TcpState };
const hasEntered =
  (name: string) =>
  ({ state }: Frame) =>
    state.changes.at(-1)?.next === name;

const RUN = {
  configSchema,
  describeConfig: () => ({
    title: 'Your settings',
    summary: 'A client with four ports connects five times.',
  }),
  course(state: TcpState) {
    const pending = getPendingAction(state);
    if (pending) return pending;
    if (state.attempts >= 5) return null;
    return state.attempts === 0 ? ({ type: 'connect' } as const) : ({ type: 'cycle' } as const);
  },
  labels: {
    established: ({ state }: Frame) => state.connections[0]!.server === 'ESTABLISHED',
    'half-closed': hasEntered('FIN_WAIT_2'),
    again: ({ state }: Frame) => state.attempts === 2,
    end: ({ state }: Frame) => state.attempts === 5,
  },
  phases: { handshake: 0, close: 5, 'connect again': 'again' },
  poster: 'end',
};

export default definePiece({
  ...listing,
  figureTitle: 'Five connections, four ports',
  engine: tcpEngine,
  runs: {
    'tcp-time-wait': {
      ...RUN,
      title: 'Client closes first',
      config: { closer: 'client' },
      labels: { ...RUN.labels, 'time-wait': hasEntered('TIME_WAIT') },
      isNarrated: true,
      opening: {
        from: 'again',
        prompt:
          'A client with four ports connects every 10 s. Two ports are still reserved. Will its fifth connection succeed?',
        buttonLabel: 'Open three more',
      },
      next: {
        buttonLabel: 'Let the server close first',
        scenario: 'tcp-time-wait-server',
        from: 4,
      },
    },
    'tcp-time-wait-server': {
      ...RUN,
      title: 'Server closes first',
      summary: 'TIME_WAIT moves to the server, so the client’s ports are free again immediately.',
      config: { closer: 'server' },
      opening: {
        from: 'established',
        prompt:
          'The server now closes each connection first. Does the client’s fifth connection succeed?',
        buttonLabel: 'Open five connections',
      },
    },
    'tcp-time-wait-leak': {
      ...RUN,
      title: 'Server never closes',
      summary: 'The server’s application never calls close, so its sockets stay in CLOSE_WAIT.',
      config: { closer: 'never' },
      opening: {
        from: 'established',
        prompt: 'The server’s application never calls close. In which state do its sockets stay?',
        buttonLabel: 'Open five connections',
      },
    },
  },
  check: {
    coverage: 'default-run',
    reference: 'the TCP of Linux 7.3',
    result:
      'Segments were delivered one at a time. Both sockets’ states match after every event of a connection, in all three settings, as do the results of six attempts to connect on four ports.',
    limits:
      'The 60-second timers were not measured. The figure has no data, loss or simultaneous close. If the server is still in CLOSE_WAIT, Linux resets the old connection before reusing its port; the figure omits that reset.',
  },
});
