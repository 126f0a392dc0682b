import { createScriptedCourse } from '../../lab/engine.ts';
import { createEngineTables } from '../../lab/engine-tables.ts';
import { after, piece } from '../piece.ts';

/** A token that travels round a ring of machines: the example to replace by your own. */
interface Config {
  readonly machines: number;
}
export interface State extends Config {
  /** The machine that holds the token. */
  readonly holder: number;
  /** How often each machine has written. */
  readonly writes: readonly number[];
}
type Event = { readonly kind: 'passed' | 'wrote' };

const { engine } = createEngineTables<Config, State, Event>();
const nameOf = (machine: number): string => String.fromCharCode(65 + machine);

export const ringEngine = engine({
  init: ({ machines }) => ({ machines, holder: 0, writes: Array(machines).fill(0) }),
  actions: {
    write: {
      refusal: ({ writes, holder }) =>
        writes[holder]! < 2 ? null : `${nameOf(holder)} has written enough.`,
      label: ({ holder }) => `${nameOf(holder)} writes`,
      apply: (state) => ({
        state: {
          ...state,
          writes: state.writes.with(state.holder, state.writes[state.holder]! + 1),
        },
        events: [{ kind: 'wrote' }],
      }),
    },
    pass: {
      label: ({ holder }) => `${nameOf(holder)} passes the token on`,
      apply: (state) => ({
        state: { ...state, holder: (state.holder + 1) % state.machines },
        events: [{ kind: 'passed' }],
      }),
    },
  },
  events: { wrote: { mark: ['a write', 'fresh'] } },
  stepSizes: { step: 'Step' },
  caption({ holder, writes, machines }, [event]) {
    if (event?.kind === 'wrote') return `${nameOf(holder)} writes: ${writes[holder]} so far.`;
    if (event) return `${nameOf(holder)} has the token, and may write.`;
    return `${machines} machines share one token. Only the one that has it may write.`;
  },
});

export const __name__ = piece({
  id: '__id__',
  title: __TITLE__,
  question: 'Three machines, one token. Who may write?',
  topic: 'raft',
  choices: { Write: { type: 'write' }, 'Pass the token on': { type: 'pass' } },
  lesson: 'Whoever has the token may write, and nobody else.',
  next: 'A leader that is elected does without a token.',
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
      labels: { first: after(1), end: after(5) },
      opening: {
        from: 0,
        prompt: 'A has the token. What does it do first?',
        buttonLabel: 'Play it',
      },
      poster: 'end',
    },
  },
});
