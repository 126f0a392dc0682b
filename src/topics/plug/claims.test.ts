import { isDeepStrictEqual } from 'node:util';
import { expect, test } from 'vitest';
import type { FrameOf } from '#core/engine.ts';
import { checkClaims } from '#core/testing/check-claims.ts';
import type { Chooser } from '#core/testing/random-runs.ts';
import { getScenario } from '#core/topic.ts';
import { NEW_CONTENT, OLD_CONTENT } from './engine/calls.ts';
import { describeFinding, describeOp } from './engine/captions.ts';
import { FILE } from './engine/examples.ts';
import { FILE_SYSTEM_IDS } from './engine/file-systems.ts';
import { listFiles } from './engine/image.ts';
import {
  buildLines,
  getLines,
  LINE_IDS,
  type LineId,
  toggleSafeguard,
  withLines,
} from './engine/programs.ts';
import { MAX_INODES, type SaveAction, saveEngine } from './engine/save.ts';
import {
  hasChangedMemory,
  hasSyncedRename,
  isAllOnDisk,
  isEntryAheadOfData,
} from './engine/save-facts.ts';
import {
  clearSelection,
  getAnalysis,
  getDisk,
  getOutcomes,
  getPersistence,
  type SaveConfig,
  type SaveState,
} from './engine/save-state.ts';
import { countInodes, listDirtyItems } from './engine/write-back.ts';
import { simulator } from './simulator.ts';
import { plug } from './topic.ts';

type Frame = FrameOf<typeof saveEngine>;

const stranger = getScenario(plug, 'stranger');
// Only one preset has a second process, so it is played more often.
const presets = [...simulator.presets.map((id) => getScenario(plug, id)), stranger, stranger];
const SWITCHES = ['usesTemporary', 'syncsFile', 'syncsDirectory'] as const;

/** Chooses a file system, turns a switch, and sometimes adds or removes a line in the editor. */
function chooseConfig(preset: SaveConfig, { draw, pick }: Chooser): SaveConfig {
  let lines: readonly LineId[] = getLines(preset);
  if (draw(3) > 0) lines = toggleSafeguard(lines, pick(SWITCHES));
  if (draw(2) === 0) lines = lines.toSpliced(draw(lines.length + 1), draw(2), pick(LINE_IDS));
  const config = { ...withLines(preset, lines), fileSystem: pick(FILE_SYSTEM_IDS) };
  return countInodes({ config, fileSystem: config.fileSystem }) > MAX_INODES ? preset : config;
}

function chooseActions({ state }: Frame, { draw, pick }: Chooser): SaveAction[] | null {
  const dirty = listDirtyItems(state);
  if (draw(4) === 0)
    return [
      { type: 'crash-state', content: pick(getOutcomes(state)).content, keepsWriteback: true },
    ];
  if (state.phase !== 'running') return [{ type: pick(['restart', 'list'] as const) }];
  if (dirty.length > 0 && draw(2) === 0) return [{ type: 'write-back', ...pick(dirty) }];
  return draw(8) === 0 ? null : [{ type: 'call' }];
}

const getMemory = (state: SaveState, callCount = state.callCount) =>
  getAnalysis(state).execution.memories[callCount]!;
const readDisk = (state: SaveState) => listFiles(getDisk(state))[FILE] ?? null;
const getCall = ({ action, state }: Frame) =>
  action?.type === 'call' ? state.config.calls[state.callCount - 1] : undefined;

checkClaims<Frame, SaveConfig>(
  { presets, runs: 1500, length: 16, chooseConfig, chooseActions },
  {
    'the other process commits a rename only if a successful one was still unsynced': (frame) => {
      const { state } = frame;
      if (`${getCall(frame)}` !== 'fsync,log' || state.fileSystem === 'promise') return null;
      const { ops } = getAnalysis(state).execution;
      const unsynced = getPersistence({ ...state, callCount: state.callCount - 1, arrivals: {} });
      const isRenamePending = unsynced.some(
        (extent, i) => extent === 'none' && state.config.calls[ops[i]!.call]![0] === 'rename',
      );
      return [hasSyncedRename(state), isRenamePending];
    },
    'an entry is blamed for an empty file only if its writeback hid data': (
      { state, events: [event], index },
      { frames },
    ) => {
      if (event?.kind !== 'write-back' || !isEntryAheadOfData(state, event)) return null;
      const before = getDisk(frames[index - 1]!.state);
      const isRedirected = before.names.get(FILE) !== getDisk(state).names.get(FILE);
      const hasData = Boolean(listFiles(getMemory(state))[FILE]);
      return [
        { content: '', isRedirected: true, hasData: true },
        { content: readDisk(state), isRedirected, hasData },
      ];
    },
    'once all changes are on the disk, every crash leaves the file as it is in memory': ({
      state,
    }) => {
      if (state.phase !== 'running' || state.beforeSelection || !isAllOnDisk(state)) return null;
      const contents = getOutcomes(state).map(({ content }) => content);
      return [contents, [listFiles(getMemory(state))[FILE] ?? null]];
    },
    'a truncation changes the file unless it is empty': (frame) => {
      const call = getCall(frame);
      if (call?.[0] !== 'trunc' && `${call}` !== `open,${FILE},w`) return null;
      const { state } = frame;
      const files = [state.callCount - 1, state.callCount].map((n) =>
        listFiles(getMemory(state, n)),
      );
      return [hasChangedMemory(state), !isDeepStrictEqual(files[0], files[1])];
    },
    'operations on different inodes have different names': ({ state, index }) => {
      if (index > 0) return null;
      const { execution } = getAnalysis(state);
      const named = execution.ops.flatMap(({ kind, inode }, i) =>
        kind === 'name' ? [] : { name: describeOp(execution, i, 'whole'), inode },
      );
      return [named.filter((a) => named.some((b) => a.name === b.name && a.inode !== b.inode)), []];
    },
    'a selected crash state is on the disk, with every earlier writeback': (
      { state, action, index },
      { frames },
    ) => {
      if (action?.type !== 'crash-state') return null;
      const earlier = getPersistence(clearSelection(frames[index - 1]!.state));
      const now = getPersistence(state);
      const isUndone =
        state.phase !== 'listed' &&
        earlier.some((extent, i) => extent !== 'none' && now[i] !== 'whole' && now[i] !== extent);
      return [
        [readDisk(state), isUndone],
        [action.content, false],
      ];
    },
    'the disk is always one of the crash states on offer': ({ state }) => [
      getOutcomes(state).some(({ content }) => content === readDisk(state)),
      true,
    ],
    'no disk contradicts a guarantee': ({ state }) => {
      const { atomic, durable } = getAnalysis(state).guarantees;
      const content = readDisk(state);
      const isSaved = state.config.calls.slice(0, state.callCount).some(([kind]) => kind === 'ack');
      const isCorrupt = content !== OLD_CONTENT && content !== NEW_CONTENT;
      const isLost = isSaved && content !== NEW_CONTENT;
      return [(atomic !== 'no' && isCorrupt) || (durable !== 'no' && isLost), false];
    },
  },
);

function runCalls(config: SaveConfig, count = config.calls.length) {
  const before = { ...saveEngine.init(config, 1), callCount: count - 1 };
  return saveEngine.step(before, { type: 'call' });
}

test.each(['xfs', 'ext4-recorded'] as const)(
  'on %s, the other process’s fsync reports the disk under every switch',
  (fileSystem) => {
    for (const usesTemporary of [true, false])
      for (const syncsFile of [true, false])
        for (const syncsDirectory of [true, false]) {
          const lines = buildLines({ usesTemporary, syncsFile, syncsDirectory });
          const { state, events } = runCalls({ ...withLines(stranger.config, lines), fileSystem });
          expect(hasSyncedRename(state)).toBe(usesTemporary && !syncsDirectory);
          expect(readDisk(state)).toBe(syncsFile ? NEW_CONTENT : '');
          if (fileSystem === 'xfs' && hasSyncedRename(state))
            expect(saveEngine.caption(state, events)).toContain(describeFinding(state));
        }
  },
);

test('a rename that is missing from the disk counts, although no item is dirty', () => {
  let state = runCalls(getScenario(plug, 'backup-first').config).state;
  for (const item of listDirtyItems(state))
    ({ state } = saveEngine.step(state, { type: 'write-back', ...item }));
  expect(isAllOnDisk(state)).toBe(true);

  const config = withLines(state.config, ['back-up', 'unlink-backup']);
  ({ state } = saveEngine.step(runCalls(config).state, {
    type: 'write-back',
    inode: 0,
    part: 'entry',
  }));
  expect(listDirtyItems(state)).toEqual([]);
  expect(readDisk(state)).toBe(OLD_CONTENT);
  expect(isAllOnDisk(state)).toBe(false);
});
