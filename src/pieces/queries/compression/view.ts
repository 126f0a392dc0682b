import { scaleLinear } from 'd3-scale';
import {
  countFinished,
  formatBlockTime,
  formatCores,
  formatSeconds,
  getCores,
  type TransferState,
} from './engine.ts';
import {
  BLOCK_COUNT,
  BLOCK_MB,
  CODECS,
  findBottleneck,
  getStageTimes,
  type Interval,
  simulate,
  type TransferConfig,
} from './model.ts';

const TICK_STEPS = [0.2, 0.5, 1, 2, 5, 20];
const PREVIEWED_BLOCKS = 3;
const MAX_TICKS = 6;

/** Returns a time axis that fits the run on one core, so that it stays when cores are added. */
export function createAxis(config: TransferConfig) {
  const max = simulate(config).times.at(-1)!;
  const step = TICK_STEPS.find((each) => max / each < MAX_TICKS)!;
  const ticks = Array.from({ length: Math.floor(max / step) + 1 }, (_, i) =>
    Number((i * step).toFixed(1)),
  );
  return { scale: scaleLinear([0, max], [0.005, 0.985]), ticks };
}

export function describeProgress(blocks: readonly Interval[], now: number): string {
  const count = countFinished(blocks, now);
  return count < BLOCK_COUNT
    ? `${count} of ${BLOCK_COUNT} delivered`
    : `finished in ${formatSeconds(blocks.at(-1)!.to)}`;
}

/** Returns the bars of the blocks that have started, cut off at the current time. */
const listBars = (intervals: readonly Interval[], now: number, finishedTone: 'data' | 'done') =>
  intervals
    .map(({ from, to }) => ({
      from,
      to: Math.min(to, now),
      tone: to > now ? ('active' as const) : finishedTone,
    }))
    .filter(({ from, to }) => to > from);

/** Returns the lanes of the three stages, and then the lane of the uncompressed transfer. */
export function listLanes(state: TransferState, now: number) {
  const { config, run } = state;
  const cores = getCores(state);
  const stageTimes = getStageTimes(config, cores);
  const size = (megabytes: number) => ` (${Math.round(megabytes)} MB)`;
  const send = `Send at ${config.linkGbit} Gbit/s`;
  const describePace = (seconds: number) =>
    seconds === 0 ? 'done in advance' : `${formatBlockTime(seconds)} per block`;
  const stages = [
    ['Compress', config.isPrecompressed ? '' : ` on ${formatCores(cores)}`],
    [send, size(BLOCK_MB / CODECS[config.codec].ratio)],
    ['Decompress', ''],
  ] as const;
  return [
    ...stages.map(([name, detail], stage) => ({
      name,
      detail,
      pace: describePace(stageTimes[stage]!),
      seconds: stageTimes[stage]!,
      isBottleneck: stage === findBottleneck(stageTimes),
      planned: run.stages[stage]!.slice(0, PREVIEWED_BLOCKS),
      bars: listBars(run.stages[stage]!, now, name === 'Decompress' ? 'done' : 'data'),
    })),
    {
      name: send,
      detail: size(BLOCK_MB),
      pace: describePace(run.plain[0]!.to),
      seconds: run.plain[0]!.to,
      isBottleneck: false,
      planned: run.plain.slice(0, PREVIEWED_BLOCKS),
      bars: listBars(run.plain, now, 'done'),
    },
  ];
}
