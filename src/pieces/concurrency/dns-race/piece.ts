import { definePiece } from '../../kit/piece.ts';
import { createPieceTables, indexFields } from '../../kit/tables.ts';
import listing from './listing.ts';
import pars from './pars.json' with { type: 'json' };

export interface RaceConfig {
  readonly workers: number;
  readonly maxPlans: number;
  /** Least difference in number at which a clean-up deletes a plan. */
  readonly minAge: number;
  /**
   * `recheck`: `apply` compares again. `spare`: the active plan is not deleted. `rollback`: `apply`
   * needs an active plan that exists.
   */
  readonly rule: 'none' | 'recheck' | 'spare' | 'rollback';
}

export interface RaceState {
  readonly config: RaceConfig;
  /** Numbers of the newest plan, and of the newest that a worker has taken; 0 for none. */
  readonly latest: number;
  readonly taken: number;
  /** Plan in DNS, and the highest that ever was; 0 for none. */
  readonly active: number;
  readonly highest: number;
  readonly deleted: readonly number[];
  /** By worker: its plan, and whether it has applied that; `null` while it is idle. */
  readonly workers: readonly ({ readonly plan: number; readonly hasApplied: boolean } | null)[];
}

const { row, engine } = createPieceTables<RaceConfig, RaceState, 'gone'>();
const WORKER = indexFields('worker');
export const getName = (worker: number): string => 'ABC'[worker]!;
export const isDown = ({ active, deleted }: RaceState): boolean => deleted.includes(active);

export const raceEngine = engine({
  init: (config) => ({
    config,
    latest: 0,
    taken: 0,
    active: 0,
    highest: 0,
    deleted: [],
    workers: Array(config.workers).fill(null),
  }),
  indexBounds: ({ workers }) => ({ worker: workers.length }),
  introduction: () =>
    'A plan is a numbered list of IP addresses. Workers apply new plans to DNS, and delete old plans.',
  actions: {
    plan: {
      refusals: ({ latest, config }) => [
        latest === config.maxPlans && 'This model has no further plans.',
      ],
      label: () => 'The planner creates a plan',
      changes: ({ latest }) => ({ latest: latest + 1 }),
      consequence: ({ latest }) => `Plan ${latest} waits for a worker to apply it.`,
    },
    take: row(WORKER, {
      refusals: ({ workers, taken, latest }, { worker }) => [
        workers[worker] && `Worker ${getName(worker)} is busy.`,
        taken === latest && 'No plan is waiting.',
      ],
      label: (_, { worker }) => `Worker ${getName(worker)} checks the next plan`,
      changes: ({ workers, taken }, { worker }) => ({
        taken: taken + 1,
        workers: workers.with(worker, { plan: taken + 1, hasApplied: false }),
      }),
      consequence(state) {
        const { config, taken, highest } = state;
        return config.rule === 'rollback' && isDown(state)
          ? `Plan ${taken} cannot be applied, so the DNS record stays empty.`
          : `Plan ${taken} is ${taken > highest ? '' : 'not '}newer than every plan applied so far.`;
      },
    }),
    apply: row(WORKER, {
      refusals: (state, { worker }) => [
        state.workers[worker]?.hasApplied !== false &&
          `Worker ${getName(worker)} has nothing to apply.`,
        state.config.rule === 'rollback' &&
          isDown(state) &&
          'The plan in use has been deleted, which blocks all further updates in this model.',
      ],
      label: ({ workers }, { worker }) =>
        `Worker ${getName(worker)} applies plan ${workers[worker]?.plan}`,
      changes({ config, workers, deleted, highest }, { worker }) {
        const { plan } = workers[worker]!;
        if (deleted.includes(plan) || (config.rule === 'recheck' && plan < highest))
          return { workers: workers.with(worker, null) };
        return {
          active: plan,
          highest: Math.max(highest, plan),
          workers: workers.with(worker, { plan, hasApplied: true }),
        };
      },
      consequence({ workers, active, highest }, { worker }) {
        if (!workers[worker]) return 'The write is rejected, because the plan is outdated.';
        return active < highest
          ? `This replaces the newer plan ${highest}, because the worker does not check again.`
          : `The DNS record now has the addresses of plan ${active}.`;
      },
    }),
    clean: row(WORKER, {
      refusals: ({ workers }, { worker }) => [
        !workers[worker]?.hasApplied && `Worker ${getName(worker)} has applied nothing.`,
      ],
      label: (_, { worker }) => `Worker ${getName(worker)} deletes old plans`,
      changes: ({ config, workers, deleted, active, latest }, { worker }) => ({
        workers: workers.with(worker, null),
        deleted: Array.from({ length: latest }, (_, i) => i + 1).filter(
          (plan) =>
            deleted.includes(plan) ||
            (workers[worker]!.plan - plan >= config.minAge &&
              !(config.rule === 'spare' && plan === active)),
        ),
      }),
      consequence: (state) =>
        isDown(state)
          ? `Plan ${state.active} was in use, because a check had become outdated.`
          : `Plan ${state.active} is in use and remains, so clients can still connect.`,
      kind: (state) => (isDown(state) ? 'gone' : null),
    }),
  },
  events: {
    apply: { mark: ['a plan is applied', 'active'] },
    gone: { mark: ['empty DNS record', 'danger'] },
  },
  invariants: {
    'active-plan-exists': (state) => (isDown(state) ? 'The DNS record is empty.' : null),
  },
});

export const CONFIG: RaceConfig = { workers: 2, maxPlans: 5, minAge: 2, rule: 'none' };
const [A, B, PLAN] = [0, 1, { type: 'plan' } as const];
const RACE = {
  slow: [PLAN, PLAN, PLAN, { type: 'take', worker: A }],
  newest: (['take', 'apply', 'clean', 'take', 'apply'] as const).map((type) => ({
    type,
    worker: B,
  })),
  old: [{ type: 'apply', worker: A }],
} as const;
const CLEAN = [{ type: 'clean', worker: B }] as const;
const GAME = {
  lesson: 'A check protects an action only if nothing can change between the two.',
  goal: 'Make a worker delete the plan that is in use.',
  rules:
    'A worker checks the next plan, applies it, and then deletes every plan whose number is at least two lower. Each action is one move.',
  initialCaption: 'There is no plan yet. Create one.',
  isWon: isDown,
  goalPhrase: { imperative: 'Empty the record', past: 'Emptied the record' },
  explanation:
    'Every check was correct when it was made. But between one worker’s check and its write, a different worker applied a newer plan.',
  shareText: ({ active, highest }: RaceState) => `plan ${highest} ⏪ plan ${active} 🗑️`,
};

export default definePiece({
  ...listing,
  figureTitle: 'Two workers, one DNS record',
  engine: raceEngine,
  runs: {
    'dns-race': {
      title: 'The race',
      phases: { 'A checks': 0, 'B overtakes': 'slow', 'A applies': 'newest' },
      config: CONFIG,
      script: { ...RACE, gone: CLEAN },
      isNarrated: true,
      opening: {
        from: 'newest',
        prompt:
          'Worker A checked plan 1, a list of addresses, and stalled. B applied plan 3. What if A continues?',
        buttonLabel: 'Let A continue',
      },
      expectedViolations: ['active-plan-exists'],
      next: { buttonLabel: 'Use compare-and-set', scenario: 'dns-race-recheck', from: 9 },
      poster: 'gone',
    },
    'dns-race-rollback': {
      title: 'No automatic recovery',
      phases: { 'A checks': 0, 'B overtakes': 'slow', 'empty record': 'gone' },
      summary:
        'Deleting the plan in use blocks all further updates in this model, so plan 4 cannot be applied.',
      config: { ...CONFIG, rule: 'rollback' },
      script: { ...RACE, gone: CLEAN, stuck: [PLAN, { type: 'take', worker: B }] },
      expectedViolations: ['active-plan-exists'],
      poster: 'stuck',
    },
    'dns-race-recheck': {
      title: 'Compare-and-set',
      phases: { 'A checks': 0, 'B overtakes': 'slow', 'A applies': 'newest' },
      summary: 'The same steps, but a worker checks and applies its plan atomically.',
      config: { ...CONFIG, rule: 'recheck' },
      script: { ...RACE, safe: CLEAN },
      nextPage: { buttonLabel: 'Break it yourself', path: '/play/pieces/take-it-down/' },
      poster: 'old',
    },
  },
  pars,
  games: [
    { ...GAME, id: 'take-it-down', title: 'Empty the DNS record', config: CONFIG },
    {
      ...GAME,
      id: 'three-workers',
      title: 'Empty the DNS record with three workers',
      config: { ...CONFIG, workers: 3 },
    },
  ],
  check: {
    coverage: 'partial',
    part: 'the states and the shortest failure',
    reference: 'a TLA+ specification',
    result:
      'With two workers and five plans, this simulation reaches the same number of states, 495, as the model checker TLC finds in the specification AwsDNSRace.tla.',
    limits:
      'Both are models of AWS’s public account, not of its code. The comparison covers neither the fixes nor a third worker.',
  },
  proof: {
    countText: '495 states',
    summary: 'of the DNS race are counted by both our search and the model checker TLC',
    method:
      'AwsDNSRace.tla is Murat Demirbas’s specification of the race, after W. Younas, with two workers and five plans. TLC searched all its states, and our search does the same for our simulation. The specification has no check for “newer”; our check never fails, so it does not change the count. It is a model of AWS’s public account, and not of its code.',
    referenceHeading: 'TLC',
    engineHeading: 'Our simulation',
    command: 'npx vitest run src/pieces/concurrency/dns-race',
  },
});
