import { formatCount } from '#core/format.ts';
import { definePiece } from '../../kit/piece.ts';
import { configSchema, type EchoConfig, type EchoState, echoEngine, isFinished } from './engine.ts';
import listing from './listing.ts';
import { isIdle } from './model.ts';

/** Steps through the first batch, and then serves one batch per frame. */
function course(state: EchoState) {
  if (isFinished(state)) return null;
  if (!isIdle('epoll', state.epoll)) return { type: 'epoll' } as const;
  return { type: isIdle('uring', state.uring) ? 'serve' : 'uring' } as const;
}

const describeConfig = ({ batch }: EchoConfig) => ({
  title: `${formatCount(batch, 'request')} at a time`,
  summary: `Two servers echo 12 requests, which arrive ${batch} at a time.`,
});

const LABELS: Record<string, (frame: { state: EchoState }) => boolean> = {
  ready: ({ state }) => state.epoll.step === 1,
  written: ({ state }) => isIdle('epoll', state.epoll),
  prepared: ({ state }) => state.uring.submissions.length > 0,
  completed: ({ state }) => state.uring.completions.length > 0,
  served: ({ state }) => isIdle('uring', state.uring),
  end: ({ state }) => isFinished(state),
};

const createRun = (config: EchoConfig) => ({
  ...describeConfig(config),
  config,
  configSchema,
  describeConfig,
  course,
  labels: LABELS,
  phases: { epoll: 0, io_uring: 'prepared', 'the rest': 'served' },
  poster: 'end',
});

export default definePiece({
  ...listing,
  figureTitle: 'Two echo servers',
  hidesPresets: true,
  engine: echoEngine,
  runs: {
    'io-uring': {
      ...createRun({ batch: 4 }),
      isNarrated: true,
      opening: {
        from: 'completed',
        prompt:
          'The epoll server made nine system calls for four requests. How many will each server need for all 12?',
        buttonLabel: 'Serve the rest',
      },
      next: { buttonLabel: 'Try one at a time', scenario: 'io-uring-single', from: 0 },
    },
    'io-uring-single': createRun({ batch: 1 }),
  },
  check: {
    coverage: 'default-run',
    reference: 'Linux and liburing',
    result:
      'We wrote both servers in C, and traced them with strace on Linux 7.3 with liburing 2.3. For all four batch sizes, the sequence of system calls and their results matched the figure.',
    limits:
      'We did not measure time, and did not count the calls that set up the servers. Our io_uring server submits reads only for the current batch. A real server keeps a read pending on every socket, and can submit reads and writes together.',
  },
});
