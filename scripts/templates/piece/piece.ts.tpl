import { definePiece } from '../../kit/piece.ts';
import { createPieceTables } from '../../kit/tables.ts';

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

const { engine } = createPieceTables<Config, State>();
export const getName = (machine: number): string => String.fromCharCode(65 + machine);

export const ringEngine = engine({
  init: ({ machines }) => ({ machines, holder: 0, writes: Array(machines).fill(0) }),
  introduction: ({ machines }) =>
    `${machines} machines share one token. Only the one that has it may write.`,
  actions: {
    write: {
      refusals: ({ writes, holder }) => [
        writes[holder]! >= 2 && `${getName(holder)} has written enough.`,
      ],
      label: ({ holder }) => `${getName(holder)} writes`,
      changes: ({ writes, holder }) => ({ writes: writes.with(holder, writes[holder]! + 1) }),
      consequence: ({ writes, holder }) => `That makes ${writes[holder]} so far.`,
    },
    pass: {
      label: ({ holder }) => `${getName(holder)} passes the token on`,
      changes: ({ holder, machines }) => ({ holder: (holder + 1) % machines }),
      consequence: ({ holder }) => `Now ${getName(holder)} may write.`,
    },
  },
  events: { write: { mark: ['a write', 'fresh'] } },
});

export default definePiece({
  id: '__id__',
  title: __TITLE__,
  question: 'Three machines, one token. Who may write?',
  description: __DESCRIPTION__,
  words: __WORDS__,
  published: '__date__',
  order: __order__,
  // Answers to the question, shown until the first press.
  choices: { Write: { type: 'write' }, 'Pass the token on': { type: 'pass' } },
  lesson: 'Only the machine that holds the token may write.',
  engine: ringEngine,
  runs: {
    '__id__': {
      config: { machines: 3 },
      script: {
        first: [{ type: 'write' }],
        end: [{ type: 'pass' }, { type: 'write' }, { type: 'pass' }, { type: 'write' }],
      },
      opening: {
        from: 0,
        prompt: 'A has the token. What does it do first?',
        buttonLabel: 'Play it',
      },
      poster: 'end',
    },
  },
});
