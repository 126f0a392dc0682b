import { defineScenario, type Question, type ScenarioOf } from '#core/engine.ts';
import { type BoardAction, boardEngine, createBoardCourse } from '../engine/board.ts';
import {
  type BoardConfig,
  type BoardEvent,
  type BoardState,
  listOutcomes,
} from '../engine/board-state.ts';
import { isBad, listBadCuts, scheduleNext } from '../engine/cuts.ts';
import type { Edit } from '../engine/edits.ts';
import { FAULTS, type Fault } from '../engine/handler.ts';
import { toProgram } from '../engine/program.ts';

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
  return defineScenario(boardEngine, {
    config: { program: toProgram(program), client: 'repeats', faults: ['x', 'z'], ...config },
    course: createBoardCourse(Object.values(script)),
    maxFrames: 200,
    figures: ['Cuts'],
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
const watch = (after: number, fault: Fault): BoardAction => ({
  type: 'watch',
  cuts: [{ after, fault }],
});

const RUN_LABELS: BoardScenario['labels'] = {
  silent: ({ state }) => Boolean(state.run?.handler.attempts[0]?.fault),
  end: ({ state: { run } }) => run !== null && !scheduleNext(run.handler, run.cuts),
};
/** Details of a scenario that plays one cut to its end. */
const ONE_RUN = { labels: RUN_LABELS, poster: 'end', isVariant: true };

const getBadShare = ({ subject }: BoardState): number => {
  const outcomes = listOutcomes(subject);
  return outcomes.filter(({ verdict }) => isBad(verdict)).length / outcomes.length;
};

const TRANSACTION_CHOICES = ['Yes, it is cured', 'No, most cuts still go wrong'] as const;
const transactionQuestion: Question<BoardState, BoardAction, BoardEvent> = {
  text: 'Put the order and the charge into one transaction. Does that cure it?',
  at: 'start',
  reveal: 'transaction',
  choices: () => TRANSACTION_CHOICES,
  answer: ({ state }) => TRANSACTION_CHOICES[getBadShare(state) > 0.5 ? 1 : 0],
};

const ASK_CHOICES = ['Yes', 'Only if the server really dies', 'No, not at all'] as const;
const askQuestion: Question<BoardState, BoardAction, BoardEvent> = {
  text: 'Ask the provider first whether the card has been charged. Is it cured?',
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
const ALL_TURNED: BoardScenario['labels'] = { tiles: ({ state }) => state.revealStep === null };

export const boardScenarios: readonly BoardScenario[] = [
  defineBoard(
    PAYMENT,
    { isHidden: true },
    {},
    {
      id: 'every-cut',
      title: 'One payment, every cut',
      summary: 'A server falls silent between any two lines, and the app asks again.',
      phases: { 'crash points': 'start' },
      labels: ALL_TURNED,
      poster: 'tiles',
      opening: {
        from: 'start',
        prompt:
          'One customer pays once. Your server falls silent between two lines, and the app asks again. How often is the card charged?',
        buttonLabel: 'Cut it everywhere',
      },
      next: { buttonLabel: 'Watch one', scenario: 'dies-after-the-charge', from: 0 },
    },
  ),
  defineBoard(
    PAYMENT,
    {},
    { request: watch(1, 'x') },
    {
      ...ONE_RUN,
      id: 'dies-after-the-charge',
      title: 'It dies after the charge',
      summary: 'The money is gone, nobody knows it, and the retry takes it again.',
    },
  ),
  defineBoard(
    PAYMENT,
    {},
    { request: watch(0, 'z') },
    {
      ...ONE_RUN,
      id: 'only-slow',
      title: 'It was only slow',
      summary: 'Nothing crashes. The first attempt is late, and both do everything.',
    },
  ),
  defineBoard(
    PAYMENT,
    {},
    { pairs: { type: 'tiles', pairs: true } },
    {
      id: 'two-cuts',
      title: 'Two cuts in a row',
      summary: 'The retry can fall silent too: every pair of cuts, one after the other.',
      isVariant: true,
    },
  ),
  defineBoard(
    'order charge answer',
    {
      intro:
        'The same three lines, but this handler saves the order first. It has no transaction yet.',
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
        'A transaction takes back your order, and not the charge. A saved key does far more.',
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
      phases: { 'charge inside': 'start', 'after commit': 'after', 'with a key': 'key-after' },
      title: 'The last red tile',
      summary:
        'Move the charge across the commit: twice becomes never. Only the provider can end that.',
      storyPause: 'after',
      opening: {
        from: 'start',
        prompt:
          'One cut is left: the card is charged, and the server dies before it commits. So charge after the commit?',
        buttonLabel: 'Move the charge',
      },
    },
  ),
  defineBoard(
    'begin key order commit charge! answer',
    {},
    { request: watch(4, 'x') },
    {
      ...ONE_RUN,
      id: 'never-charged',
      title: 'Paid, and never charged',
      summary: 'The retry finds the key and says “paid”. Nobody calls the provider.',
    },
  ),
  defineBoard(
    'order! ask charge answer',
    { isHidden: true },
    {},
    {
      id: 'ask-first',
      title: 'Ask the provider first',
      summary:
        'Asking cures a server that dies, and not one that sleeps between question and charge.',
      labels: ALL_TURNED,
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
      title: 'Who asks again?',
      summary: 'Every tile is green while somebody retries. Then the customer closes the tab.',
      opening: {
        from: 'start',
        prompt:
          'Every cut is green, because somebody asks again until it has worked. What if nobody does?',
        buttonLabel: 'Close the tab',
      },
      next: { buttonLabel: 'Use an outbox', scenario: 'outbox', from: 0 },
    },
  ),
  defineBoard(
    'begin key order event commit answer',
    { client: 'once', labels: { event: 'save “to be charged”' } },
    {},
    {
      id: 'outbox',
      title: 'The outbox',
      summary: 'The order and a note of what is still to do are saved together, or not at all.',
      next: { buttonLabel: 'And who charges?', scenario: 'relay', from: 0 },
      isVariant: true,
    },
  ),
  defineBoard(
    'charge! answer',
    { labels: { answer: 'mark it as done' } },
    {},
    {
      id: 'relay',
      title: 'The outbox’s worker',
      summary: 'Your own worker asks again until the row is marked, and hands over the key.',
      isVariant: true,
    },
  ),
  defineBoard(
    KEY_AROUND,
    { faults: FAULTS },
    { request: watch(3, 'h') },
    {
      ...ONE_RUN,
      id: 'hung-up',
      title: 'The database hangs up',
      summary: 'A lock in a transaction is a lease too: it ends while its holder sleeps.',
    },
  ),
];
