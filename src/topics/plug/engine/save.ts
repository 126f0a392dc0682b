import * as v from 'valibot';
import { type ActionIn, createEngineTables } from '#core/engine-tables.ts';
import { formatCall } from './calls.ts';
import {
  captionSave,
  describeFinding,
  describeItem,
  describeOp,
  describeRuledOutState,
} from './captions.ts';
import { type CrashState, listExtents } from './crash-states.ts';
import { FILE_SYSTEM_IDS, FILE_SYSTEMS } from './file-systems.ts';
import { describeEdit, getLines, LINE_IDS, type LineId, MAX_LINES, withLines } from './programs.ts';
import {
  clearSelection,
  getAnalysis,
  getOutcomes,
  getPersistence,
  getVerdict,
  PARTS,
  type SaveConfig,
  type SaveEvent,
  type SaveState,
  withArrivals,
} from './save-state.ts';
import { isDamaged } from './verdict.ts';
import { countInodes, findArrivals, isDirty, listWrittenItems } from './write-back.ts';

/** Engine that steps through one save: system calls, writeback, and the power failure. */

const { row, engine } = createEngineTables<SaveConfig, SaveState, SaveEvent>();

const POWER_IS_OFF = 'The power is off.';

/** Number of files that the picture has room for. */
export const MAX_INODES = 3;
const index = v.pipe(v.number(), v.integer(), v.minValue(0));

/** Finds a crash state with this content: the latest, and of those the one with the least writeback. */
function findCrashState(state: SaveState, content: string | null): CrashState | undefined {
  const countArrivals = ({ persistence }: CrashState) =>
    persistence.filter((extent) => extent !== 'none').length;
  return getOutcomes(state)
    .find((outcome) => outcome.content === content)
    ?.states.toSorted(
      (a, b) => b.callCount - a.callCount || countArrivals(a) - countArrivals(b),
    )[0];
}

interface Selection {
  readonly content: string | null;
  readonly keepsWriteback?: true | undefined;
}

/** Puts a crash state on the disk; `null` if none has that content. */
function selectCrashState(
  state: SaveState,
  { content, keepsWriteback }: Selection,
): SaveState | null {
  const start = keepsWriteback ? clearSelection(state) : withArrivals(state, {});
  const found = findCrashState(start, content);
  if (!found) return null;
  const arrivals = Object.fromEntries(found.persistence.entries());
  return { ...start, callCount: found.callCount, arrivals, beforeSelection: start.arrivals };
}

/** Changes the program. A finished one stays finished, and any other resumes at its first changed call. */
function edit(state: SaveState, lines: readonly LineId[]): SaveState {
  const config = withLines(state.config, lines);
  const { calls } = state.config;
  const isListed = state.phase === 'listed';
  const changed = calls.findIndex((call, i) => `${call}` !== `${config.calls[i]}`);
  const callCount =
    isListed || state.callCount === calls.length
      ? config.calls.length
      : Math.min(state.callCount, changed < 0 ? Infinity : changed);
  return { ...withArrivals(state, {}), config, callCount, phase: isListed ? 'listed' : 'running' };
}

const actions = {
  call: {
    refusal({ phase, callCount, config }: SaveState) {
      if (phase !== 'running') return POWER_IS_OFF;
      return callCount < config.calls.length
        ? null
        : 'The program has made all of its system calls.';
    },
    label: ({ config, callCount }: SaveState) =>
      `Next system call: ${formatCall(config.calls[callCount]!)}`,
    apply: (state: SaveState) => ({
      state: { ...withArrivals(state, state.arrivals), callCount: state.callCount + 1 },
      events: [{ kind: 'call', name: state.config.calls[state.callCount]![0] } as const],
    }),
  },
  arrive: row(
    { op: index, extent: v.picklist(['length', 'whole']) },
    {
      candidates: (state) =>
        getPersistence(state).flatMap((_, op) =>
          (['whole', 'length'] as const).map((extent) => ({ op, extent })),
        ),
      refusal(state, { op, extent }) {
        if (state.phase !== 'running') return POWER_IS_OFF;
        const { execution } = getAnalysis(state);
        const persistence = getPersistence(state);
        if (op >= persistence.length) return 'No system call has made that change yet.';
        if (persistence[op] === 'whole' || persistence[op] === extent)
          return 'That is on the disk already.';
        const issued = execution.ops[op]!;
        if (!listExtents(issued).includes(extent))
          return 'Only a write that extends the file changes its size.';
        const missing = issued.dependencies.find((i) => persistence[i] !== 'whole');
        if (missing === undefined) return null;
        return `On ${execution.fileSystem.label}, ${describeOp(execution, missing, 'whole')} must be written back first.`;
      },
      label: (state, { op, extent }) =>
        `Write back ${describeOp(getAnalysis(state).execution, op, extent)}`,
      apply: (state, { op, extent }) => ({
        state: withArrivals(state, { ...state.arrivals, [op]: extent }),
        events: [{ kind: 'arrival', op, extent }],
      }),
    },
  ),
  cut: {
    refusal: ({ phase }: SaveState) => (phase === 'running' ? null : POWER_IS_OFF),
    label: () => 'Pull the plug',
    apply: (state: SaveState) => ({
      state: { ...state, phase: 'cut' } as const,
      events: [{ kind: 'cut' } as const],
    }),
  },
  list: {
    refusal: ({ phase }: SaveState) => (phase === 'cut' ? null : 'Pull the plug first.'),
    label: () => 'Show all crash states of the program',
    apply: (state: SaveState) => ({
      state: { ...state, phase: 'listed' } as const,
      events: [{ kind: 'list' } as const],
    }),
  },
  'file-system': row(
    { id: v.picklist(FILE_SYSTEM_IDS) },
    {
      candidates: () => FILE_SYSTEM_IDS.map((id) => ({ id })),
      refusal: ({ fileSystem }, { id }) =>
        id === fileSystem ? 'That file system is already selected.' : null,
      label: (_, { id }) =>
        `Use ${id === 'promise' ? 'the worst-case file system' : FILE_SYSTEMS[id].label}`,
      // Operations are numbered differently on each file system.
      apply: (state, { id }) => ({
        state: { ...withArrivals(state, {}), fileSystem: id },
        events: [{ kind: 'file-system' }],
      }),
    },
  ),
  // The next three actions have their buttons in the picture, and none in the what-if menu.
  'write-back': row(
    { inode: index, part: v.picklist(PARTS) },
    {
      candidates: () => [],
      refusal(state, item) {
        if (state.phase !== 'running') return POWER_IS_OFF;
        return isDirty(state, item) ? null : 'That is on the disk already.';
      },
      label: (_, item) => `Write back ${describeItem(item)}`,
      apply(before, item) {
        const state = withArrivals(before, { ...before.arrivals, ...findArrivals(before, item) });
        const others = listWrittenItems(before, state).filter(
          ({ inode, part }) => inode !== item.inode || part !== item.part,
        );
        return { state, events: [{ kind: 'write-back', ...item, others }] };
      },
    },
  ),
  'crash-state': row(
    {
      content: v.nullable(v.pipe(v.string(), v.maxLength(2))),
      // Released links lack this field, and may select a state that undoes a writeback.
      keepsWriteback: v.optional(v.literal(true)),
    },
    {
      candidates: () => [],
      refusal: (state, selection) =>
        selectCrashState(state, selection) ? null : describeRuledOutState(state),
      label(state, selection) {
        const selected = selectCrashState(state, selection);
        return `A crash leaves ${selected ? describeFinding(selected) : 'other contents'}`;
      },
      apply: (state, selection) => ({
        state: selectCrashState(state, selection)!,
        events: [{ kind: 'crash-state' }],
      }),
    },
  ),
  edit: row(
    { lines: v.pipe(v.array(v.picklist(LINE_IDS)), v.maxLength(MAX_LINES)) },
    {
      candidates: () => [],
      refusal: (state, { lines }) => {
        if (lines.length > MAX_LINES) return `A program has at most ${MAX_LINES} lines.`;
        return countInodes(edit(state, lines)) > MAX_INODES
          ? `The picture has room for ${MAX_INODES} files.`
          : null;
      },
      label: ({ config }, { lines }) => describeEdit(getLines(config), lines),
      apply: (state, { lines }) => ({ state: edit(state, lines), events: [{ kind: 'edit' }] }),
    },
  ),
  restart: {
    refusal: ({ phase }: SaveState) => (phase === 'running' ? 'The power is still on.' : null),
    label: () => 'Run the program again, from the old file',
    apply: (state: SaveState) => ({
      state: { ...withArrivals(state, {}), callCount: 0, phase: 'running' } as const,
      events: [{ kind: 'restart' } as const],
    }),
  },
};

export type SaveAction = ActionIn<typeof actions>;

export const saveEngine = engine({
  init: (config) => ({
    config,
    fileSystem: config.fileSystem,
    callCount: 0,
    arrivals: {},
    phase: 'running',
  }),
  actions,
  events: {
    call: [
      { when: ({ name }) => name === 'fsync' || name === 'syncdir', mark: ['fsync', 'active'] },
      { when: ({ name }) => name === 'ack', mark: ['“Saved”', 'fresh'] },
    ],
    cut: { mark: ['Power failure', 'danger'] },
  },
  caption: captionSave,
  frameGroup: ([event]) => (event?.kind === 'cut' || event?.kind === 'list' ? 'cut' : null),
  invariants: {
    atomic: (state) =>
      state.phase === 'cut' && isDamaged(getVerdict(state)) ? 'the save is not atomic' : null,
    durable: (state) =>
      state.phase === 'cut' && getVerdict(state) === 'lost' ? 'the save is not durable' : null,
  },
});

/** Makes all calls, cuts the power, and lists the crash states. */
export function saveCourse({ phase, callCount, config }: SaveState): SaveAction | null {
  if (phase === 'running') return { type: callCount < config.calls.length ? 'call' : 'cut' };
  return phase === 'cut' ? { type: 'list' } : null;
}
