import type { CourseContext } from '#core/engine.ts';
import { definePiece } from '../../kit/piece.ts';
import { configSchema, downloadsEngine } from './engine.ts';
import listing from './listing.ts';
import { type Downloads, findMissing, PACKETS } from './model.ts';

function course(state: Downloads, { hasDeviated }: CourseContext) {
  if (state.sent === PACKETS.length)
    return findMissing(state) ? ({ type: 'retransmit' } as const) : null;
  return state.sent + 1 === state.config.lost && !hasDeviated
    ? ({ type: 'lose' } as const)
    : ({ type: 'arrive' } as const);
}

type Frame = { readonly state: Downloads };
const RUN = {
  configSchema,
  describeConfig: () => ({
    title: 'Your settings',
    summary: 'Three downloads share a connection that loses a packet.',
  }),
  course,
  labels: {
    lost: ({ state }: Frame) => state.lost.length > 0,
    blocked: ({ state }: Frame) => state.sent === PACKETS.length,
    retransmitted: ({ state }: Frame) => state.sent === PACKETS.length && !findMissing(state),
  },
  phases: { 'packets arrive': 0 },
  poster: 'blocked',
};

export default definePiece({
  ...listing,
  figureTitle: 'Three files, one lost packet',
  engine: downloadsEngine,
  runs: {
    'head-of-line': {
      ...RUN,
      title: 'Interleaved streams',
      config: { order: 'interleaved', lost: 2 },
      isNarrated: true,
      opening: {
        from: 6,
        prompt:
          'Packet 2, of download B, is lost, and later packets keep arriving. How many will each protocol block in total?',
        buttonLabel: 'Receive the rest',
      },
      poster: 'retransmitted',
    },
    'head-of-line-sequential': {
      ...RUN,
      title: 'One stream after another',
      summary: 'The server sends the files in turn, and a packet of the last file is lost.',
      config: { order: 'sequential', lost: 9 },
      opening: {
        from: 'lost',
        prompt:
          'The server sends one file after another, and a packet of the last file is lost. Does QUIC help?',
        buttonLabel: 'Receive the files',
      },
    },
  },
  check: {
    coverage: 'default-run',
    reference: 'the TCP of Linux 7.3, and aioquic 1.3',
    result:
      'Both deliver all 12 packets at the same times as the figure, in 22 runs with one to three losses.',
    limits:
      'Lost packets were held back and delivered late, so loss detection and the 130 ms were not compared. The figure omits congestion control and header compression.',
  },
});
