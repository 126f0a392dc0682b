import * as v from 'valibot';
import { isRuleOff } from '../spec/broken-rules.ts';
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
    label: (_, { member }) => `${memberName(member)} crashes`,
    title: (_, { member }) => `${memberName(member)} cannot crash`,
    *conditions(state, { member }) {
      yield requireValidMember(state, member);
      yield {
        holds: !isCrashed(state, member),
        rule: 'Only a running node can crash.',
        explainFailure: () => `${memberName(member)} has already crashed.`,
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
      `${memberName(member)} restarts${memory === 'lost' ? ' without its state' : ''}`,
    title: (_, { member, memory }) =>
      memory === 'lost'
        ? `${memberName(member)} may not restart without its state`
        : `${memberName(member)} cannot restart`,
    *conditions(state, { member, memory }) {
      const name = memberName(member);
      const promisedBallot = state.spec.maxBal[member];
      yield {
        holds: isCrashed(state, member),
        rule: 'Only a crashed node can restart.',
        explainFailure: () => `${name} is running.`,
      };
      yield {
        holds: memory === 'kept' || isRuleOff(state.config.board, 'amnesia'),
        rule: 'Keep the promise and the accepted value on disk.',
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
    label: (_, { member }) => `${memberName(member)} erases its state`,
    title: (_, { member }) => `${memberName(member)} may not erase its state`,
    *conditions(state, { member }) {
      const name = memberName(member);
      yield requireValidMember(state, member);
      yield requireRunning(state, member);
      yield {
        holds: false,
        isDisabled: isRuleOff(state.config.board, 'prune'),
        rule: 'Keep the state even after a value is chosen.',
        explainFailure: () => `A later proposer may still need the value that ${name} accepted.`,
      };
      yield {
        holds: listChosen(state.spec).length > 0,
        rule: 'Erase the state only after a value is chosen.',
        explainFailure: () => 'No value is chosen yet.',
      };
      yield {
        holds: state.spec.maxBal[member] !== NONE,
        rule: 'Erase only a state that exists.',
        explainFailure: () => `${name} has stored nothing.`,
      };
    },
    apply: (state, { member }) => ({
      state: { ...state, spec: applyAction(state.spec, { type: 'prune', acceptor: member }) },
      events: [createEvent('prune', { member })],
    }),
  },
);
