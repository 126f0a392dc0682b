import type { ActionIn } from '#core/engine-tables.ts';
import type { Condition } from '#core/rules.ts';
import { type LogLocation, row, rulesOf } from './checks.ts';
import { crash, restart } from './crashes.ts';
import { catchUp, learn } from './learning.ts';
import { ask, promise } from './phase-1.ts';
import { accept, propose } from './phase-2.ts';

/** A client sends the next command, to every member. */
const submit = row(
  {},
  {
    label: ({ config, submittedCount }) =>
      `A client sends ${config.commands[submittedCount] ?? 'a command'}`,
    title: () => 'No client can send more',
    *conditions({ config, submittedCount }) {
      yield {
        holds: submittedCount < config.commands.length,
        formula: () => 'Len(sent) < Len(Commands)',
        rule: 'Send each command once.',
        explainFailure: () => 'The clients have sent all their commands.',
      };
    },
    apply: (state) => ({
      state: { ...state, submittedCount: state.submittedCount + 1 },
      events: [{ kind: 'submit', command: state.config.commands[state.submittedCount]! }],
    }),
  },
);

/** Definitions of all actions, by `type`. */
export const actions = {
  submit,
  ask,
  promise,
  propose,
  accept,
  learn,
  'catch-up': catchUp,
  crash,
  restart,
};
export type LogAction = ActionIn<typeof actions>;

const isIndex = (value: number, length: number) =>
  Number.isInteger(value) && value >= 0 && value < length;
const createRangeFailure = (rule: string, text: string = rule): Condition<LogLocation> => ({
  holds: false,
  rule,
  explainFailure: () => text,
});

/** Legality checks derived from `actions`, with range checks for members, ballots and slots. */
export const rules = rulesOf(actions, {
  member({ config: { members } }, member) {
    if (isIndex(member, members)) return null;
    const all = `R0 to R${members - 1}`;
    return createRangeFailure(
      `Nodes go from ${all}.`,
      `There is no node ${member}: they are ${all}.`,
    );
  },
  ballot: ({ config: { ballots } }, ballot) =>
    isIndex(ballot, ballots)
      ? null
      : createRangeFailure(`Ballots go from 0 to ${ballots - 1} here.`),
  slot: ({ config: { slots } }, slot) =>
    isIndex(slot, slots) ? null : createRangeFailure(`The log has slots 1 to ${slots}.`),
});
