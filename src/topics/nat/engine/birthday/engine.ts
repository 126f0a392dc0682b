import * as v from 'valibot';
import { type ActionOf, nonNegativeInteger } from '#core/action.ts';
import type { Step } from '#core/engine.ts';
import { createEngineTables } from '#core/engine-tables.ts';
import { formatCount, formatInteger } from '#core/format.ts';
import { computeHitProbability, PORT_COUNT } from './formula.ts';
import { drawTrial, simulateTrials } from './trial.ts';
import type { BirthdayConfig, BirthdayEvent, BirthdayState } from './types.ts';

const { row, engine } = createEngineTables<BirthdayConfig, BirthdayState, BirthdayEvent>();

export const CONFIG_LIMITS = { sockets: 4096, probes: 8192 } as const;

function createInitialState(config: BirthdayConfig, seed: number): BirthdayState {
  const trial = 0;
  const { open, guesses } = drawTrial(config.sockets, config.probes, seed, trial);
  return { config, seed, trial, openPorts: open, guesses, openedCount: 0, guessCount: 0, hits: [] };
}

/** The port that the last guess hit; `null` while none has. */
export function getHitPort({
  openPorts,
  openedCount,
  guesses,
  guessCount,
}: BirthdayState): number | null {
  const last = guesses[guessCount - 1];
  return last !== undefined && openPorts.slice(0, openedCount).includes(last) ? last : null;
}

/** Whether the first trial has hit or used up its guesses. */
export const isFirstTrialFinished = (state: BirthdayState): boolean =>
  state.hits.length > 0 || state.guessCount >= state.config.probes || getHitPort(state) !== null;

/** Lifetime of an unanswered UDP flow in Linux (`nf_conntrack_udp_timeout`). */
const FLOW_TIMEOUT_SECONDS = 30;

/** Number of flows in each side's router: one for each socket, and one for each live guess. */
export const countFlows = ({
  config,
  openedCount,
  guessCount,
}: BirthdayState): Readonly<Record<'a' | 'b', number>> => ({
  a: Math.min(guessCount, config.rate * FLOW_TIMEOUT_SECONDS),
  b: openedCount,
});

function applyGuesses(state: BirthdayState, count: number): Step<BirthdayState, BirthdayEvent> {
  const { openPorts, openedCount, guesses, config } = state;
  const live = new Set(openPorts.slice(0, openedCount));
  let guessCount = state.guessCount;
  const max = Math.min(config.probes, guessCount + count);
  while (guessCount < max) {
    const port = guesses[guessCount]!;
    guessCount += 1;
    if (!live.has(port)) continue;
    const hits = [guessCount];
    return {
      state: { ...state, guessCount, hits },
      events: [{ kind: 'hit', port, at: guessCount }],
    };
  }
  const port = guesses[guessCount - 1]!;
  const missed: BirthdayEvent = { kind: 'miss', port, count: guessCount - state.guessCount };
  if (guessCount < config.probes) return { state: { ...state, guessCount }, events: [missed] };
  return { state: { ...state, guessCount, hits: [-1] }, events: [missed, { kind: 'spent' }] };
}

/**
 * Formats a share (0 to 1), with two decimals near 100% so that it does not round to certainty.
 */
export const formatPercent = (share: number): string =>
  `${(100 * share).toFixed(share > 0.995 && share < 1 ? 2 : 1)}%`;

function caption(state: BirthdayState, events: readonly BirthdayEvent[]): string {
  const { config, openedCount, guessCount, hits } = state;
  const [event] = events;
  if (!event || event.kind === 'set') {
    return `B’s symmetric NAT picks one of ${formatInteger(PORT_COUNT)} ports at random for each mapping. A knows only B’s public address.`;
  }
  switch (event.kind) {
    case 'open':
      return `B sends to A from ${formatCount(openedCount, 'socket', 'sockets')}. Each socket opens one random public port that accepts A’s packets.`;
    case 'miss': {
      const spent = events.some(({ kind }) => kind === 'spent') ? ' A has no guesses left.' : '';
      return `A’s guess ${guessCount}, port ${event.port}, misses. The probability of a hit by now was ${formatPercent(computeHitProbability(openedCount, guessCount))}.${spent}`;
    }
    case 'hit':
      return `A’s guess ${event.at} hits open port ${event.port} after ${formatSeconds(event.at / config.rate)}. The two NATs now hold ${formatInteger(countFlows(state).a + openedCount)} entries.`;
    case 'spent':
      return 'A has no guesses left.';
    case 'runs':
      return describeTrials(hits, config);
  }
}

const formatSeconds = (s: number): string => `${s.toFixed(1)} seconds`;

function describeTrials(hits: readonly number[], { sockets, probes }: BirthdayConfig): string {
  const within = hits.filter((n) => n > 0).length;
  const expected = formatPercent(computeHitProbability(sockets, probes));
  return `In ${within} of ${hits.length} runs (${formatPercent(within / hits.length)}), A finds an open port within ${formatInteger(probes)} guesses. The formula predicts ${expected}.`;
}

const count = v.pipe(nonNegativeInteger, v.minValue(1));
const isInRange = (chosen: number, max: number): boolean => chosen >= 1 && chosen <= max;
const countRemainingTrials = ({ config, hits }: BirthdayState): number =>
  config.runs + 1 - hits.length;

export const birthdayEngine = engine({
  init: createInitialState,
  actions: {
    /** The peer behind the symmetric NAT opens more sockets. */
    open: row(
      { count },
      {
        candidates: ({ config, openedCount }) => [{ count: config.sockets - openedCount }],
        refusal({ config, openedCount }, { count }) {
          const left = config.sockets - openedCount;
          return isInRange(count, left) ? null : `There are ${left} sockets left to open.`;
        },
        label: (_, { count }) => `B opens ${count} sockets`,
        apply: (state, { count }) => ({
          state: { ...state, openedCount: state.openedCount + count },
          events: [{ kind: 'open', count }],
        }),
      },
    ),
    /** The other peer guesses `count` times, or until it hits. */
    guess: row(
      { count },
      {
        candidates: () => [{ count: 1 }, { count: 64 }],
        refusal(state) {
          if (state.openedCount === 0) return 'No port is open yet.';
          return isFirstTrialFinished(state) ? 'This run is over.' : null;
        },
        label: (_, { count }) => (count === 1 ? 'A guesses once' : `A guesses ${count} times`),
        apply: (state, { count }) => applyGuesses(state, count),
      },
    ),
    /** Simulates `count` complete trials. */
    runs: row(
      { count },
      {
        candidates: (state) => [{ count: Math.min(50, countRemainingTrials(state)) }],
        refusal(state, { count }) {
          if (!isFirstTrialFinished(state)) return 'The first run is not over.';
          const left = countRemainingTrials(state);
          return isInRange(count, left) ? null : `There are ${left} runs left.`;
        },
        label: (_, { count }) => `Simulate ${count} more runs`,
        apply(state, { count }) {
          const { sockets, probes } = state.config;
          const range = { from: state.hits.length, count };
          const found = [...simulateTrials(sockets, probes, state.seed, range)];
          return {
            state: { ...state, hits: [...state.hits, ...found] },
            events: [{ kind: 'runs', count, hits: found.filter((n) => n > 0).length }],
          };
        },
      },
    ),
    /** Restarts with other numbers. */
    set: row(
      { sockets: count, probes: count },
      {
        candidates: ({ config: { sockets, probes } }) =>
          [
            { sockets: 64, probes },
            { sockets: 1024, probes },
            { sockets, probes: 174 },
            { sockets, probes: 2048 },
          ].filter((other) => other.sockets !== sockets || other.probes !== probes),
        refusal(_, { sockets, probes }) {
          if (!isInRange(sockets, CONFIG_LIMITS.sockets))
            return `Choose 1 to ${CONFIG_LIMITS.sockets} sockets.`;
          return isInRange(probes, CONFIG_LIMITS.probes)
            ? null
            : `Choose 1 to ${CONFIG_LIMITS.probes} guesses.`;
        },
        label: (_, { sockets, probes }) => `Use ${sockets} sockets and ${probes} guesses`,
        apply: ({ config, seed }, numbers) => ({
          state: createInitialState(
            { ...config, sockets: numbers.sockets, probes: numbers.probes },
            seed,
          ),
          events: [{ kind: 'set' }],
        }),
      },
    ),
  },
  events: {
    open: { stepSize: 'stage' },
    miss: { mark: ['a guess misses', 'soft'] },
    runs: { mark: ['more runs', 'accent'], stepSize: 'stage' },
    hit: { mark: ['a guess hits', 'fresh'], stepSize: 'stage' },
    set: { stepSize: 'stage' },
  },
  stepSizes: { guess: 'Guess', stage: 'Stage' },
  caption,
  invariants: {
    'no port is guessed twice': ({ guesses, guessCount }) =>
      new Set(guesses.slice(0, guessCount)).size === guessCount
        ? null
        : 'A port was guessed twice.',
  },
});

export type BirthdayAction = ActionOf<typeof birthdayEngine.actions>;
