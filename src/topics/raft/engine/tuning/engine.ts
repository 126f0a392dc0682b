import { createEngineTables } from '#core/engine-tables.ts';
import { estimateOutage, formatDuration, type Tuning } from './advice.ts';

/** Failover phases: healthy, A has failed, B campaigns, B is elected, writes resume. */
export const PHASES = ['well', 'silent', 'stands', 'leads', 'writes'] as const;
export type Phase = (typeof PHASES)[number];

export interface TuningState {
  readonly tuning: Tuning;
  readonly phase: Phase;
}

/** Returns the time since A’s last heartbeat, assuming that B draws the shortest timeout. */
export function getElapsedMs({ tuning, phase }: TuningState): number {
  const { timeoutRange, election, firstCommit } = estimateOutage(tuning);
  const [earliest] = timeoutRange;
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
  const { timeoutRange, election, firstCommit } = estimateOutage(tuning);
  const [earliest, latest] = timeoutRange;
  switch (phase) {
    case 'well':
      return `A leads, and says so every ${formatDuration(tuning.heartbeat)}.`;
    case 'silent':
      return 'A falls silent. Nobody can tell yet whether it is dead, or only late.';
    case 'stands':
      return `B has heard nothing for ${formatDuration(earliest)}, and wants to lead. Each waits for a time of its own, ${formatDuration(latest)} at most, so that they seldom stand together.`;
    case 'leads':
      return `B collects a majority of the votes, which takes ${formatDuration(election)} more, and leads.`;
    case 'writes':
      return `B has committed an entry of its own, and writes go on after ${formatDuration(earliest + election + firstCommit)}. Had B drawn the longest timeout, it would be ${formatDuration(latest + election + firstCommit)}.`;
  }
}

const { engine } = createEngineTables<Tuning, TuningState, { readonly kind: Phase }>();

/** Linear engine that steps through the phases of a leader failover. */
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
