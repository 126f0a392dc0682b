import type { CourseContext } from '#core/engine.ts';
import { definePiece } from '../../kit/piece.ts';
import { getVerdict, type VerifierState, verifierEngine } from './engine.ts';
import listing from './listing.ts';
import { configSchema, findGuard, LINE, type VerifierConfig } from './verifier.ts';

type AtFrame = { readonly state: VerifierState };

const CONFIG: VerifierConfig = { kernel: '6.18', width: 1 };
const MODULO = findGuard('r2 %= 60');

/** Defines a run that verifies the modulo and, if that is rejected, the given guard. */
function defineRun(title: string, replacement: string) {
  const guard = findGuard(replacement);
  return {
    title,
    summary: `The verifier checks a read after “r2 %= 60”, and then after “${replacement}”.`,
    config: CONFIG,
    configSchema,
    course(state: VerifierState, { hasDeviated }: CourseContext) {
      const verdict = getVerdict(state);
      if (!verdict) return { type: 'verify' } as const;
      const isEditDue = verdict === 'rejected' && state.choice === 0 && !hasDeviated;
      return isEditDue ? ({ type: 'edit', guard } as const) : null;
    },
    labels: {
      modulo: ({ state }: AtFrame) => state.steps > LINE.guard,
      verdict: ({ state }: AtFrame) => getVerdict(state) !== null,
      edited: ({ state }: AtFrame) => state.choice !== 0,
      guarded: ({ state }: AtFrame) => state.choice !== 0 && state.steps > LINE.guard,
      end: ({ state }: AtFrame) => state.choice !== 0 && getVerdict(state) !== null,
    },
    phases: { modulo: 0, comparison: 'edited' },
    poster: 'end',
  };
}

export default definePiece({
  ...listing,
  figureTitle: 'Verifying a read from a buffer',
  hidesPresets: true,
  engine: verifierEngine,
  runs: {
    'ebpf-verifier-accepted': {
      title: 'A comparison, then a modulo',
      summary: 'The verifier checks a read after “if r2 > 63”, and then after “r2 %= 60”.',
      config: { ...CONFIG, startsWithComparison: true },
      configSchema,
      course(state: VerifierState, { hasDeviated }: CourseContext) {
        if (!getVerdict(state)) return { type: 'verify' } as const;
        return state.choice === MODULO || hasDeviated
          ? null
          : ({ type: 'edit', guard: MODULO } as const);
      },
      labels: {
        guarded: ({ state }: AtFrame) => state.steps > LINE.guard,
        verdict: ({ state }: AtFrame) => getVerdict(state) !== null,
        edited: ({ state }: AtFrame) => state.choice === MODULO,
        modulo: ({ state }: AtFrame) => state.choice === MODULO && state.steps > LINE.guard,
        end: ({ state }: AtFrame) => state.choice === MODULO && getVerdict(state) !== null,
      },
      phases: { comparison: 0, modulo: 'edited' },
      poster: 'end',
      storyPause: 'verdict',
      isNarrated: true,
      opening: {
        from: 'verdict',
        prompt:
          'Line 3 checks the index, so the verifier accepts the program. Will it accept an equally safe modulo?',
        buttonLabel: 'Try a modulo',
      },
    },
    'ebpf-verifier': {
      ...defineRun('Modulo, then a comparison', 'if r2 > 63'),
      poster: 'verdict',
      opening: {
        from: 0,
        prompt:
          'The index i % 60 always fits into the 64-byte buffer. What does the verifier need to accept it?',
        buttonLabel: 'Run the verifier',
      },
    },
    'ebpf-verifier-off-by-one': defineRun('Off by one', 'if r2 > 64'),
    'ebpf-verifier-signed': defineRun('A signed comparison', 'if r2 s> 63'),
  },
  check: {
    coverage: 'default-run',
    reference: 'the verifiers of Linux 6.18 and 7.3',
    result:
      'We submitted all six guards to Linux 7.3 with both read sizes, and to Linux 6.18 with the 1-byte read. In all 18 cases, the signed bounds of r2, the verdict, the rejected instruction and the error message match.',
    limits:
      'The programs were loaded with privileges, and never run. The simulation omits unsigned bounds, known bits and the pruning of paths. We did not compare the order in which paths are checked.',
  },
});
