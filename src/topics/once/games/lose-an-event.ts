import type { Challenge } from '#core/challenge.ts';
import { defineScenario } from '#core/engine.ts';
import { createSolver } from '#core/search/solver.ts';
import {
  type LateCommitState,
  lateCommitEngine,
  listSkippedRows,
} from '../engine/delivery/late-commit.ts';
import type { ScheduleAction } from '../engine/delivery/schedule-engine.ts';
import pars from './pars.json' with { type: 'json' };

const id = 'lose-an-event';
const title = 'Lose an event';
const goal = 'Commit an event that the relay will never send.';
const SYMBOLS: Readonly<Record<string, string>> = { A: '🟦', B: '🟪', R: '👀' };

const isWon = (state: LateCommitState): boolean => listSkippedRows(state).length > 0;
const isStep = (_: LateCommitState, { type }: ScheduleAction): boolean => type === 'step';

export const loseAnEvent: Challenge<LateCommitState, ScheduleAction> = {
  id,
  title,
  goal,
  scenario: defineScenario(lateCommitEngine, {
    id,
    title,
    summary: goal,
    config: { mode: 'id', plan: '' },
    course: () => null,
    maxFrames: 20,
    figures: ['LoseEvent'],
    poster: 0,
  }),
  figure: 'LoseEvent',
  rules:
    'Each writer inserts a row and then commits it. When the relay looks, it sends the rows whose numbers are above the last one it sent. You choose who goes next.',
  initialCaption: 'Nothing can crash here, and nobody makes a mistake.',
  isWon,
  par: pars['lose-an-event'],
  refusalReason: (state, action) =>
    isStep(state, action) ? null : 'In this game you only choose who goes next.',
  loadSolver: async () => createSolver(lateCommitEngine, isWon, isStep, ({ steps }) => steps),
  goalPhrase: { imperative: title, past: 'Lost an event' },
  debrief: {
    lesson: 'Numbers are handed out at the insert, and rows appear at the commit.',
    explanation:
      'A slow transaction therefore puts a low number behind a reader that has moved on, and a timestamp does the same. Mark rows as sent, stop short of the oldest open transaction, or read the log.',
    section: 'the-late-commit',
  },
  shareText: ({ steps }) => [...steps].map((step) => SYMBOLS[step]).join(''),
};
