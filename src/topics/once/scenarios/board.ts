import { defineScenario, type Question, type ScenarioOf } from '#core/engine.ts';
import { type BoardAction, boardEngine, createBoardCourse, isAutomatic } from '../engine/board.ts';
import {
  type BoardConfig,
  type BoardEvent,
  type BoardState,
  listOutcomes,
} from '../engine/board-state.ts';
import type { Edit } from '../engine/edits.ts';
import { type Cut, isBad, listBadCuts } from '../engine/failures.ts';
import { FAULTS, type Fault } from '../engine/handler.ts';
import { toProgram } from '../engine/program.ts';
import { getNextMove } from '../engine/run.ts';
import { defineBoardSettings } from './board-settings.ts';

type BoardScenario = ScenarioOf<typeof boardEngine>;
type Details = Pick<BoardScenario, 'id' | 'title' | 'summary'> & Partial<BoardScenario>;

/** Defines a scenario whose frames are labelled in the order of `script`, after `start`. */
function defineBoard(
  program: string,
  config: Partial<BoardConfig>,
  script: Readonly<Record<string, BoardAction>>,
  details: Details,
): BoardScenario {
  const names = ['start', ...Object.keys(script)];
  const preset: BoardConfig = {
    program: toProgram(program),
    client: 'repeats',
    faults: ['x', 'z'],
    ...config,
  };
  return defineScenario(boardEngine, {
    ...defineBoardSettings(preset, Object.values(script)),
    config: preset,
    course: createBoardCourse(Object.values(script)),
    isAutomatic,
    maxFrames: 600,
    figures: ['Cuts', 'Simulator'],
    poster: names.at(-1)!,
    ...details,
    labels: {
      ...Object.fromEntries(
        names.map((name, i) => [name, ({ index }: { index: number }) => index === i]),
      ),
      ...details.labels,
    },
  });
}

const edit = (edit: Edit): BoardAction => ({ type: 'edit', edit });

const RUN_LABELS: BoardScenario['labels'] = {
  end: ({ state: { subject, run } }) => run !== null && !getNextMove(subject, run),
};
const FAILURE_LABELS: BoardScenario['labels'] = {
  silent: ({ state: { run } }) =>
    Boolean(run?.history.some(({ transition }) => transition.kind === 'fault')),
};
const at = (after: number, fault: Fault): readonly Cut[] => [{ after, fault }];

/** Defines a scenario that runs one request to its end. */
function defineRun(
  program: string,
  config: Partial<BoardConfig> & { readonly plannedCuts: readonly Cut[] },
  details: Details,
): BoardScenario {
  const [cut] = config.plannedCuts;
  return defineBoard(
    program,
    config,
    { request: { type: 'watch', cuts: config.plannedCuts } },
    {
      poster: 'end',
      isVariant: true,
      phases: {
        request: 'start',
        ...(cut && { [cut.fault === 'x' ? 'crash' : 'pause']: 'silent' }),
      },
      ...details,
      labels: { ...RUN_LABELS, ...(cut && FAILURE_LABELS), ...details.labels },
    },
  );
}

const getBadShare = ({ subject }: BoardState): number => {
  const outcomes = listOutcomes(subject);
  return outcomes.filter(({ verdict }) => isBad(verdict)).length / outcomes.length;
};

const TRANSACTION_CHOICES = [
  'Yes, every case is now correct',
  'No, most cases still fail',
] as const;
const transactionQuestion: Question<BoardState, BoardAction, BoardEvent> = {
  text: 'Suppose that the insert and the charge run in one transaction. Does that prevent duplicate charges?',
  at: 'start',
  reveal: 'transaction',
  choices: () => TRANSACTION_CHOICES,
  answer: ({ state }) => TRANSACTION_CHOICES[getBadShare(state) > 0.5 ? 1 : 0],
};

const ASK_CHOICES = ['Yes', 'After a crash, but not after a pause', 'No, never'] as const;
const askQuestion: Question<BoardState, BoardAction, BoardEvent> = {
  text: 'The handler first asks the provider whether the card has been charged. Does that prevent a duplicate charge?',
  at: 'start',
  reveal: 'tiles',
  choices: () => ASK_CHOICES,
  answer({ state: { subject } }) {
    const faults = listBadCuts(subject.program, 'repeats').map(({ fault }) => fault);
    return ASK_CHOICES[faults.includes('x') ? 2 : Number(faults.length > 0)]!;
  },
};

const PAYMENT = 'charge order answer';
const KEY_AROUND = 'begin key order charge commit answer';
const OUTBOX = 'begin key order event commit answer';
const ALL_REVEALED: BoardScenario['labels'] = { tiles: ({ state }) => state.revealStep === null };

export const boardScenarios: readonly BoardScenario[] = [
  defineRun(
    PAYMENT,
    {
      plannedCuts: [],
      intro: 'The handler has three lines: charge the card, save the order, respond.',
    },
    {
      id: 'one-payment',
      title: 'One payment, no failure',
      summary: 'The handler charges the card, saves the order and responds to the client.',
      isVariant: false,
      labels: {
        charged: ({ state }) => state.run?.handler.charges === 1,
        saved: ({ state }) => state.run?.handler.rows.orders === 1,
      },
      phases: { request: 'start', charge: 'charged', order: 'saved' },
      opening: {
        from: 'start',
        prompt:
          'A customer pays once. The handler must charge the card and save the order, each exactly once.',
        buttonLabel: 'Send the request',
      },
    },
  ),
  defineBoard(
    PAYMENT,
    { isHidden: true },
    {},
    {
      id: 'every-cut',
      title: 'Every crash point',
      summary:
        'A payment handler crashes or pauses before each of its lines, and the client retries.',
      phases: { 'crash points': 'start' },
      labels: ALL_REVEALED,
      poster: 'tiles',
      opening: {
        from: 'start',
        prompt:
          'The handler crashes or pauses, and the client retries. How often is the card charged?',
        buttonLabel: 'Try every crash point',
      },
      next: { buttonLabel: 'Run one case', scenario: 'dies-after-the-charge', from: 0 },
    },
  ),
  defineRun(
    PAYMENT,
    {
      plannedCuts: at(1, 'x'),
      intro: 'In this run, the handler will crash just after it charges the card.',
    },
    {
      id: 'dies-after-the-charge',
      title: 'A crash after the charge',
      summary:
        'The handler crashes after charging the card, so the client’s retry charges it again.',
      opening: {
        from: 'start',
        prompt:
          'The handler will crash just after it charges the card. The client will then retry.',
        buttonLabel: 'Show the crash',
      },
    },
  ),
  defineRun(
    PAYMENT,
    {
      plannedCuts: at(0, 'z'),
      intro: 'In this run, the handler will pause for longer than the client’s timeout.',
    },
    {
      id: 'only-slow',
      title: 'A pause instead of a crash',
      summary:
        'The first attempt pauses and later resumes, so both it and the retry charge the card.',
    },
  ),
  defineBoard(
    PAYMENT,
    {},
    { pairs: { type: 'tiles', pairs: true } },
    {
      id: 'two-cuts',
      title: 'Two failures in a row',
      summary: 'The retry can crash or pause too. The grid shows every pair of failures.',
      isVariant: true,
    },
  ),
  defineBoard(
    'order charge answer',
    {
      intro: 'This handler saves the order before it charges the card. It has no transaction yet.',
    },
    {
      transaction: edit({ kind: 'wrap', from: 0, to: 1 }),
      key: edit({ kind: 'insert', line: 'key', at: 1 }),
    },
    {
      id: 'transaction',
      phases: { 'no transaction': 'start', transaction: 'transaction' },
      title: 'A transaction, then a key',
      summary:
        'A rollback undoes the order but not the charge. An idempotency key prevents most duplicates.',
      questions: { transaction: transactionQuestion },
    },
  ),
  defineBoard(
    KEY_AROUND,
    {},
    {
      after: edit({ kind: 'move', from: 3, to: 4 }),
      'key-after': edit({ kind: 'toggle', line: 'charge' }),
      'key-inside': edit({ kind: 'move', from: 4, to: 3 }),
    },
    {
      id: 'last-red-tile',
      phases: { 'before commit': 'start', 'after commit': 'after', 'with a key': 'key-after' },
      title: 'At-least-once or at-most-once',
      summary:
        'A charge before the commit can be duplicated, and a charge after the commit can be lost.',
      storyPause: 'after',
      opening: {
        from: 'start',
        prompt:
          'A crash between the charge and the commit still charges twice. What if the charge follows the commit?',
        buttonLabel: 'Move the charge',
      },
    },
  ),
  defineRun(
    'begin key order commit charge! answer',
    {
      plannedCuts: at(4, 'x'),
      intro: 'In this run, the handler will crash between the commit and the charge.',
    },
    {
      id: 'never-charged',
      title: 'An order without a charge',
      summary:
        'The retry finds the idempotency key and reports success, but the card was never charged.',
    },
  ),
  defineRun(
    'find charge! begin key order commit answer',
    {
      plannedCuts: at(2, 'x'),
      intro:
        'This handler calls the payment provider, with the key, before it begins its transaction.',
    },
    {
      id: 'charge-first',
      title: 'An idempotent handler',
      summary:
        'The provider and the database both deduplicate by the idempotency key, so a retry is safe.',
      labels: { deduplicated: ({ index }) => index === 7 },
    },
  ),
  defineBoard(
    'order! ask charge answer',
    { isHidden: true },
    {},
    {
      id: 'ask-first',
      title: 'Check, then charge',
      summary:
        'Checking for an earlier charge works after a crash, but not if the handler pauses after the check.',
      phases: { 'crash points': 'start' },
      labels: ALL_REVEALED,
      poster: 'tiles',
      questions: { ask: askQuestion },
      isVariant: true,
    },
  ),
  defineBoard(
    'begin key order charge! commit answer',
    {},
    { closed: { type: 'client' } },
    {
      id: 'closed-tab',
      phases: { 'with retries': 'start' },
      title: 'No client retries',
      summary: 'If the client does not retry, a crash can leave a charge without an order.',
      opening: {
        from: 'start',
        prompt:
          'Every failure case ends correctly as long as the client retries. What if the customer closes the tab?',
        buttonLabel: 'Disable retries',
      },
      next: { buttonLabel: 'Use an outbox', scenario: 'outbox-and-relay', from: 0 },
    },
  ),
  defineRun(
    OUTBOX,
    {
      client: 'once',
      relay: toProgram('charge! answer'),
      plannedCuts: at(7, 'x'),
      intro: 'The handler saves an outbox row with the order. A relay then charges the card.',
    },
    {
      id: 'outbox-and-relay',
      title: 'An outbox and its relay',
      summary:
        'The relay crashes after the charge. Its retry sends the same key, so the card is charged once.',
      labels: {
        committed: ({ state }) => state.run?.handler.rows.outboxRows === 1,
        polled: ({ state }) => state.run?.polledRows === 1,
      },
      phases: { handler: 'start', relay: 'polled', crash: 'silent' },
    },
  ),
  defineBoard(
    OUTBOX,
    { client: 'once' },
    {},
    {
      id: 'outbox',
      title: 'Writing to an outbox',
      summary: 'The order and its outbox row are saved atomically, in one transaction.',
      next: { buttonLabel: 'Show the relay', scenario: 'relay', from: 0 },
      isVariant: true,
    },
  ),
  defineBoard(
    'charge! answer',
    { isRelay: true },
    {},
    {
      id: 'relay',
      title: 'The relay of an outbox',
      summary:
        'The relay retries the charge with the same idempotency key until the row is marked as done.',
      isVariant: true,
    },
  ),
  defineRun(
    KEY_AROUND,
    {
      faults: FAULTS,
      plannedCuts: at(3, 'h'),
      intro: 'In this run, the handler will pause and lose its database connection.',
    },
    {
      id: 'hung-up',
      title: 'A lost database connection',
      summary:
        'The database closes a paused attempt’s connection and releases its locks, so both attempts charge the card.',
    },
  ),
];
