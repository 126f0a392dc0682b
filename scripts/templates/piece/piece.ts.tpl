import { createScriptedCourse } from '../../lab/engine.ts';
import { createEngineTables } from '../../lab/engine-tables.ts';
import { afterActions, definePiece } from '../piece.ts';

/** A token that travels round a ring of machines: the example to replace by your own. */
interface Config {
  readonly machines: number;
}
export interface State extends Config {
  /** The machine that holds the token. */
  readonly holder: number;
  /** Number of writes of each machine. */
  readonly writes: readonly number[];
}
type Event = { readonly kind: 'passed' | 'wrote' };

const { engine } = createEngineTables<Config, State, Event>();
const getName = (machine: number): string => String.fromCharCode(65 + machine);

export const ringEngine = engine({
  init: ({ machines }) => ({ machines, holder: 0, writes: Array(machines).fill(0) }),
  actions: {
    write: {
      refusal: ({ writes, holder }) =>
        writes[holder]! < 2 ? null : `${getName(holder)} has written enough.`,
      label: ({ holder }) => `${getName(holder)} writes`,
      apply: (state) => ({
        state: {
          ...state,
          writes: state.writes.with(state.holder, state.writes[state.holder]! + 1),
        },
        events: [{ kind: 'wrote' }],
      }),
    },
    pass: {
      label: ({ holder }) => `${getName(holder)} passes the token on`,
      apply: (state) => ({
        state: { ...state, holder: (state.holder + 1) % state.machines },
        events: [{ kind: 'passed' }],
      }),
    },
  },
  events: { wrote: { mark: ['a write', 'fresh'] } },
  stepSizes: { step: 'Step' },
  caption({ holder, writes, machines }, [event]) {
    if (event?.kind === 'wrote') return `${getName(holder)} writes: ${writes[holder]} so far.`;
    if (event) return `${getName(holder)} has the token, and may write.`;
    return `${machines} machines share one token. Only the one that has it may write.`;
  },
});

export const __name__ = definePiece({
  id: '__id__',
  title: __TITLE__,
  question: 'Three machines, one token. Who may write?',
  topic: 'raft',
  choices: { Write: { type: 'write' }, 'Pass the token on': { type: 'pass' } },
  lesson: 'Whoever has the token may write, and nobody else.',
  articleTeaser: 'A leader that is elected does without a token.',
  engine: ringEngine,
  runs: {
    '__id__': {
      config: { machines: 3 },
      course: createScriptedCourse([
        { type: 'write' },
        { type: 'pass' },
        { type: 'write' },
        { type: 'pass' },
        { type: 'write' },
      ]),
      labels: { first: afterActions(1), end: afterActions(5) },
      opening: {
        from: 0,
        prompt: 'A has the token. What does it do first?',
        buttonLabel: 'Play it',
      },
      poster: 'end',
    },
  },
});
