import { type ActionIn, createEngineTables } from '#core/engine-tables.ts';
import { formatInteger } from '#core/format.ts';
import { listOutcomes, type Subject } from '../engine/board-state.ts';
import { describeOutcomes } from '../engine/captions.ts';
import { isCorrectUncut, listBadCuts } from '../engine/cuts.ts';
import {
  applyEdit,
  describeEdit,
  type Edit,
  editSchema,
  findEditFault,
  listEdits,
} from '../engine/edits.ts';
import { toProgram } from '../engine/program.ts';
import { PROGRAM_COUNT } from '../engine/search.ts';

/** Game: edit a handler until no cut goes wrong, or as few as are possible. */

export interface MendConfig {
  /** Line that cannot be made idempotent; `null` if both can. */
  readonly lockedLine: 'order' | 'charge' | null;
}

export interface MendState {
  readonly config: MendConfig;
  readonly subject: Subject;
  readonly editCount: number;
  /** Whether the player has claimed that no program is better. */
  readonly hasConceded: boolean;
}

/** Number of edits after which a game without the provider's key reveals that it has no cure. */
const EDITS_BEFORE_PROOF = 3;
const LOCK_REASONS = {
  order: 'In this shop two orders may look the same, so no constraint can tell them apart.',
  charge: 'This provider takes no key.',
};

const countBadCuts = ({ program, faults }: Subject): number =>
  isCorrectUncut(program) ? listBadCuts(program, 'repeats', faults).length : Infinity;

export const isMended = ({ subject, hasConceded }: MendState): boolean =>
  hasConceded || countBadCuts(subject) === 0;

export function findMendFault({ config, subject }: MendState, edit: Edit): string | null {
  if (edit.kind === 'toggle' && edit.line === config.lockedLine) return LOCK_REASONS[edit.line];
  const fault = findEditFault(subject.program, edit);
  return (
    fault ?? (applyEdit(subject.program, edit).at(-1) === 'answer' ? null : '“answer” stays last.')
  );
}

const { row, engine } = createEngineTables<MendConfig, MendState, { readonly kind: 'edit' }>();
const events = [{ kind: 'edit' }] as const;

const actions = {
  edit: row(
    { edit: editSchema },
    {
      candidates: ({ subject }) => listEdits(subject.program).map((edit) => ({ edit })),
      refusal: (state, { edit }) => findMendFault(state, edit),
      label: ({ subject }, { edit }) => `${describeEdit(subject.program, edit)}.`,
      apply: ({ subject, ...state }, { edit }) => ({
        state: {
          ...state,
          subject: { ...subject, program: applyEdit(subject.program, edit) },
          editCount: state.editCount + 1,
        },
        events,
      }),
    },
  ),
  concede: {
    refusal: ({ config, subject }: MendState) =>
      config.lockedLine === 'charge' && countBadCuts(subject) === 1
        ? null
        : 'Some program has fewer red tiles than this one.',
    label: () => 'Say that no program does better.',
    apply: (state: MendState) => ({ state: { ...state, hasConceded: true }, events }),
  },
};

export type MendAction = ActionIn<typeof actions>;

export const mendEngine = engine({
  init: (config) => ({
    config,
    subject: { program: toProgram('order charge answer'), client: 'repeats', faults: ['x', 'z'] },
    editCount: 0,
    hasConceded: false,
  }),
  actions,
  events: {},
  caption({ config, subject, editCount }) {
    if (!isCorrectUncut(subject.program))
      return 'Now it goes wrong even without a cut: the attempt finds its own key, and skips the work.';
    const summary = describeOutcomes(listOutcomes(subject));
    return config.lockedLine === 'charge' && editCount >= EDITS_BEFORE_PROOF
      ? `${summary} Each of the ${formatInteger(PROGRAM_COUNT)} programs of these lines has a red tile, so aim for one.`
      : summary;
  },
});
