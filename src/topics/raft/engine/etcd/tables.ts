import { formatConfState, formatProgress } from './format.ts';
import {
  applySimpleChange,
  enterJoint,
  leaveJoint,
  NO_MEMBERS,
  type ProgressTracker,
  RefusedConfChange,
} from './members.ts';
import { committedIndex, jointResult, voteResult } from './quorum.ts';
import { type Directive, readChanges } from './script.ts';

/** State of a `confchange/testdata` test: a configuration without nodes. */
export interface ConfChangeTest {
  tracker: ProgressTracker;
  /** The last index of a log that grows by one with each command. */
  lastIndex: number;
}

export const newConfChangeTest = (): ConfChangeTest => ({
  tracker: { members: NO_MEMBERS, progress: {} },
  lastIndex: 0,
});

function runChange(
  confChangeTest: ConfChangeTest,
  make: (before: ProgressTracker) => ProgressTracker,
): readonly string[] {
  try {
    confChangeTest.tracker = make(confChangeTest.tracker);
    const { members, progress } = confChangeTest.tracker;
    return [formatConfState(members), ...formatProgress(progress, { maxInflight: 10 })];
  } catch (error) {
    if (error instanceof RefusedConfChange) return [error.message];
    throw error;
  } finally {
    confChangeTest.lastIndex += 1;
  }
}

/** Parses both voter sets and each voter’s value of the option `key`; `_` means no value. */
function parseVoterInputs({ options }: Directive, key: string) {
  const [voters, outgoing] = ['cfg', 'cfgj'].map((set) =>
    (options[set] ?? []).filter((id) => id !== 'zero').map(Number),
  ) as [number[], number[]];
  const ids = [...new Set([...voters, ...outgoing])];
  const inputs = new Map(ids.map((id, i) => [id, options[key]?.[i] ?? '_']));
  return { voters, outgoing, ids, getInput: (id: number) => inputs.get(id)! };
}

function runCommitted(directive: Directive): readonly string[] {
  const { voters, outgoing, ids, getInput } = parseVoterInputs(directive, 'idx');
  const getMatchIndex = (id: number) => (getInput(id) === '_' ? undefined : Number(getInput(id)));
  const index = Math.min(
    committedIndex(voters, getMatchIndex),
    committedIndex(outgoing, getMatchIndex),
  );
  if (ids.length === 0) return ['<empty majority quorum>∞'];
  return [...formatBars(ids, getMatchIndex), String(index)];
}

/** Formats one bar per voter, whose length is the number of voters with a lower index. */
function formatBars(
  ids: readonly number[],
  getMatchIndex: (id: number) => number | undefined,
): readonly string[] {
  const sorted = ids.toSorted((a, b) => a - b);
  const rows = sorted.map((id) => {
    const own = getMatchIndex(id);
    const behind = sorted.filter((other) => (getMatchIndex(other) ?? 0) < (own ?? 0)).length;
    const bar = own === undefined ? '?' : `${'x'.repeat(behind)}>`;
    return `${bar.padEnd(ids.length + 1)} ${String(own ?? 0).padStart(5)}    (id=${id.toString(16)})`;
  });
  return [`${' '.repeat(ids.length)}    idx`, ...rows];
}

function runVote(directive: Directive): readonly string[] {
  const { voters, outgoing, getInput } = parseVoterInputs(directive, 'votes');
  const votes = (id: number) => (getInput(id) === '_' ? undefined : getInput(id) === 'y');
  return [jointResult(voteResult(voters, votes), voteResult(outgoing, votes))];
}

const parseInputChanges = ({ input }: Directive) => readChanges(input.join(' '));

/** The commands of `quorum/testdata` and `confchange/testdata`. */
export const TABLE_HANDLERS: Readonly<
  Record<
    string,
    (env: { readonly confChangeTest: ConfChangeTest }, directive: Directive) => readonly string[]
  >
> = {
  committed: (_, directive) => runCommitted(directive),
  vote: (_, directive) => runVote(directive),
  simple: ({ confChangeTest }, directive) =>
    runChange(confChangeTest, (before) =>
      applySimpleChange(before, parseInputChanges(directive), confChangeTest.lastIndex),
    ),
  'enter-joint': ({ confChangeTest }, directive) => {
    const autoLeave = directive.options.autoleave?.[0] === 'true';
    return runChange(confChangeTest, (before) =>
      enterJoint(before, parseInputChanges(directive), autoLeave, confChangeTest.lastIndex),
    );
  },
  'leave-joint': ({ confChangeTest }) => runChange(confChangeTest, leaveJoint),
};
