import { definePiece } from '../../kit/piece.ts';
import {
  configSchema,
  getWalk,
  isFinished,
  type TlbConfig,
  type TlbState,
  tlbEngine,
} from './engine.ts';
import listing from './listing.ts';

function course(state: TlbState) {
  const { depth, history, config } = state;
  if (depth !== null)
    return { type: depth < getWalk(state).indices.length ? 'walk' : 'fill' } as const;
  return isFinished(state)
    ? null
    : ({ type: 'load', block: history.length % config.blocks } as const);
}

const describeConfig = ({ blocks, size }: TlbConfig) => ({
  title:
    size === 'huge' ? `${blocks} values in one huge page` : `${blocks} values in ${blocks} pages`,
  summary: `A loop loads ${blocks} values three times, through a TLB with four entries.`,
});

const hasStarted =
  (pass: number) =>
  ({ state }: { state: TlbState }) =>
    state.history.length > (pass - 1) * state.config.blocks;

const createRun = (config: TlbConfig) => ({
  ...describeConfig(config),
  config,
  configSchema,
  describeConfig,
  course,
  labels: {
    translated: ({ state }: { state: TlbState }) => getWalk(state).isTranslated,
    'first-pass': ({ state }: { state: TlbState }) => state.history.length === state.config.blocks,
    'second-pass': hasStarted(2),
    'third-pass': hasStarted(3),
    end: ({ state }: { state: TlbState }) => isFinished(state),
  },
  phases: {
    'first walk': 0,
    'pass 1': 'translated',
    'pass 2': 'second-pass',
    'pass 3': 'third-pass',
  },
  poster: 'second-pass',
});

export default definePiece({
  ...listing,
  figureTitle: 'A TLB and four page tables',
  hidesPresets: true,
  engine: tlbEngine,
  runs: {
    'tlb-four': {
      ...createRun({ blocks: 4, size: 'small' }),
      next: { buttonLabel: 'Add a fifth page', scenario: 'tlb', from: 10 },
      opening: {
        from: 8,
        prompt:
          'A loop has loaded A, B and C, with four page-table reads each. Will loading A again cost as much?',
        buttonLabel: 'Run the loop',
      },
    },
    tlb: {
      ...createRun({ blocks: 5, size: 'small' }),
      opening: {
        from: 0,
        prompt:
          'A loop loads five values, each in its own page. How often will a TLB with four entries miss?',
        buttonLabel: 'Run the loop',
      },
      next: { buttonLabel: 'Use a huge page', scenario: 'tlb-huge', from: 0 },
    },
    'tlb-huge': createRun({ blocks: 5, size: 'huge' }),
  },
  check: {
    coverage: 'partial',
    part: 'the number of page tables',
    reference: 'Linux',
    result:
      'We made the cache simulator Cachegrind 3.19 act as a TLB with four entries. In 12 runs, it missed on the same loads as the figure. We also touched 35 pairs of addresses on Linux, which created as many page tables as our simulation predicts.',
    limits:
      'We did not measure a hardware TLB, and the frame numbers are made up. Real CPUs have larger TLBs in two levels, need not evict by strict LRU, and also cache the upper page tables.',
  },
});
