import * as v from 'valibot';
import { type ActionOf, nonNegativeInteger } from '../../../../lab/action.ts';
import type { Step } from '../../../../lab/engine.ts';
import { createEngineTables } from '../../../../lab/engine-tables.ts';
import { formatInteger } from '../../../../lab/format.ts';
import { chance, PORTS } from './formula.ts';
import { drawTrial, firstHits } from './trial.ts';
import type { BirthdayConfig, BirthdayEvent, BirthdayState } from './types.ts';

const { row, engine } = createEngineTables<BirthdayConfig, BirthdayState, BirthdayEvent>();

/** The most sockets, and the most guesses, that can be set. */
export const MOST = { sockets: 4096, probes: 8192 } as const;

function begun(config: BirthdayConfig, seed: number): BirthdayState {
  const trial = 0;
  const { open, guesses } = drawTrial(config.sockets, config.probes, seed, trial);
  return { config, seed, trial, open, guesses, opened: 0, tried: 0, hits: [] };
}

/** The port that the last guess hit; `null` while none has. */
export function hitPort({ open, opened, guesses, tried }: BirthdayState): number | null {
  const last = guesses[tried - 1];
  return last !== undefined && open.slice(0, opened).includes(last) ? last : null;
}

/** The first run is over: it has hit, or there are no guesses left. */
export const firstOver = (state: BirthdayState): boolean =>
  state.hits.length > 0 || state.tried >= state.config.probes || hitPort(state) !== null;

function guess(state: BirthdayState, count: number): Step<BirthdayState, BirthdayEvent> {
  const { open, opened, guesses, config } = state;
  const live = new Set(open.slice(0, opened));
  let tried = state.tried;
  const most = Math.min(config.probes, tried + count);
  while (tried < most) {
    const port = guesses[tried]!;
    tried += 1;
    if (!live.has(port)) continue;
    const hits = [tried];
    return { state: { ...state, tried, hits }, events: [{ kind: 'hit', port, at: tried }] };
  }
  const port = guesses[tried - 1]!;
  const missed: BirthdayEvent = { kind: 'miss', port, count: tried - state.tried };
  if (tried < config.probes) return { state: { ...state, tried }, events: [missed] };
  return { state: { ...state, tried, hits: [-1] }, events: [missed, { kind: 'spent' }] };
}

/** Near certainty to two places, so that it does not look like certainty. */
export const percent = (share: number): string =>
  `${(100 * share).toFixed(share > 0.995 && share < 1 ? 2 : 1)} %`;

function caption(state: BirthdayState, events: readonly BirthdayEvent[]): string {
  const { config, opened, tried, hits } = state;
  const [event] = events;
  if (!event || event.kind === 'set') {
    return `B’s NAT gives every flow a port of its own, drawn from ${formatInteger(PORTS)}. A knows B’s address and none of them.`;
  }
  switch (event.kind) {
    case 'open':
      return `B has sent to A from ${opened} ${opened === 1 ? 'socket' : 'sockets'}: so many ports of B’s NAT now let A in. A does not know which.`;
    case 'miss': {
      const guesses = event.count === 1 ? 'the guess' : `${event.count} guesses, the last`;
      const spent = events.some(({ kind }) => kind === 'spent') ? ' A has no guesses left.' : '';
      return `${tried} tried: ${guesses} ${event.port}, and it is not open. By now it would have hit with ${percent(chance(opened, tried))}.${spent}`;
    }
    case 'hit':
      return `Guess ${event.at} is ${event.port}, and that is open: A’s packet is let in. It took ${seconds(event.at / config.rate)} at ${config.rate} a second.`;
    case 'spent':
      return 'A has no guesses left.';
    case 'runs':
      return runsWords(hits, config);
  }
}

const seconds = (s: number): string => `${s.toFixed(1)} seconds`;

function runsWords(hits: readonly number[], { sockets, probes }: BirthdayConfig): string {
  const within = hits.filter((n) => n > 0).length;
  const expected = percent(chance(sockets, probes));
  return `${hits.length} runs: ${within} hit within ${probes} guesses, ${percent(within / hits.length)}. The formula says ${expected}.`;
}

const count = v.pipe(nonNegativeInteger, v.minValue(1));
const fits = (chosen: number, most: number): boolean => chosen >= 1 && chosen <= most;
const runsLeft = ({ config, hits }: BirthdayState): number => config.runs + 1 - hits.length;

export const birthdayEngine = engine({
  init: begun,
  actions: {
    /** The hard side opens more sockets. */
    open: row(
      { count },
      {
        candidates: ({ config, opened }) => [{ count: config.sockets - opened }],
        refusal({ config, opened }, { count }) {
          const left = config.sockets - opened;
          return fits(count, left) ? null : `There are ${left} sockets left to open.`;
        },
        label: (_, { count }) => `B opens ${count} sockets`,
        apply: (state, { count }) => ({
          state: { ...state, opened: state.opened + count },
          events: [{ kind: 'open', count }],
        }),
      },
    ),
    /** The easy side guesses so many times, or until it hits. */
    guess: row(
      { count },
      {
        candidates: () => [{ count: 1 }, { count: 64 }],
        refusal(state) {
          if (state.opened === 0) return 'No port is open yet.';
          return firstOver(state) ? 'This run is over.' : null;
        },
        label: (_, { count }) => (count === 1 ? 'A guesses once' : `A guesses ${count} times`),
        apply: (state, { count }) => guess(state, count),
      },
    ),
    /** Whole runs. */
    runs: row(
      { count },
      {
        candidates: (state) => [{ count: Math.min(50, runsLeft(state)) }],
        refusal(state, { count }) {
          if (!firstOver(state)) return 'The first run is not over.';
          const left = runsLeft(state);
          return fits(count, left) ? null : `There are ${left} runs left.`;
        },
        label: (_, { count }) => `Play ${count} more runs`,
        apply(state, { count }) {
          const { sockets, probes } = state.config;
          const range = { from: state.hits.length, count };
          const found = [...firstHits(sockets, probes, state.seed, range)];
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
          if (!fits(sockets, MOST.sockets)) return `It takes 1 to ${MOST.sockets} sockets.`;
          return fits(probes, MOST.probes) ? null : `It takes 1 to ${MOST.probes} guesses.`;
        },
        label: (_, { sockets, probes }) =>
          `From the beginning with ${sockets} sockets and ${probes} guesses`,
        apply: ({ config, seed }, numbers) => ({
          state: begun({ ...config, sockets: numbers.sockets, probes: numbers.probes }, seed),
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
    'no port is guessed twice': ({ guesses, tried }) =>
      new Set(guesses.slice(0, tried)).size === tried ? null : 'A port was guessed twice.',
  },
});

export type BirthdayAction = ActionOf<typeof birthdayEngine.actions>;
