import { type AnyScenario, defineScenario } from '#core/engine.ts';
import {
  isFinished,
  KEPT_ROUNDS,
  networksConfigSchema,
  networksEngine,
} from '../engine/networks/engine.ts';
import { JITTER_MS } from '../engine/networks/network.ts';

/** Time for which Play shows a frame once it skips from sale to sale. */
const SALE_BEAT_MS = 450;

const randomNetworks = defineScenario(networksEngine, {
  id: 'random-networks',
  title: 'Random delays end a tie',
  summary: 'Random networks soon end a tied vote. Slow down two links, and the tie lasts forever.',
  config: { diagonalMs: 0 },
  configSchema: networksConfigSchema,
  describeConfig: ({ diagonalMs }) => ({
    title: `Diagonals ${diagonalMs} ms slower`,
    summary: 'Four processes start with a tied vote, on each of many random networks.',
  }),
  course: (state) => (isFinished(state) ? null : { type: 'next-round' }),
  planBeat(frames, index) {
    if (index < KEPT_ROUNDS) return undefined;
    const sale = frames.slice(index + 1).find(({ events }) => events[0]?.kind === 'sold');
    return sale && { durationMs: SALE_BEAT_MS, next: sale.index };
  },
  maxFrames: 1200,
  labels: { outcome: ({ state }) => isFinished(state) },
  phases: {},
  isHandsOn: true,
  figures: ['Networks'],
  poster: 'outcome',
});

const slowDiagonals = defineScenario(networksEngine, {
  ...randomNetworks,
  id: 'slow-diagonals',
  title: 'Slow diagonals prolong a tie',
  summary: 'A diagonal vote rarely overtakes another, so a tie can last for dozens of rounds.',
  config: { diagonalMs: 8 },
  isVariant: true,
});

const lateDiagonals = defineScenario(networksEngine, {
  ...randomNetworks,
  id: 'late-diagonals',
  title: 'Late diagonals keep a tie forever',
  summary: 'The diagonal votes always arrive last, so every round is another tie.',
  config: { diagonalMs: JITTER_MS },
  isVariant: true,
});

export const networkScenarios: readonly AnyScenario[] = [
  randomNetworks,
  slowDiagonals,
  lateDiagonals,
];
