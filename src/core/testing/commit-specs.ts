import { assertLegal, type Engine } from '../engine.ts';

/**
 * Two specifications with published counts, for the search's own tests: TCommit and
 * TwoPhase of Gray and Lamport, "Consensus on Transaction Commit" (2006), as they are
 * in tlaplus/Examples. Every witness of an action is an action by itself, one that
 * changes nothing too, so that successors are counted as TLC counts them.
 */
export interface SpecRule<State> {
  readonly name: string;
  readonly isPerResourceManager: boolean;
  /** Returns the successor state; `null` if the action is not enabled. */
  apply(state: State, rm: number): State | null;
}

export interface SpecStep {
  readonly rule: string;
  /** Index of the resource manager; -1 for a step of the transaction manager. */
  readonly rm: number;
}

export type Phase = 'working' | 'prepared' | 'committed' | 'aborted';

/** The state of each resource manager. */
export interface TCommit {
  readonly rms: readonly Phase[];
}

export interface TwoPhase extends TCommit {
  readonly tm: 'init' | 'committed' | 'aborted';
  /** Whether the transaction manager has received Prepared, by resource manager. */
  readonly tmPrepared: readonly boolean[];
  /**
   * Whether Prepared was sent, by resource manager. The manager's own messages follow from `tm`.
   */
  readonly preparedSent: readonly boolean[];
}

const isPhase =
  (...phases: readonly Phase[]) =>
  (phase: Phase) =>
    phases.includes(phase);

const T_COMMIT: readonly SpecRule<TCommit>[] = [
  {
    name: 'Prepare',
    isPerResourceManager: true,
    apply: ({ rms }, rm) => (rms[rm] === 'working' ? { rms: rms.with(rm, 'prepared') } : null),
  },
  {
    name: 'Decide to commit',
    isPerResourceManager: true,
    apply: ({ rms }, rm) =>
      rms[rm] === 'prepared' && rms.every(isPhase('prepared', 'committed'))
        ? { rms: rms.with(rm, 'committed') }
        : null,
  },
  {
    name: 'Decide to abort',
    isPerResourceManager: true,
    apply: ({ rms }, rm) =>
      isPhase('working', 'prepared')(rms[rm]!) && !rms.some(isPhase('committed'))
        ? { rms: rms.with(rm, 'aborted') }
        : null,
  },
];

const setPhase = (state: TwoPhase, rm: number, phase: Phase): TwoPhase => ({
  ...state,
  rms: state.rms.with(rm, phase),
});

const TWO_PHASE: readonly SpecRule<TwoPhase>[] = [
  {
    name: 'TMRcvPrepared',
    isPerResourceManager: true,
    apply: (state, rm) =>
      state.tm === 'init' && state.preparedSent[rm]
        ? { ...state, tmPrepared: state.tmPrepared.with(rm, true) }
        : null,
  },
  {
    name: 'TMCommit',
    isPerResourceManager: false,
    apply: (state) =>
      state.tm === 'init' && state.tmPrepared.every(Boolean) ? { ...state, tm: 'committed' } : null,
  },
  {
    name: 'TMAbort',
    isPerResourceManager: false,
    apply: (state) => (state.tm === 'init' ? { ...state, tm: 'aborted' } : null),
  },
  {
    name: 'RMPrepare',
    isPerResourceManager: true,
    apply: (state, rm) =>
      state.rms[rm] === 'working'
        ? { ...setPhase(state, rm, 'prepared'), preparedSent: state.preparedSent.with(rm, true) }
        : null,
  },
  {
    name: 'RMChooseToAbort',
    isPerResourceManager: true,
    apply: (state, rm) => (state.rms[rm] === 'working' ? setPhase(state, rm, 'aborted') : null),
  },
  {
    name: 'RMRcvCommitMsg',
    isPerResourceManager: true,
    apply: (state, rm) => (state.tm === 'committed' ? setPhase(state, rm, 'committed') : null),
  },
  {
    name: 'RMRcvAbortMsg',
    isPerResourceManager: true,
    apply: (state, rm) => (state.tm === 'aborted' ? setPhase(state, rm, 'aborted') : null),
  },
];

type SpecEngine<State> = Engine<number, State, SpecStep, { readonly kind: 'step' }>;

/** Creates an engine whose configuration is the number of resource managers. */
function createSpecEngine<State extends TCommit>(
  init: (rms: number) => State,
  rules: readonly SpecRule<State>[],
): SpecEngine<State> {
  const applyStep = (state: State, { rule, rm }: SpecStep) =>
    rules.find(({ name }) => name === rule)?.apply(state, rm) ?? null;
  const engine: SpecEngine<State> = {
    init,
    enabled: (state) =>
      rules
        .flatMap(({ name, isPerResourceManager }) =>
          isPerResourceManager
            ? state.rms.map((_, rm) => ({ rule: name, rm }))
            : [{ rule: name, rm: -1 }],
        )
        .filter((step) => applyStep(state, step)),
    refusalReason: (state, step) =>
      applyStep(state, step) ? null : `${step.rule} is not enabled.`,
    step(state, step) {
      assertLegal(engine, state, step);
      return { state: applyStep(state, step)!, events: [{ kind: 'step' }] };
    },
    caption: ({ rms }) => `The resource managers are ${rms.join(', ')}.`,
    describe: (_, { rule, rm }) => `${rule}${rm < 0 ? '' : ` at ${rm}`}`,
    invariants: {
      TCConsistent: ({ rms }) =>
        rms.includes('committed') && rms.includes('aborted') ? 'One commits, one aborts.' : null,
    },
    markKinds: [],
    markKind: () => null,
    stepSizes: [{ id: 'step', label: 'Step' }],
    stepSize: () => 0,
  };
  return engine;
}

const createWorking = (rms: number): readonly Phase[] =>
  Array.from({ length: rms }, () => 'working');

export const tCommitEngine = createSpecEngine<TCommit>(
  (rms) => ({ rms: createWorking(rms) }),
  T_COMMIT,
);

const createFlags = (rms: number): readonly boolean[] => Array.from({ length: rms }, () => false);

export const twoPhaseEngine = createSpecEngine<TwoPhase>(
  (rms) => ({
    rms: createWorking(rms),
    tm: 'init',
    tmPrepared: createFlags(rms),
    preparedSent: createFlags(rms),
  }),
  TWO_PHASE,
);
