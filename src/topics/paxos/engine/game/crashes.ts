import * as v from 'valibot';
import { listChosen } from '../spec/chosen.ts';
import { applyAction } from '../spec/rules.ts';
import { NONE } from '../spec/types.ts';
import { createEvent, requireRunning, requireValidMember, row } from './checks.ts';
import { member } from './fields.ts';
import { isCrashed } from './messages.ts';
import { memberName } from './names.ts';

export const crash = row(
  { member },
  {
    label: (_, { member }) => `${memberName(member)} goes silent`,
    title: (_, { member }) => `${memberName(member)} cannot leave`,
    *conditions(state, { member }) {
      yield requireValidMember(state, member);
      yield {
        holds: !isCrashed(state, member),
        rule: 'Only who is there can leave.',
        explainFailure: () => `${memberName(member)} is away already.`,
      };
    },
    apply: (state, { member }) => ({
      state: { ...state, crashed: state.crashed | (1 << member) },
      events: [createEvent('crash', { member })],
    }),
  },
);

export const restart = row(
  { member, memory: v.picklist(['kept', 'lost']) },
  {
    label: (_, { member, memory }) =>
      `${memberName(member)} returns${memory === 'lost' ? ', its memory lost' : ''}`,
    title: (_, { member, memory }) =>
      memory === 'lost'
        ? `${memberName(member)} may not return without its memory`
        : `${memberName(member)} cannot return`,
    *conditions(state, { member, memory }) {
      const name = memberName(member);
      const promisedBallot = state.spec.maxBal[member];
      yield {
        holds: isCrashed(state, member),
        rule: 'Only who is away can return.',
        explainFailure: () => `${name} is there.`,
      };
      yield {
        holds: memory === 'kept' || state.config.board.broken === 'amnesia',
        rule: 'Keep promise and votes where a crash cannot reach them.',
        explainFailure: () =>
          `${name} promised ${promisedBallot === NONE ? 'nothing yet' : `ballot ${promisedBallot}`}, and may not forget it.`,
      };
    },
    apply(state, { member, memory }) {
      const restarted = { ...state, crashed: state.crashed & ~(1 << member) };
      if (memory === 'kept')
        return { state: restarted, events: [createEvent('restart', { member })] };
      return {
        state: { ...restarted, spec: applyAction(state.spec, { type: 'crash', acceptor: member }) },
        events: [createEvent('restart', { member, forgets: true })],
      };
    },
  },
);

/**
 * Deletes a member's promise and vote after a value is chosen. Legal only with `broken: 'prune'`.
 */
export const prune = row(
  { member },
  {
    label: (_, { member }) => `${memberName(member)} deletes its votes`,
    title: (_, { member }) => `${memberName(member)} may not delete its votes`,
    *conditions(state, { member }) {
      const name = memberName(member);
      yield requireValidMember(state, member);
      yield requireRunning(state, member);
      yield {
        holds: false,
        isDisabled: state.config.board.broken === 'prune',
        rule: 'Keep promise and votes, also when a colour has won.',
        explainFailure: () => `A later leader may still ask ${name} what it voted for.`,
      };
      yield {
        holds: listChosen(state.spec).length > 0,
        rule: 'Delete them only when a colour has won.',
        explainFailure: () => 'No colour has won yet.',
      };
      yield {
        holds: state.spec.maxBal[member] !== NONE,
        rule: 'Delete only what is there.',
        explainFailure: () => `${name} has written nothing down.`,
      };
    },
    apply: (state, { member }) => ({
      state: { ...state, spec: applyAction(state.spec, { type: 'prune', acceptor: member }) },
      events: [createEvent('prune', { member })],
    }),
  },
);
