import * as v from 'valibot';
import { createScriptedCourse, defineScenario } from '#core/engine.ts';
import { createEngineTables } from '#core/engine-tables.ts';
import { formatInteger } from '#core/format.ts';
import { CURE_IDS, CURE_STOP, CURES, type CureId, getCureSettings } from '../engine/cures.ts';
import { type Cohort, countCohorts } from '../engine/measure.ts';
import { findRecoveryTime, sumCohorts } from '../engine/outcome.ts';
import { simulate } from '../engine/simulation.ts';

/** Range of seconds that a row shows. */
export const SHOWN_SECONDS = { from: 7, to: 37 } as const;
/** Time of the last arrival: late enough that all shown callers meet the full load. */
const UNTIL_MS = 48_000;
export const MAX_ROWS = 5;
const MAX_PICKS = 40;

export interface CureRow {
  readonly cure: CureId;
  /** Cohorts of the shown seconds. */
  readonly cohorts: readonly Cohort[];
  /** Seconds from the end of the stop until recovery; `null` if there is none. */
  readonly recoveryTime: number | null;
  /** Callers of the shown seconds since the stop began. */
  readonly total: Cohort;
}

export interface CuresState {
  readonly seed: number;
  /** The row without a cure, and those of the latest picks. */
  readonly rows: readonly CureRow[];
  readonly pickCount: number;
}

function simulateRow(cure: CureId, seed: number): CureRow {
  const trace = simulate(getCureSettings({ ...CURES[cure].change, until: UNTIL_MS }), seed);
  const cohorts = countCohorts(trace, 1000).slice(0, SHOWN_SECONDS.to);
  return {
    cure,
    cohorts: cohorts.slice(SHOWN_SECONDS.from),
    recoveryTime: findRecoveryTime(cohorts.slice((CURE_STOP.at + CURE_STOP.duration) / 1000)),
    total: sumCohorts(cohorts.slice(CURE_STOP.at / 1000)),
  };
}

/** Returns the time to recovery, and the number of requests lost until the end of the run. */
export function describeOutcome({ recoveryTime, total }: CureRow): readonly [string, string] {
  const lost = total.arrived - total.answered;
  if (recoveryTime === null) return ['never back', formatInteger(lost)];
  return [recoveryTime ? `back after ${recoveryTime} s` : 'back at once', formatInteger(lost)];
}

const { row, engine } = createEngineTables<
  null,
  CuresState,
  { readonly kind: 'recovery' | 'failure' }
>();

export const curesEngine = engine({
  init: (_, seed) => ({ seed, rows: [simulateRow('none', seed)], pickCount: 0 }),
  actions: {
    cure: row(
      { cure: v.picklist(CURE_IDS) },
      {
        candidates: () => CURE_IDS.map((cure) => ({ cure })),
        refusal({ rows, pickCount }, { cure }) {
          if (rows.some((each) => each.cure === cure)) return 'That one is in the picture.';
          return pickCount < MAX_PICKS ? null : `One run takes ${MAX_PICKS} cures. Go back a few.`;
        },
        label: (_, { cure }) => CURES[cure].label,
        apply({ seed, rows, pickCount }, { cure }) {
          const added = simulateRow(cure, seed);
          const kept = rows.length < MAX_ROWS ? rows : rows.toSpliced(1, 1);
          return {
            state: { seed, rows: [...kept, added], pickCount: pickCount + 1 },
            events: [{ kind: added.recoveryTime === null ? 'failure' : 'recovery' }],
          };
        },
      },
    ),
  },
  events: { recovery: { mark: ['Comes back', 'fresh'] }, failure: { mark: ['Stuck', 'danger'] } },
  caption({ rows }) {
    const last = rows.at(-1)!;
    const [recovery, loss] = describeOutcome(last);
    return `${CURES[last.cure].explanation} It is ${recovery}, and loses ${loss} of its callers.`;
  },
});

const STORY: readonly CureId[] = [
  'backoff',
  'budget',
  'deadline',
  'newest-first',
  'codel',
  'codel-newest-first',
  'standing-newest-first',
];
const CHOICES = ['Yes, within seconds', 'Yes, but slowly', 'No, it never comes back'] as const;
/** Longest recovery, in seconds, that counts as the first choice. */
const QUICK_SECONDS = 10;

const cures = defineScenario(curesEngine, {
  id: 'cures',
  title: 'Pick a cure',
  summary:
    'The same callers meet the same stop under one cure after another. Some well-known ones change nothing.',
  config: null,
  course: createScriptedCourse(STORY.map((cure) => ({ type: 'cure', cure }) as const)),
  maxFrames: MAX_PICKS + 2,
  phases: { backoff: 'backoff', deadline: 'deadline', LIFO: 'newest-first', CoDel: 'codel' },
  labels: Object.fromEntries(
    ['none', ...STORY].map((cure) => [cure, ({ state }) => state.rows.at(-1)!.cure === cure]),
  ),
  questions: {
    backoff: {
      text: 'Backoff with jitter: is that enough to bring the server back?',
      at: 'none',
      reveal: 'backoff',
      choices: () => CHOICES,
      answer({ state }) {
        const { recoveryTime } = state.rows.at(-1)!;
        return CHOICES[recoveryTime === null ? 2 : recoveryTime > QUICK_SECONDS ? 1 : 0];
      },
    },
  },
  opening: {
    from: 'none',
    prompt:
      'Ten workers at 70 % load stop for three seconds, and are stuck. Give the same callers backoff with jitter: is that enough?',
    buttonLabel: 'Try backoff',
  },
  figures: ['Cures'],
  poster: 'newest-first',
});

export const cureScenarios = [cures];
