import { defineScenario, type ScenarioOf } from '#core/engine.ts';
import { type Call, NEW_CONTENT } from '../engine/calls.ts';
import { BACKUP, CALLS, createSave, FILE, PLAIN_SAVE, RECIPE, toSave } from '../engine/examples.ts';
import type { FileSystemId } from '../engine/file-systems.ts';
import { saveCourse, saveEngine } from '../engine/save.ts';
import { getAnalysis } from '../engine/save-state.ts';
import type { Save } from '../engine/verdict.ts';

type SaveScenario = ScenarioOf<typeof saveEngine>;

const LABELS: SaveScenario['labels'] = {
  saved: ({ events: [event] }) => event?.kind === 'call' && event.name === 'ack',
  disks: ({ state }) => state.phase === 'listed',
};
const DAMAGED = ['the old text or the new'];
const LOST = ['what was reported as saved is there'];

function defineSave(
  save: Save,
  details: Pick<SaveScenario, 'id' | 'title' | 'summary'> & Partial<SaveScenario>,
  fileSystem: FileSystemId = 'promise',
): SaveScenario {
  return defineScenario(saveEngine, {
    config: { ...save, fileSystem },
    course: saveCourse,
    maxFrames: 60,
    labels: LABELS,
    opening: {
      from: 'saved',
      prompt: 'The program says “Saved”. What will be on the disk?',
      buttonLabel: 'Pull the plug',
    },
    figures: ['Save'],
    poster: 'disks',
    ...details,
  });
}

const CHOICES = [
  'No, both are safe',
  'Yes, fsync has to come first',
  'Yes, rename has to come first',
] as const;

const renameThenFsync = toSave(['open-tmp', 'write-tmp', 'rename', 'fsync']);
const fsyncThenRename = toSave(['open-tmp', 'write-tmp', 'fsync-tmp', 'rename']);

export const saveScenarios: readonly SaveScenario[] = [
  defineSave(PLAIN_SAVE, {
    id: 'pull-the-plug',
    phases: { 'system calls': 0, 'power failure': 'saved' },
    title: 'Open, write, close',
    summary: 'A program saves a file as most programs do, says “Saved”, and the power goes.',
    opening: {
      from: 'saved',
      prompt:
        'The program says “Saved”. The new pages are still in memory. What will be on the disk?',
      buttonLabel: 'Pull the plug',
    },
    nextPage: { buttonLabel: 'Save it better', path: '/play/plug/save-it/' },
    expectedViolations: LOST,
  }),
  defineSave(
    PLAIN_SAVE,
    {
      id: 'on-ext4',
      title: 'Open, write, close, on ext4',
      summary: 'A journal rules out the mixtures, and leaves the empty file and the zeros.',
      expectedViolations: LOST,
      isVariant: true,
    },
    'ext4',
  ),
  defineSave(createSave(['open', FILE, 'w'], CALLS.write, CALLS.fsync), {
    id: 'write-then-fsync',
    title: 'Write over it, then fsync',
    summary: 'fsync makes “Saved” true. Until it returns, the old text is in danger as before.',
    isVariant: true,
  }),
  defineSave(renameThenFsync, {
    id: 'rename-then-fsync',
    phases: { 'system calls': 0, 'power failure': 'saved' },
    title: 'Rename, then fsync',
    summary: 'The new text is written beside the old and renamed, and its fsync comes too late.',
    opening: {
      from: 0,
      prompt:
        'This program writes a second file, and gives it the name of the first. It calls fsync, too.',
      buttonLabel: 'Run it',
    },
    questions: {
      order: {
        text: 'fsync, then rename, or rename, then fsync: does it matter?',
        at: 'saved',
        reveal: 'disks',
        choices: () => CHOICES,
        answer({ state }) {
          const other = getAnalysis({ ...state, config: fsyncThenRename });
          return CHOICES[getAnalysis(state).damagedCount > 0 ? 1 : other.damagedCount > 0 ? 2 : 0];
        },
      },
    },
    expectedViolations: LOST,
  }),
  defineSave(fsyncThenRename, {
    id: 'fsync-then-rename',
    title: 'fsync, then rename',
    summary: 'The pages are on the disk before the name points to them: old or new, never damaged.',
    expectedViolations: LOST,
    isVariant: true,
  }),
  defineSave(toSave(RECIPE), {
    id: 'recipe',
    title: 'The one way that survives',
    summary: 'Write beside it, fsync, rename, fsync the folder.',
  }),
  defineSave(toSave(['open-tmp', 'write-tmp', 'rename', 'fsync-folder']), {
    id: 'folder-only',
    title: 'fsync only the folder',
    summary: 'The name of an empty file is made safe, and no bad luck is needed.',
    labels: { ...LABELS, cut: ({ state }) => state.phase === 'cut' },
    expectedViolations: DAMAGED,
    isVariant: true,
  }),
  defineSave(
    createSave(CALLS['back-up'], ['open', FILE], CALLS.write, CALLS.fsync, ['unlink', BACKUP]),
    {
      id: 'backup-first',
      title: 'Move the old one away first',
      summary: 'Vim’s way: for a moment the name stands for nothing, or for an empty file.',
      expectedViolations: LOST,
      isVariant: true,
    },
  ),
];

const unsynced = toSave(['open-tmp', 'write-tmp', 'rename']);
const OTHER_CALLS: readonly Call[] = [
  ['open', 'log'],
  ['write', 'log', NEW_CONTENT[0]!],
  ['fsync', 'log'],
];

export const strangerScenarios: readonly SaveScenario[] = (['xfs', 'ext4'] as const).map(
  (fileSystem) =>
    defineSave(unsynced, {
      id: fileSystem === 'xfs' ? 'stranger' : 'stranger-on-ext4',
      title: `Somebody else’s fsync, on ${fileSystem === 'xfs' ? 'XFS' : 'ext4'}`,
      summary: 'You rename, another program calls fsync, and both are in the same journal.',
      config: {
        ...unsynced,
        calls: [...unsynced.calls, ...OTHER_CALLS],
        otherProcessFrom: unsynced.calls.length,
        fileSystem,
      },
      labels: {
        ...LABELS,
        synced: ({ state }) => state.callCount === state.config.calls.length,
        cut: ({ state }) => state.phase === 'cut',
      },
      opening: {
        from: 'saved',
        prompt:
          'You have written and renamed, without fsync. The old text is safe on the disk. Now another program saves its log.',
        buttonLabel: 'Let the stranger save',
      },
      expectedViolations: fileSystem === 'xfs' ? DAMAGED : [],
      isVariant: fileSystem === 'ext4',
      figures: ['Stranger'],
      phases: { 'your save': 0, 'other process': 'saved', 'power failure': 'synced' },
      poster: 'synced',
    }),
);
