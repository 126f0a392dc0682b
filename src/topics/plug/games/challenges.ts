import type { AnyChallenge, Challenge } from '#core/challenge.ts';
import { defineScenario } from '#core/engine.ts';
import { createCheapestSolver } from '#core/search/solver.ts';
import { PLAIN_SAVE, RECIPE, toSave } from '../engine/examples.ts';
import { isDamaged, type Verdict } from '../engine/verdict.ts';
import {
  analyzeCalls,
  type EditorAction,
  type EditorConfig,
  type EditorState,
  editorEngine,
  hasNextRound,
  isEditorWon,
} from './editor.ts';
import pars from './pars.json' with { type: 'json' };
import {
  hasNextCutRound,
  isArrival,
  isPowerCutWon,
  type PowerCutAction,
  type PowerCutState,
  powerCutEngine,
} from './power-cut.ts';

type EditorGame = Challenge<EditorState, EditorAction>;

const GAME_SCENARIO = { course: () => null, maxFrames: 120, poster: 0 };
const toSquare = (verdict: Verdict): string =>
  verdict === 'new' ? '🟩' : isDamaged(verdict) ? '🟥' : '⬜';

function defineEditorGame(
  config: Partial<EditorConfig>,
  game: Pick<EditorGame, 'title' | 'goal' | 'debrief'> &
    Partial<EditorGame> & { readonly id: keyof typeof pars },
): EditorGame {
  const { id, title, goal } = game;
  return {
    scenario: defineScenario(editorEngine, {
      ...GAME_SCENARIO,
      id,
      title,
      summary: goal,
      config: {
        fileSystem: 'promise',
        needsDurability: true,
        rounds: [['truncate', 'write']],
        isSingleEdit: false,
        ...config,
      },
      figures: ['Editor'],
    }),
    figure: 'Editor',
    rules:
      'Each call that you add is a move, and goes in at the blue mark. Taking one out is free. The tiles show what a cut can leave.',
    initialCaption:
      'This is what open(notes, "w") and write do. Would more calls help, or other ones?',
    isWon: isEditorWon,
    moveCost: ({ action }) => Number(action?.type === 'add' || action?.type === 'concede'),
    par: pars[id],
    loadSolver: async () => (await import('./editor-solver.ts')).solveEditor,
    goalPhrase: { imperative: 'Save it', past: 'Saved it' },
    shareText: ({ calls, config }) =>
      analyzeCalls(calls, config.fileSystem)
        .outcomes.map(({ verdict }) => toSquare(verdict))
        .join(''),
    ...game,
  };
}

const saveIt = defineEditorGame(
  {},
  {
    id: 'save-it',
    title: 'Save it',
    goal: 'Save a file so that no power cut can damage it, or bring the old text back after “Saved”.',
    debrief: {
      lesson: 'Write beside it, fsync, rename, fsync the folder.',
      explanation:
        'The first fsync keeps the order: the pages are on the disk before any name points to them. The second keeps the promise, since a name belongs to its folder. No other program of five calls survives.',
      section: 'atomic-writes-with-rename',
    },
  },
);

const oldOrNew = defineEditorGame(
  { needsDurability: false },
  {
    id: 'old-or-new',
    title: 'Old or new is enough',
    goal: 'Save a file so that every cut leaves the old text or the new.',
    debrief: {
      lesson: 'Order costs one fsync, and keeping costs a second.',
      explanation:
        'Without the fsync of the folder a cut can still undo the rename, and you find the old text after “Saved”. For a window’s position that is fine. For an order that you have confirmed it is not.',
      section: 'atomic-writes-with-rename',
    },
  },
);

const onExt4 = defineEditorGame(
  { fileSystem: 'ext4' },
  {
    id: 'save-it-on-ext4',
    title: 'Save it by ext4’s manual',
    goal: 'Save a file safely, by the rules in the manual of ext4 alone.',
    debrief: {
      lesson: 'On paper ext4 forgives a missing fsync. Do not ship this.',
      explanation:
        'When a rename replaces a file, ext4 starts writing the pages, so such programs pass most tests. On a slow disk we recorded a file of zeros all the same, and on XFS an empty one.',
      section: 'somebody-elses-fsync',
    },
  },
);

const mendIt = defineEditorGame(
  {
    isSingleEdit: true,
    rounds: [
      ['open-tmp', 'write-tmp', 'rename', 'fsync-folder'],
      ['open-tmp', 'write-tmp', 'fsync-tmp', 'rename'],
      ['truncate', 'write', 'fsync'],
    ],
  },
  {
    id: 'mend-it',
    title: 'Mend it',
    goal: 'Mend three programs, each with one more call.',
    rules:
      'Press a line to move the blue mark, then the call that goes there. If no single call helps, say so. A wrong answer loses.',
    initialCaption:
      'Program 1 of 3 calls fsync, and can still leave an empty file. What is missing, and where?',
    answersAreFinal: true,
    reply: (state) => (hasNextRound(state) ? { type: 'next-round' } : null),
    loadSolver: async () =>
      createCheapestSolver(
        editorEngine,
        isEditorWon,
        (_, { type }) => type === 'next-round',
        ({ round, calls, hasConceded }) => `${round} ${calls} ${hasConceded}`,
      ),
    goalPhrase: { imperative: 'Mend them', past: 'Mended them' },
    shareText: () => '🔧🔧🚫',
    debrief: {
      lesson: 'After a truncate, every fsync is too late.',
      explanation:
        'fsync can only hurry pieces to the disk, and cannot hold one back. A program that destroys the old text before the new one is safe needs another way to save.',
      section: 'atomic-writes-with-rename',
    },
  },
);

const CUT_ROUNDS = [
  PLAIN_SAVE,
  toSave(['open-tmp', 'write-tmp', 'rename']),
  toSave(['open-tmp', 'write-tmp', 'rename', 'fsync-folder']),
  toSave(RECIPE),
].map((save) => ({ ...save, fileSystem: 'promise' as const }));

const beTheCut: Challenge<PowerCutState, PowerCutAction> = {
  id: 'be-the-power-cut',
  title: 'Be the power cut',
  scenario: defineScenario(powerCutEngine, {
    ...GAME_SCENARIO,
    id: 'be-the-power-cut',
    title: 'Be the power cut',
    summary: 'Choose what reaches the disk, and when the power goes.',
    config: CUT_ROUNDS,
    figures: ['PowerCut'],
  }),
  figure: 'PowerCut',
  goal: 'Leave neither the old text nor the new, against four programs.',
  rules:
    'Calls are free. Each piece that you send to the disk is a move. Then pull the plug, or say that it cannot be done. A wrong answer loses.',
  initialCaption: 'Program 1 of 4. Let it run, one call at a time.',
  answersAreFinal: true,
  reply: (state) => (hasNextCutRound(state) ? { type: 'next-round' } : null),
  moveCost: ({ action }) => Number(isArrival(action)),
  isWon: isPowerCutWon,
  par: pars['be-the-power-cut'],
  loadSolver: async () =>
    createCheapestSolver(
      powerCutEngine,
      isPowerCutWon,
      (_, action) => !isArrival(action),
      ({ round, save: { config: _, ...save } }) => JSON.stringify([round, save]),
    ),
  goalPhrase: { imperative: 'Ruin them', past: 'Ruined three' },
  debrief: {
    lesson: 'One piece that arrives early is enough, and the wrong fsync sends it for you.',
    explanation:
      'The truncation or the rename takes the old text away, and nothing makes it wait for the new pages. An fsync of the folder alone puts that rename on the disk at once.',
    section: 'atomic-writes-with-rename',
  },
  shareText: () => '🔌🔌🔌🛡️',
};

export const challenges: readonly AnyChallenge[] = [saveIt, oldOrNew, onExt4, beTheCut, mendIt];
