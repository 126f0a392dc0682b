import { type AnyScenario, createScriptedCourse, defineScenario } from '#core/engine.ts';
import { CASES } from '../engine/cases.ts';
import { isolationEngine } from '../engine/engine.ts';
import {
  type Exploration,
  type ExplorationState,
  explorationEngine,
  exploreAll,
  getNextAction,
} from '../engine/exploration/engine.ts';
import { customScenarios } from './custom.ts';
import { sixModels } from './models.ts';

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
    opening: { from: 0, prompt: options.prompt, buttonLabel: 'Try every order' },
    figures: ['Orders', 'Levels'],
    poster: 'tried',
  });
};

/** Defines a scenario that steps through one interleaving, such as `121212`. */
const defineInterleaving = (options: {
  readonly id: string;
  readonly title: string;
  readonly summary: string;
  readonly case: string;
  readonly system: string;
  readonly level: string;
  readonly order: string;
  /** Number of the case's transactions to use, from the first; all by default. */
  readonly txnCount?: number;
  /** Frame index of each label. */
  readonly labels: Readonly<Record<string, number>>;
  readonly phases?: AnyScenario['phases'];
  readonly poster: string;
}): AnyScenario => {
  const { start, txns } = CASES.find(({ id }) => id === options.case)!;
  return defineScenario(isolationEngine, {
    config: {
      start,
      txns: txns.slice(0, options.txnCount),
      system: options.system,
      level: options.level,
      story: options.case,
    },
    course: createScriptedCourse([...options.order].map((digit) => ({ txn: Number(digit) - 1 }))),
    maxFrames: 40,
    id: options.id,
    title: options.title,
    summary: options.summary,
    labels: Object.fromEntries(
      Object.entries(options.labels).map(([name, at]) => [
        name,
        ({ index }: { readonly index: number }) => index === at,
      ]),
    ),
    ...(options.phases && { phases: options.phases }),
    figures: ['Consoles'],
    poster: options.poster,
  });
};

const LEVEL_TOUR = ['read-committed', 'repeatable-read', 'serializable'] as const;
const isExplored = ({ exploration, revealedCount }: ExplorationState): boolean =>
  revealedCount === exploreAll(exploration).tiles.length;

/** Runs all interleavings of the doctors at PostgreSQL's lowest level, then raises the level. */
const doctorsLevels: AnyScenario = defineScenario(explorationEngine, {
  config: { id: 'doctors-rows', system: 'postgresql-15', level: LEVEL_TOUR[0], again: false },
  course: (state, { hasDeviated }) => {
    const next = getNextAction(state);
    if (next || hasDeviated) return next;
    const { system, level: current } = state.exploration;
    const level = LEVEL_TOUR.find((_, i) => LEVEL_TOUR[i - 1] === current);
    return level ? { type: 'at', system, level, again: false } : null;
  },
  maxFrames: 250,
  id: 'doctors-levels',
  title: 'Two doctors, level by level',
  summary: 'The same 20 orders at each level of PostgreSQL. Only serializable keeps one on call.',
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
      'At read committed, 18 of 20 orders leave nobody on call. How high must the level go to stop that?',
    buttonLabel: 'Raise the level',
  },
  figures: ['Levels'],
  poster: 'serializable',
});

export const scenarios: readonly AnyScenario[] = [
  defineExploration({
    id: 'doctors',
    title: 'Two doctors, every order',
    summary: 'Two are on call, each leaves if somebody stays, and in 18 of 20 orders nobody does.',
    case: 'doctors-rows',
    level: 'repeatable-read',
    prompt:
      'Two doctors are on call, and one must stay. Their lines can fall in 20 orders. How many go wrong?',
  }),
  defineExploration({
    id: 'both-add',
    title: 'Both add 10, every order',
    summary:
      'Each reads a number, adds 10 and writes it back. At the default level one addition is lost.',
    case: 'lost-update',
    level: 'read-committed',
    prompt: 'x is 50, and two people add 10 to it. In how many of 20 orders does it end as 70?',
  }),
  defineExploration({
    id: 'both-add-mysql',
    title: 'Both add 10, in MySQL',
    summary: 'At repeatable read, its default, MySQL loses an addition and reports no error.',
    case: 'lost-update',
    system: 'mysql-9',
    level: 'repeatable-read',
    prompt:
      'x is 50, and two people add 10 to it, in MySQL at repeatable read. In how many of 20 orders does it end as 70?',
  }),
  defineExploration({
    id: 'report-orders',
    title: 'Two and a report, every order',
    summary:
      'One pays in, one takes out, and a third prints a report. In 3 of 20 orders that is wrong.',
    case: 'read-only',
    level: 'repeatable-read',
    prompt:
      'Ann pays in, Bob takes out, and Cleo prints a report. Can a report that changes nothing make an order go wrong?',
  }),
  doctorsLevels,
  ...customScenarios,
  defineInterleaving({
    id: 'both-leave',
    title: 'Two doctors, turn by turn',
    summary: 'Each looks at the rows as they were when it began, and each leaves.',
    case: 'doctors-rows',
    system: 'postgresql-15',
    level: 'repeatable-read',
    order: '121212',
    labels: { start: 0, both: 2, 'first-leaves': 3, 'both-leave': 4, end: 6 },
    poster: 'both-leave',
  }),
  defineInterleaving({
    id: 'after-her-commit',
    title: 'Ann commits, and Bob does not see it',
    summary: 'Ann has left and committed. Bob’s snapshot is older, so he leaves as well.',
    case: 'doctors-rows',
    system: 'postgresql-15',
    level: 'repeatable-read',
    order: '121122',
    phases: { 'both read': 'start', 'Ann writes': 'first-leaves', 'Bob writes': 'both-leave' },
    labels: { start: 0, both: 2, 'first-leaves': 3, committed: 4, 'both-leave': 5, end: 6 },
    poster: 'committed',
  }),
  defineInterleaving({
    id: 'one-is-stopped',
    title: 'The same at serializable',
    summary: 'PostgreSQL sees that each has read what the other writes, and stops one of them.',
    case: 'doctors-rows',
    system: 'postgresql-15',
    level: 'serializable',
    order: '121212',
    labels: { start: 0, both: 2, stopped: 6 },
    poster: 'stopped',
  }),
  defineInterleaving({
    id: 'fifty-plus-ten',
    title: '50 + 10 = 70',
    summary: 'MariaDB at its default level: reads see the old rows, and writes the newest.',
    case: 'fifty-plus-ten',
    system: 'mariadb-10.11',
    level: 'repeatable-read',
    order: '122111',
    phases: { '1 reads': 'start', '2 writes': 2, '1 writes': 'adds' },
    labels: { start: 0, read: 1, 'other-adds': 3, adds: 4, seventy: 5 },
    poster: 'seventy',
  }),
  defineInterleaving({
    id: 'read-twice',
    title: 'One row, read twice',
    summary: 'At read committed each line sees what is committed by then, so the answers differ.',
    case: 'non-repeatable',
    system: 'postgresql-15',
    level: 'read-committed',
    order: '12211',
    labels: { start: 0, read: 1, again: 4 },
    poster: 'again',
  }),
  defineInterleaving({
    id: 'dirty-read',
    title: 'A read of what is taken back',
    summary: 'At read uncommitted one is told a value that never was.',
    case: 'dirty-read',
    system: 'mariadb-10.11',
    level: 'read-uncommitted',
    order: '1212',
    labels: { start: 0, dirty: 2, 'taken-back': 3 },
    poster: 'taken-back',
  }),
  defineInterleaving({
    id: 'lock-too-late',
    title: 'The lock that comes too late',
    summary: 'Both lock the room before they look. At repeatable read both still book it.',
    case: 'booking-parent',
    system: 'postgresql-15',
    level: 'repeatable-read',
    order: '12111222',
    phases: { locks: 'start', 'Ann books': 3, 'Bob books': 'free' },
    labels: { start: 0, locked: 1, waits: 2, booked: 4, late: 5, free: 6, twice: 8 },
    poster: 'free',
  }),
  defineInterleaving({
    id: 'no-report',
    title: 'Two accounts, and nobody looks',
    summary: 'Whatever order their lines are sent in, it is as if one had come after the other.',
    case: 'read-only',
    system: 'postgresql-15',
    level: 'repeatable-read',
    txnCount: 2,
    order: '2122',
    labels: { start: 0, read: 1, paid: 2, end: 4 },
    poster: 'end',
  }),
  defineInterleaving({
    id: 'report',
    title: 'The report that ruins it',
    summary: 'The same lines, and somebody who only reads. Now no order explains what was seen.',
    case: 'read-only',
    system: 'postgresql-15',
    level: 'repeatable-read',
    order: '21322',
    phases: { 'Bob reads': 'start', deposit: 'paid', report: 'report', 'Bob writes': 4 },
    labels: { start: 0, paid: 2, report: 3, end: 5 },
    poster: 'end',
  }),
  defineInterleaving({
    id: 'two-in-a-row',
    title: 'The report at serializable',
    summary:
      'PostgreSQL notes who has read what others then change. Two in a row, and one must go.',
    case: 'read-only',
    system: 'postgresql-15',
    level: 'serializable',
    order: '2132',
    labels: { start: 0, one: 2, two: 4 },
    poster: 'two',
  }),
  sixModels,
];
