import type { Challenge } from '#core/challenge.ts';
import { defineScenario } from '#core/engine.ts';
import {
  isRuined,
  type RuinAction,
  type RuinState,
  ruinEngine,
  solveRuinGame,
} from '../engine/ruin-game/engine.ts';
import pars from './pars.json' with { type: 'json' };

export const ruinGame: Challenge<RuinState, RuinAction> = {
  id: 'ruin-it',
  title: 'Ruin it',
  scenario: defineScenario(ruinEngine, {
    id: 'ruin-it',
    title: 'Ruin it',
    summary: 'Two transactions at read committed, and an end that neither order of them explains.',
    config: {
      start: { x: 10, y: 40 },
      lines: [
        ['read x', 'read y', 'x = x + y'],
        ['read x', 'y = x', 'x = x + 5'],
      ],
      goal: { x: 20, y: 10 },
    },
    course: () => null,
    maxFrames: 1000,
    figures: ['Ruin'],
    poster: 0,
  }),
  figure: 'Ruin',
  goal: 'Press Enter for both, in the order that ruins it.',
  rules:
    'A press on a console sends its next line to PostgreSQL, at read committed. Each calculates with what it has read. Every press counts.',
  initialCaption: 'Nobody has sent a line yet. Who has to see what?',
  answersAreFinal: true,
  isWon: isRuined,
  moveCost: ({ action }) => Number(action?.type === 'send'),
  par: pars['ruin-it'],
  loadSolver: async () => solveRuinGame,
  findDailyPositions: async () =>
    (await import('../engine/ruin-game/daily-positions.ts'))
      .listDailyPositions()
      .map((position) => ({ type: 'set-up', ...position }) as RuinAction),
  goalPhrase: { imperative: 'Ruin it', past: 'Ruined it' },
  debrief: {
    lesson: 'What you have read may be old when you write.',
    explanation:
      'A line sees what was committed when it was sent, and nobody checks at the end whether that still holds. So a transaction can write what follows from a number that the other has replaced since.',
    section: 'what-each-level-does',
  },
  shareText: ({ restartCount }) => `${'□'.repeat(restartCount)}■`,
};
