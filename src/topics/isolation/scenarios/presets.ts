import { type AnyScenario, defineScenario } from '#core/engine.ts';
import {
  getPlannedAction,
  type SimulatorConfig,
  simulatorEngine,
} from '../engine/simulator/engine.ts';
import { defineSettings } from './settings.ts';

interface PresetOptions extends Pick<AnyScenario, 'id' | 'title' | 'summary'> {
  /** ID in `CASES`. */
  readonly case: string;
  readonly level: string;
  readonly order: string;
  readonly settings?: Partial<Pick<SimulatorConfig, 'system' | 'again'>>;
  /** Levels at which the finished run is repeated, one per frame. */
  readonly laterLevels?: readonly string[];
  /** Frame index of each label. The last label is the poster. */
  readonly labels: Readonly<Record<string, number>>;
  readonly phases: NonNullable<AnyScenario['phases']>;
  /** Kind of the article's figure; absent if only the simulator has the preset. */
  readonly figure?: 'Sessions' | 'Interleavings';
  /** Whether the figure of the doctors without their SQL can show the preset too. */
  readonly hasDoctorsFigure?: boolean;
}

function definePreset(options: PresetOptions): AnyScenario {
  const { id, title, summary, level, order, laterLevels = [], labels, phases, figure } = options;
  const system = 'postgresql-15';
  return defineScenario(simulatorEngine, {
    id,
    title,
    summary,
    config: { id: options.case, system, level, again: false, order, ...options.settings },
    ...defineSettings(order, laterLevels.length > 0),
    course(state, { actionCount, hasDeviated }) {
      const next = hasDeviated ? undefined : laterLevels[actionCount - order.length];
      const isPreset = !state.setup.own && !state.setup.fix;
      return next && isPreset
        ? { type: 'configure', system, level: next, again: false }
        : getPlannedAction(state);
    },
    selectCourse: ({ hasOwnSettings }) => (hasOwnSettings ? getPlannedAction : null),
    maxFrames: 1000,
    labels: Object.fromEntries(
      Object.entries(labels).map(([name, at]) => [
        name,
        ({ index }: { readonly index: number }) => index === at,
      ]),
    ),
    phases,
    figures: [
      ...(figure ? [figure] : []),
      'Simulator',
      ...(options.hasDoctorsFigure ? ['Doctors'] : []),
    ],
    isVariant: !figure,
    poster: Object.keys(labels).at(-1)!,
  });
}

/** Presets of the simulator. The article's opening figure loads only these scenarios. */
export const presetScenarios: readonly AnyScenario[] = [
  definePreset({
    id: 'write-skew',
    title: 'Write skew: two doctors on call',
    summary:
      'Both transactions count two doctors on call, and each takes a different one off call.',
    case: 'doctors',
    level: 'repeatable-read',
    order: '121212',
    labels: { read: 2, 'first-write': 3, end: 6, 'second-write': 4 },
    phases: { 'both read': 0, 'both write': 3, 'both commit': 5 },
    figure: 'Sessions',
    hasDoctorsFigure: true,
  }),
  definePreset({
    id: 'serial-run',
    title: 'A serial run',
    summary: 'T2 starts after T1 has committed, so T2 counts one doctor and leaves Bob on call.',
    case: 'doctors',
    level: 'read-committed',
    order: '111222',
    labels: { read: 1, write: 2, committed: 3, 'second-read': 4, skipped: 5, end: 6 },
    phases: { 'T1 runs': 0, 'T2 runs': 4 },
    figure: 'Sessions',
    hasDoctorsFigure: true,
  }),
  definePreset({
    id: 'non-repeatable-read',
    title: 'Non-repeatable read',
    summary: 'At read committed each statement takes a new snapshot, so T1 reads 1 and then 2.',
    case: 'non-repeatable',
    level: 'read-committed',
    order: '12211',
    labels: { read: 1, write: 2, committed: 3, reread: 4, end: 5 },
    phases: { 'T1 reads': 0, 'T2 writes': 2, 'T1 reads again': 4 },
    figure: 'Sessions',
  }),
  definePreset({
    id: 'snapshot-read',
    title: 'One snapshot per transaction',
    summary: 'At repeatable read T1 keeps its first snapshot, so both of its reads return 1.',
    case: 'non-repeatable',
    level: 'repeatable-read',
    order: '12211',
    labels: { committed: 3, reread: 4 },
    phases: { 'T1 reads': 0, 'T2 writes': 2, 'T1 reads again': 4 },
    figure: 'Sessions',
  }),
  definePreset({
    id: 'lost-update',
    title: 'Lost update, with a row lock wait',
    summary: 'Both transactions read 50 and write 60, so one increment is lost.',
    case: 'lost-update',
    level: 'read-committed',
    order: '121212',
    labels: { read: 2, locked: 3, waits: 4, overwritten: 5, end: 6 },
    phases: { 'both read': 0, 'both write': 3, 'both commit': 5 },
    figure: 'Sessions',
  }),
  definePreset({
    id: 'lost-update-prevented',
    title: 'Snapshot isolation prevents a lost update',
    summary:
      'PostgreSQL aborts the second writer of the row, whose retry then reads the new value.',
    case: 'lost-update',
    level: 'repeatable-read',
    order: '121212',
    settings: { again: true },
    labels: { end: 8, aborted: 5 },
    phases: { 'both read': 0, 'both write': 3, 'T2 retries': 6 },
    figure: 'Sessions',
  }),
  definePreset({
    id: 'write-skew-levels',
    title: 'Write skew at each isolation level',
    summary: 'Of 20 interleavings, 18 leave no doctor on call. Only serializable prevents that.',
    case: 'doctors',
    level: 'read-committed',
    order: '121212',
    laterLevels: ['repeatable-read', 'serializable'],
    labels: { serializable: 8, 'read-committed': 6, 'repeatable-read': 7 },
    phases: { 'one interleaving': 0, 'three levels': 6 },
    figure: 'Interleavings',
  }),
  definePreset({
    id: 'write-skew-prevented',
    title: 'SSI prevents write skew',
    summary: 'At serializable, PostgreSQL finds two rw-dependencies in a row and aborts T2.',
    case: 'doctors',
    level: 'serializable',
    order: '121212',
    settings: { again: true },
    labels: { read: 2, first: 3, committed: 5, aborted: 6, retried: 7, end: 9, second: 4 },
    phases: { 'both read': 0, 'both write': 3, abort: 6, retry: 7 },
    figure: 'Sessions',
  }),
  definePreset({
    id: 'phantom-booking',
    title: 'Phantom: a double booking',
    summary: 'Both transactions find no booking for the slot, and each inserts one.',
    case: 'booking',
    level: 'repeatable-read',
    order: '121212',
    labels: { read: 2, end: 6, inserted: 4 },
    phases: { 'both read': 0, 'both insert': 3, 'both commit': 5 },
    figure: 'Sessions',
  }),
  definePreset({
    id: 'locked-booking',
    title: 'A booking that locks the parent row',
    summary: 'T2 waits for the lock on the room’s row, and then finds T1’s booking.',
    case: 'booking-parent',
    level: 'read-committed',
    order: '12111222',
    labels: { found: 6, end: 8, waits: 2 },
    phases: { 'both lock': 0, 'T1 books': 3, 'T2 checks': 6 },
    figure: 'Sessions',
  }),
  definePreset({
    id: 'innodb-repeatable-read',
    title: 'Repeatable read in MySQL',
    summary: 'InnoDB reads from the snapshot but updates the newest version, so 50 + 10 gives 70.',
    case: 'fifty-plus-ten',
    level: 'repeatable-read',
    order: '122111',
    settings: { system: 'mysql-9' },
    labels: { read: 1, committed: 3, updated: 4, reread: 5, end: 6 },
    phases: { 'T1 reads': 0, 'T2 adds': 2, 'T1 adds': 4 },
    figure: 'Sessions',
  }),
  definePreset({
    id: 'read-skew',
    title: 'Read skew',
    summary: 'A report reads one account before a transfer, and the other account after it.',
    case: 'read-skew',
    level: 'read-committed',
    order: '122211',
    labels: { end: 6 },
    phases: { 'T1 reads x': 0, 'T2 transfers': 2, 'T1 reads y': 5 },
  }),
  definePreset({
    id: 'uncommitted-read',
    title: 'Dirty read',
    summary: 'At read uncommitted, T2 reads a value that T1 then rolls back.',
    case: 'dirty-read',
    level: 'read-uncommitted',
    order: '1212',
    settings: { system: 'mysql-9' },
    labels: { dirty: 2 },
    phases: { 'T1 writes': 0, 'T2 reads': 2, rollback: 3 },
  }),
  definePreset({
    id: 'row-lock-deadlock',
    title: 'Deadlock',
    summary: 'Each transaction waits for a row that the other has locked, so one is aborted.',
    case: 'deadlock',
    level: 'read-committed',
    order: '121212',
    labels: { waits: 3 },
    phases: { 'both lock': 0, 'both wait': 3 },
  }),
];
