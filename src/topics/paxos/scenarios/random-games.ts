import { type AnyScenario, defineScenario } from '#core/engine.ts';
import {
  isOver,
  MAX_MOVES,
  type RandomGamesConfig,
  randomGamesConfigSchema,
  randomGamesEngine,
} from '../engine/random-games/engine.ts';
import type { Flaw } from '../engine/random-games/games.ts';

export const FLAW_NAMES: Readonly<Record<`${Flaw}`, string>> = {
  null: 'All rules',
  'skip-phase-1': 'No phase\u00a01',
  'break-promise': 'Broken promises',
  'copy-any': 'Adopt any report',
};

export function nameOpenedGame({ opened }: RandomGamesConfig): string {
  if (opened === undefined) return 'Random games';
  return typeof opened === 'number' ? `Game ${opened + 1}` : 'Counterexample';
}

const randomGames = defineScenario(randomGamesEngine, {
  id: 'random-games',
  title: 'Random games',
  summary: 'Break a rule of Paxos, and see how many of 200 random games notice it.',
  config: { flaw: null },
  configSchema: randomGamesConfigSchema,
  describeConfig: (config) => ({
    title: `${nameOpenedGame(config)}: ${FLAW_NAMES[`${config.flaw}`].toLowerCase()}`,
    summary: 'A game of Paxos fails if it chooses two different values.',
  }),
  course: (state) => (isOver(state) ? null : { type: 'next' }),
  maxFrames: MAX_MOVES + 1,
  labels: { end: ({ state }) => isOver(state) },
  phases: {},
  isHandsOn: true,
  figures: ['RandomGames'],
  poster: 'end',
});

const brokenPromises = defineScenario(randomGamesEngine, {
  ...randomGames,
  id: 'random-games-broken-promises',
  title: 'Random games with broken promises',
  summary: 'If acceptors break their promises, many random games choose two values.',
  config: { flaw: 'break-promise' },
  isVariant: true,
});

const anyReport = defineScenario(randomGamesEngine, {
  ...randomGames,
  id: 'random-games-any-report',
  title: 'Random games that miss a bug',
  summary: 'A proposer that may adopt any reported value is unsafe, but passes 200 random games.',
  config: { flaw: 'copy-any' },
  isVariant: true,
});

export const randomGameScenarios: readonly AnyScenario[] = [randomGames, brokenPromises, anyReport];
