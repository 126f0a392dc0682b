import { type AnyScenario, defineScenario } from '#core/engine.ts';
import {
  type ExplorationState,
  explorationEngine,
  getNextAction,
  isExplored,
} from '../engine/exploration/engine.ts';
import type { Exploration } from '../engine/exploration/setup.ts';
import { defineCaseSettings } from './exploration-settings.ts';

/**
 * Defines a scenario that runs all interleavings of a case, at the level where the result is most
 * surprising.
 */
const defineExploration = (options: {
  readonly id: string;
  readonly title: string;
  readonly summary: string;
  readonly case: string;
  /** Default: PostgreSQL. */
  readonly system?: Exploration['system'];
  readonly level: string;
  readonly prompt: string;
}): AnyScenario => {
  const config = {
    id: options.case,
    system: options.system ?? 'postgresql-15',
    level: options.level,
    again: false,
  } as const;
  return defineScenario(explorationEngine, {
    ...defineCaseSettings(config, false),
    config,
    course: getNextAction,
    maxFrames: 250,
    id: options.id,
    title: options.title,
    summary: options.summary,
    labels: {
      start: ({ index }) => index === 0,
      'first-wrong': ({ state }) => state.revealedCount === 2,
      tried: ({ state }) => isExplored(state),
    },
    phases: { interleavings: 'start' },
    opening: { from: 0, prompt: options.prompt, buttonLabel: 'Run all interleavings' },
    figures: ['Orders', 'Levels'],
    poster: 'tried',
  });
};

const LEVEL_TOUR = ['read-committed', 'repeatable-read', 'serializable'] as const;
const TOUR_START: Exploration = {
  id: 'doctors-rows',
  system: 'postgresql-15',
  level: LEVEL_TOUR[0],
  again: false,
};

/** Runs all interleavings of the doctors at PostgreSQL's lowest level, then raises the level. */
const doctorsLevels: AnyScenario = defineScenario(explorationEngine, {
  ...defineCaseSettings(TOUR_START, true),
  config: TOUR_START,
  selectCourse: ({ hasOwnSettings }) => (hasOwnSettings ? getNextAction : null),
  course: (state, { hasDeviated }) => {
    const next = getNextAction(state);
    if (next || hasDeviated) return next;
    const { system, level: current } = state.exploration;
    const level = LEVEL_TOUR.find((_, i) => LEVEL_TOUR[i - 1] === current);
    return level ? { type: 'at', system, level, again: false } : null;
  },
  maxFrames: 250,
  id: 'doctors-levels',
  title: 'Two doctors at each isolation level',
  summary:
    'The same 20 interleavings at each level of PostgreSQL. Only serializable keeps a doctor on call.',
  phases: { 'interleavings at read committed': 0, levels: 'read-committed' },
  labels: Object.fromEntries(
    LEVEL_TOUR.map((level) => [
      level,
      ({ state }: { readonly state: ExplorationState }) =>
        isExplored(state) && state.exploration.level === level,
    ]),
  ),
  opening: {
    from: 'read-committed',
    prompt:
      'At read committed, 18 of 20 interleavings leave no doctor on call. Which level prevents that?',
    buttonLabel: 'Raise the level',
  },
  figures: ['Levels'],
  poster: 'serializable',
});

/** Scenarios that run all interleavings. */
export const explorationScenarios: readonly AnyScenario[] = [
  defineExploration({
    id: 'doctors',
    title: 'Write skew in all interleavings',
    summary:
      'Each doctor goes off call if the other stays. In 18 of 20 interleavings, both go off call.',
    case: 'doctors-rows',
    level: 'repeatable-read',
    prompt:
      'One of two doctors must stay on call. How many of the 20 interleavings violate that invariant?',
  }),
  defineExploration({
    id: 'both-add',
    title: 'Lost update in all interleavings',
    summary:
      'Two transactions read a counter, add 10 and write it back. At read committed, one update can be lost.',
    case: 'lost-update',
    level: 'read-committed',
    prompt: 'Two transactions each add 10 to x = 50. How many of the 20 interleavings end at 70?',
  }),
  defineExploration({
    id: 'both-add-mysql',
    title: 'Lost update in MySQL',
    summary: 'At repeatable read, its default, MySQL loses an update and reports no error.',
    case: 'lost-update',
    system: 'mysql-9',
    level: 'repeatable-read',
    prompt: 'In MySQL, two transactions each add 10 to x = 50. How many interleavings end at 70?',
  }),
  defineExploration({
    id: 'report-orders',
    title: 'Read-only anomaly in all interleavings',
    summary:
      'A deposit, a withdrawal and a report run concurrently. Three of 20 interleavings are not serializable.',
    case: 'read-only',
    level: 'repeatable-read',
    prompt:
      'T1 deposits, T2 withdraws and T3 prints a report. Can the read-only T3 cause an anomaly?',
  }),
  doctorsLevels,
];
