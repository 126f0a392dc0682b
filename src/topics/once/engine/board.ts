import * as v from 'valibot';
import { integerBetween } from '#core/action.ts';
import type { CourseContext } from '#core/engine.ts';
import { type ActionIn, createEngineTables } from '#core/engine-tables.ts';
import type { BoardConfig, BoardEvent, BoardState, Subject } from './board-state.ts';
import { captionBoard, describeCut, FAULT_NAMES, NO_RETRY } from './captions.ts';
import { applyTransition, type Cut, listCuts, scheduleNext, type Transition } from './cuts.ts';
import { applyEdit, describeEdit, editSchema, findEditFault, listEdits } from './edits.ts';
import { FAULTS, startHandler } from './handler.ts';
import { MAX_LINES } from './program.ts';

/** Engine that shows every cut of a handler as a tile, and plays any one of them line by line. */

const { row, engine } = createEngineTables<BoardConfig, BoardState, BoardEvent>();

/** Number of attempts in a run that can be cut. */
const MAX_CUTS = 2;
const cutSchema = v.strictObject({
  after: integerBetween(0, MAX_LINES),
  fault: v.picklist(FAULTS),
});

const show = (
  state: BoardState,
  view: Partial<BoardState>,
  event: BoardEvent = { kind: 'view' },
) => ({
  state: { ...state, revealStep: null, showsPairs: false, run: null, ...view },
  events: [event],
});
const change = (state: BoardState, subject: Partial<Subject>, summary: string) =>
  show(state, { subject: { ...state.subject, ...subject } }, { kind: 'change', summary });

const getNext = ({ run }: BoardState): Transition | null =>
  run && scheduleNext(run.handler, run.cuts);

function advance(state: BoardState, cuts: readonly Cut[], transition: Transition) {
  const before = state.run!.handler;
  const [handler, result] = applyTransition(before, transition);
  const line = before.program[before.attempts[transition.attempt]?.position ?? 0]!;
  return {
    state: { ...state, run: { cuts, handler } },
    events: [{ kind: 'transition', transition, result, line } as const],
  };
}

const actions = {
  reveal: {
    refusal: ({ revealStep }: BoardState) => (revealStep === null ? 'Every tile is turned.' : null),
    label: () => 'Try the next cut',
    apply(state: BoardState) {
      const step = state.revealStep! + 1;
      const isLast = step === 2 * listCuts(state.subject.program, state.subject.faults).length;
      return {
        state: { ...state, revealStep: isLast ? null : step },
        events: [{ kind: 'reveal' } as const],
      };
    },
  },
  watch: row(
    { cuts: v.pipe(v.array(cutSchema), v.maxLength(MAX_CUTS)) },
    {
      candidates: ({ subject, run }) =>
        run ? [] : listCuts(subject.program, subject.faults).map((cut) => ({ cuts: [cut] })),
      refusal: ({ subject }, { cuts }) =>
        cuts.every(({ after }) => after < subject.program.length) ? null : 'There is no such line.',
      label: ({ subject }, { cuts }) =>
        `Watch: ${cuts.map((cut) => describeCut(subject, cut)).join('; then ') || 'no cut'}`,
      apply: (state, { cuts }) =>
        show(state, {
          run: { cuts, handler: startHandler(state.subject.program, state.subject.client) },
        }),
    },
  ),
  advance: {
    refusal: (state: BoardState) => (getNext(state) ? null : 'No attempt is under way.'),
    label: () => 'Go on',
    apply: (state: BoardState) => advance(state, state.run!.cuts, getNext(state)!),
  },
  fault: row(
    { fault: v.picklist(FAULTS) },
    {
      candidates: () => FAULTS.map((fault) => ({ fault })),
      refusal(state) {
        const next = getNext(state);
        const attempt = next && state.run!.handler.attempts[next.attempt];
        if (attempt?.status !== 'running') return 'No attempt is running.';
        return attempt.fault || next!.attempt >= MAX_CUTS
          ? 'Only the first two attempts can be cut, once each.'
          : null;
      },
      label: (_, { fault }) => `It falls silent now, and ${FAULT_NAMES[fault]}`,
      apply: (state, { fault }) =>
        advance(state, state.run!.cuts, { kind: 'fault', attempt: getNext(state)!.attempt, fault }),
    },
  ),
  tiles: row(
    { pairs: v.boolean() },
    {
      candidates: () => [{ pairs: false }, { pairs: true }],
      refusal({ run, showsPairs, subject, revealStep }, { pairs }) {
        if (pairs && subject.client === 'once')
          return 'Without a second attempt there is no second cut.';
        return !run && revealStep === null && showsPairs === pairs
          ? 'That is in the picture.'
          : null;
      },
      label: (_, { pairs }) => (pairs ? 'Cut it twice in a row' : 'Show every cut'),
      apply: (state, { pairs }) => show(state, { showsPairs: pairs }),
    },
  ),
  edit: row(
    { edit: editSchema },
    {
      // The menu has the edits without a position. The others are made in the picture.
      candidates: ({ subject, run }) =>
        listEdits(run ? [] : subject.program).flatMap((edit) =>
          'from' in edit || 'at' in edit ? [] : [{ edit }],
        ),
      refusal: ({ subject }, { edit }) => findEditFault(subject.program, edit),
      label: ({ subject }, { edit }) => describeEdit(subject.program, edit),
      apply: (state, { edit }) =>
        change(
          state,
          { program: applyEdit(state.subject.program, edit) },
          `${describeEdit(state.subject.program, edit)}.`,
        ),
    },
  ),
  client: {
    label: ({ subject }: BoardState) =>
      subject.client === 'once' ? 'The customer asks again' : 'The customer closes the tab',
    apply: (state: BoardState) =>
      state.subject.client === 'once'
        ? change(state, { client: 'repeats' }, 'The customer asks until there is an answer.')
        : change(state, { client: 'once' }, NO_RETRY),
  },
  'hang-up': {
    label: ({ subject }: BoardState) =>
      subject.faults.includes('h')
        ? 'The database waits for sleepers'
        : 'The database may hang up on a sleeper',
    apply: (state: BoardState) =>
      state.subject.faults.includes('h')
        ? change(state, { faults: ['x', 'z'] }, 'The database waits for a sleeper.')
        : change(state, { faults: FAULTS }, 'A sleeper may now lose its transaction.'),
  },
};

export type BoardAction = ActionIn<typeof actions>;

export const boardEngine = engine({
  init: (config) => ({
    config,
    subject: config,
    revealStep: config.isHidden ? 0 : null,
    showsPairs: false,
    run: null,
  }),
  actions,
  events: {
    change: { mark: ['A change', 'accent'] },
    transition: {
      when: ({ transition }) => transition.kind === 'fault',
      mark: ['Falls silent', 'danger'],
    },
  },
  caption: captionBoard,
});

/** Creates a course that completes a revelation or a run, and takes the scripted actions first. */
export const createBoardCourse =
  (script: readonly BoardAction[] = []) =>
  (state: BoardState, { actionCount, hasDeviated }: CourseContext): BoardAction | null => {
    if (!hasDeviated && actionCount < script.length) return script[actionCount]!;
    if (state.revealStep !== null) return { type: 'reveal' };
    return getNext(state) && { type: 'advance' };
  };
