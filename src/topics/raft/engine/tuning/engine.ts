import { createEngineTables } from '../../../../lab/engine-tables.ts';
import { inTime, outageOf, type Tuning } from './advice.ts';

export const PHASES = ['well', 'silent', 'stands', 'leads', 'writes'] as const;
export type Phase = (typeof PHASES)[number];

export interface TuningState {
  readonly tuning: Tuning;
  readonly phase: Phase;
}

/** Milliseconds since A was last heard of, if B has the shortest patience that there is. */
export function timeOf({ tuning, phase }: TuningState): number {
  const { stands, election, firstCommit } = outageOf(tuning);
  const [earliest] = stands;
  return {
    well: 0,
    silent: 0,
    stands: earliest,
    leads: earliest + election,
    writes: earliest + election + firstCommit,
  }[phase];
}

const nextPhase = (phase: Phase) => PHASES[PHASES.indexOf(phase) + 1];

function caption({ tuning, phase }: TuningState): string {
  const { stands, election, firstCommit } = outageOf(tuning);
  const [earliest, latest] = stands;
  switch (phase) {
    case 'well':
      return `A leads, and says so every ${inTime(tuning.heartbeat)}.`;
    case 'silent':
      return 'A falls silent. Nobody can tell yet whether it is dead, or only late.';
    case 'stands':
      return `B has heard nothing for ${inTime(earliest)}, and wants to lead. Each waits for a time of its own, ${inTime(latest)} at most, so that they seldom stand together.`;
    case 'leads':
      return `C has written down its vote, and B leads after ${inTime(election)} more.`;
    case 'writes':
      return `B has committed an entry of its own, and writes go on. They stood still for ${inTime(earliest + election + firstCommit)} to ${inTime(latest + election + firstCommit)}.`;
  }
}

const { engine } = createEngineTables<Tuning, TuningState, { readonly kind: Phase }>();

/** What happens when a leader dies, and how long it takes. */
export const tuningEngine = engine({
  init: (tuning) => ({ tuning, phase: 'well' }),
  actions: {
    next: {
      refusal: ({ phase }) => (nextPhase(phase) ? null : 'All is well again.'),
      label: ({ phase }) => (phase === 'well' ? 'Pull the plug of A' : 'Go on'),
      apply({ tuning, phase }) {
        const next = nextPhase(phase)!;
        return { state: { tuning, phase: next }, events: [{ kind: next }] };
      },
    },
  },
  events: { leads: { mark: ['B leads', 'accent'] } },
  stepSizes: { phase: 'Phase' },
  isLinear: true,
  caption,
});
