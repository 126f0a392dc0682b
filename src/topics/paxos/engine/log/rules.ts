import type { ActionIn } from '../../../../lab/engine-tables.ts';
import type { Condition } from '../../../../lab/rules.ts';
import { type Place, row, rulesOf } from './checks.ts';
import { catchUp, learn } from './learning.ts';
import { ask, promise } from './phase-1.ts';
import { accept, propose } from './phase-2.ts';
import { crash, restart } from './presence.ts';

/** A client sends the next command, to every member. */
const submit = row(
  {},
  {
    label: ({ config, submitted }) => `A client sends ${config.commands[submitted] ?? 'a command'}`,
    title: () => 'No client can send more',
    *conditions({ config, submitted }) {
      yield {
        holds: submitted < config.commands.length,
        formula: () => 'Len(sent) < Len(Commands)',
        rule: 'Send each command once.',
        explainFailure: () => 'The clients have sent all their commands.',
      };
    },
    apply: (state) => ({
      state: { ...state, submitted: state.submitted + 1 },
      events: [{ kind: 'submit', command: state.config.commands[state.submitted]! }],
    }),
  },
);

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
const outside = (rule: string, text: string = rule): Condition<Place> => ({
  holds: false,
  rule,
  explainFailure: () => text,
});

export const rules = rulesOf(actions, {
  member({ config: { members } }, member) {
    if (isIndex(member, members)) return null;
    const all = `R0 to R${members - 1}`;
    return outside(`Members go from ${all}.`, `There is no member ${member}: they are ${all}.`);
  },
  ballot: ({ config: { ballots } }, ballot) =>
    isIndex(ballot, ballots) ? null : outside(`Ballots go from 0 to ${ballots - 1} here.`),
  slot: ({ config: { slots } }, slot) =>
    isIndex(slot, slots) ? null : outside(`The log has slots 1 to ${slots}.`),
});
