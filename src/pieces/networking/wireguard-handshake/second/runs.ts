import { defineSecondFigure } from '../../../kit/piece.ts';
import KEYS from '../keys.json' with { type: 'json' };
import { configSchema, findHandshakeStep, type HandshakeState, handshakeEngine } from './engine.ts';

const CONFIG = { hasBattery: false, isKeyWrong: false };
/** The router retries a dropped initiation only until it has begun this many handshakes. */
const HANDSHAKES_BEFORE_GIVING_UP = 2;
/** Frame of the label `dropped`, up to which both runs are the same. */
const DROPPED_FRAME = 10;

function findAction(state: HandshakeState, fixesClock: boolean) {
  const { phase, hasRebooted, handshakes, isReplay, clock, realTime } = state;
  const step = findHandshakeStep(state);
  if (step) return step;
  if (isReplay) return null;
  if (phase === 'connected') return hasRebooted ? null : 'reboot';
  // Each handshake uses one of the stored sets of keys.
  if (phase === 'idle') return handshakes < KEYS.length ? 'begin' : null;
  if (fixesClock && clock < realTime) return 'setClock';
  return handshakes < HANDSHAKES_BEFORE_GIVING_UP ? 'begin' : null;
}

const createCourse = (fixesClock: boolean) => (state: HandshakeState) => {
  const type = findAction(state, fixesClock);
  return type && ({ type } as const);
};

type Frame = { readonly state: HandshakeState };
const RUN = {
  configSchema,
  describeConfig: () => ({
    title: 'Your settings',
    summary: 'A router connects to a WireGuard server.',
  }),
  config: CONFIG,
  course: createCourse(false),
  labels: {
    initiation: ({ state }: Frame) => state.phase === 'sent',
    keys: ({ state }: Frame) => state.phase === 'connected',
    rebooted: ({ state }: Frame) => state.hasRebooted,
    dropped: ({ state }: Frame) => state.phase === 'dropped',
  },
  phases: { handshake: 0, 'after the reboot': 'rebooted' },
};

export default defineSecondFigure({
  id: 'wireguard-handshake',
  title: 'The WireGuard handshake and its timestamp',
  question: 'Why does a router with the right keys fail to reconnect after a reboot?',
  figureTitle: 'A router and its reboot',
  engine: handshakeEngine,
  runs: {
    'wireguard-handshake': {
      ...RUN,
      title: 'Clock resets',
      poster: 'dropped',
      opening: {
        from: 'keys',
        prompt:
          'The router and the server have completed a handshake. Can the router connect again after a reboot?',
        buttonLabel: 'Reboot the router',
      },
      next: {
        buttonLabel: 'Correct the clock',
        scenario: 'wireguard-handshake-fixed',
        from: DROPPED_FRAME,
      },
    },
    'wireguard-handshake-fixed': {
      ...RUN,
      title: 'Clock is corrected',
      summary: 'Once the router’s clock is correct, the server accepts its next initiation.',
      course: createCourse(true),
      labels: {
        ...RUN.labels,
        reconnected: ({ state }: Frame) => state.hasRebooted && state.phase === 'connected',
      },
      poster: 'reconnected',
      opening: {
        from: 'dropped',
        prompt:
          'The server has dropped the router’s initiation. Does the next handshake succeed if the clock is right?',
        buttonLabel: 'Correct the clock',
      },
    },
  },
});
