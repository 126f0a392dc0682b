import * as v from 'valibot';
import { type ActionOf, actionSchema } from '../../../../lab/action.ts';
import { defineEngine } from '../../../../lab/engine.ts';
import type { Moment, Run } from './moments.ts';

/** A recorded run, to be gone through moment by moment. */
export interface SteppedRun extends Run {
  /** Of its file. */
  readonly name: string;
}

export interface SteppedState {
  readonly run: SteppedRun;
  readonly at: number;
}

const actions = v.variant('type', [actionSchema('next')]);
export type SteppedAction = ActionOf<typeof actions>;
interface SteppedEvent {
  readonly kind: 'message' | 'leads' | 'other';
  /** Whether the next one is of another command. */
  readonly last: boolean;
}

export const momentOf = ({ run, at }: SteppedState): Moment => run.moments[at]!;

export const leaderOf = ({ nodes }: Moment): number | null => {
  const leading = nodes.filter(({ role }) => role === 'StateLeader');
  return leading.sort((a, b) => b.term - a.term)[0]?.id ?? null;
};

export const areEqual = ({ nodes }: Moment): boolean =>
  nodes.every(
    ({ terms, base }) => `${base.index} ${terms}` === `${nodes[0]!.base.index} ${nodes[0]!.terms}`,
  );

/** Its moments stand there from the start; a step goes on to the next. */
export const steppedEngine = defineEngine<SteppedRun, SteppedState, SteppedAction, SteppedEvent>({
  actions,
  init: (run) => ({ run, at: 0 }),
  enabled: ({ run, at }) => (at + 1 < run.moments.length ? [{ type: 'next' }] : []),
  refusalReason: ({ run, at }) => (at + 1 < run.moments.length ? null : 'The record ends here.'),
  step({ run, at }) {
    const state = { run, at: at + 1 };
    const [before, now, after] = [run.moments[at]!, run.moments[at + 1]!, run.moments[at + 2]];
    const leads = leaderOf(now) !== null && leaderOf(now) !== leaderOf(before);
    const kind = leads ? 'leads' : now.taken ? 'message' : 'other';
    return { state, events: [{ kind, last: after?.part !== now.part }] };
  },
  caption: (state) => {
    const before = state.run.moments[state.at - 1];
    const now = momentOf(state);
    const done = before && now.nodes.length > 2 && areEqual(now) && !areEqual(before);
    return `${now.words}${done ? ' Now all logs are equal.' : ''}`;
  },
  describe: () => 'Go on',
  invariants: {},
  markKinds: [{ id: 'leads', label: 'a new leader', tone: 'accent' }],
  markKind: ([event]) => (event?.kind === 'leads' ? 'leads' : null),
  isLinear: true,
  stepSizes: [
    { id: 'message', label: 'Message' },
    { id: 'command', label: 'Command' },
  ],
  stepSize: ([event]) => (event?.last === false ? 0 : 1),
});

/** The record up to where ours goes another way, and there both. */
export function stepped(name: string, run: Run): SteppedRun {
  const [parting] = run.partings;
  if (!parting) return { ...run, name };
  const { line, expected, found } = parting;
  const shared = run.moments.filter((moment) => moment.line < line);
  const [theirs, ours] = [expected, found].map((lines) => firstApart(lines, [expected, found]));
  const words = `At line ${line} the two part. The record has “${theirs}”, and by etcd’s rules it would be “${ours}”.`;
  const nodes = shared.at(-1)?.nodes ?? [];
  return {
    ...run,
    name,
    moments: [...shared, { line, words, taken: null, refused: false, nodes, part: -1 }],
  };
}

function firstApart(
  lines: readonly string[],
  [one, other]: readonly (readonly string[])[],
): string {
  const at = one!.findIndex((line, i) => line !== other![i]);
  return (lines[at < 0 ? one!.length : at] ?? 'nothing').trim().slice(0, 100);
}
