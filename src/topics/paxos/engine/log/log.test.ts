import { describe, expect, test } from 'vitest';
import { getChosenCommand, getCurrentBallot, listAppliedSlots, planSlots } from './derived.ts';
import { logEngine } from './engine.ts';
import { suggestNextAction } from './hint.ts';
import { type LogAction, rules } from './rules.ts';
import {
  accept,
  ask,
  crash,
  FIVE_MEMBERS,
  learn,
  PHASE_1,
  play,
  promise,
  propose,
  submit,
} from './testing/play.ts';
import { type LogState, NO_OP, NONE } from './types.ts';

const getReasonText = (state: LogState, action: LogAction) =>
  rules
    .getRefusal(state, action)
    ?.reasons.map((r) => r.text)
    .join(' ');

describe('one phase 1 for every slot', () => {
  test('a quorum of promises opens all slots at once', () => {
    const state = play(FIVE_MEMBERS, ...PHASE_1, submit, submit, propose(0, 0, 'x=1'));
    expect(logEngine.refusalReason(state, propose(0, 1, 'y=2'))).toBeNull();
    expect(getCurrentBallot(state)).toBe(0);
  });

  test('before the quorum nothing may be proposed', () => {
    const state = play(FIVE_MEMBERS, ask(0), promise(0, 1), submit);
    expect(getReasonText(state, propose(0, 0, 'x=1'))).toBe(
      'R0 has 2 of the 3 promises that a proposal needs. R2, R3 and R4 may have accepted a value that R0 does not know.',
    );
  });

  test('a promise closes lower ballots in every slot', () => {
    const state = play(
      FIVE_MEMBERS,
      ...PHASE_1,
      submit,
      propose(0, 0, 'x=1'),
      ask(1),
      promise(1, 2),
    );
    expect(getReasonText(state, accept(0, 0, 2))).toBe(
      'R2 has promised ballot 1, so it rejects ballot 0 in every slot.',
    );
    expect(logEngine.refusalReason(state, accept(0, 0, 3))).toBeNull();
  });
});

describe('a takeover', () => {
  const GAP = [
    ...PHASE_1,
    submit,
    submit,
    submit,
    propose(0, 0, 'x=1'),
    propose(0, 1, 'y=2'),
    accept(0, 1, 1),
    crash(0),
    accept(0, 1, 2),
    ask(1),
    promise(1, 2),
    promise(1, 3),
  ];

  test('copies what is reported, fills the gap below it, and goes on with new commands', () => {
    const state = play(FIVE_MEMBERS, ...GAP);
    expect(planSlots(state, 1)).toEqual([
      { kind: 'gap', value: NO_OP },
      { kind: 'copy', value: 'y=2', from: 0 },
      { kind: 'free', value: 'x=1' },
      { kind: 'free', value: null },
    ]);
    expect(getReasonText(state, propose(1, 1, 'z=3'))).toBe(
      'R1 must adopt y=2: of the values reported for slot 2 it has the highest ballot, 0. R0 and R4 have not replied, and together with R1 and R2 may have chosen y=2.',
    );
    expect(getReasonText(state, propose(1, 0, 'y=2'))).toBe('R1 has a slot for y=2 already.');
    expect(getReasonText(state, propose(1, 2, NO_OP))).toBe(
      'Slot 3 is free, and a no-op only fills a gap.',
    );
    expect(getReasonText(state, propose(1, 2, 'z=3'))).toBe(
      'x=1 was sent before z=3, and the commands are placed in order.',
    );
    expect(getReasonText(state, propose(1, 3, 'x=1'))).toBe(
      'Slot 3 is free too, and the slots are filled in order.',
    );
  });

  test('a slot chosen after a hole is learned, and applied only once the hole is filled', () => {
    const copied = play(
      FIVE_MEMBERS,
      ...GAP,
      propose(1, 1, 'y=2'),
      accept(1, 1, 2),
      accept(1, 1, 3),
    );
    expect(copied.members[1]!.learned[1]).toBe('y=2');
    expect(listAppliedSlots(copied, copied.members[1]!)).toEqual([]);
    const filling = [propose(1, 0, NO_OP), accept(1, 0, 2), accept(1, 0, 4)];
    const filled = filling.reduce((s, a) => logEngine.step(s, a).state, copied);
    expect(listAppliedSlots(filled, filled.members[1]!)).toEqual([0, 1]);
  });

  test('of two reported votes the one with the higher ballot counts', () => {
    const state = play(
      FIVE_MEMBERS,
      ...[ask(0), promise(0, 3), promise(0, 4), submit, submit],
      ...[propose(0, 0, 'x=1'), propose(0, 1, 'y=2'), accept(0, 0, 3), accept(0, 1, 1)],
      ...[ask(1), promise(1, 2), promise(1, 4), propose(1, 0, NO_OP), accept(1, 0, 2)],
      ...[ask(2), promise(2, 3), promise(2, 4)],
    );
    // R3 reports x=1 in ballot 0, R2 itself the no-op in ballot 1.
    expect(planSlots(state, 2)[0]).toEqual({ kind: 'copy', value: NO_OP, from: 1 });
  });
});

describe('chosen and learned values', () => {
  test('a quorum chooses a value even if the leader has crashed', () => {
    const state = play(
      FIVE_MEMBERS,
      ...[...PHASE_1, submit, propose(0, 0, 'x=1'), accept(0, 0, 1), crash(0), accept(0, 0, 2)],
    );
    expect(getChosenCommand(state, 0)).toBe('x=1');
    expect(state.members.every((m) => m.learned[0] === null)).toBe(true);
    expect(getReasonText(state, learn(3, 0))).toBe(
      'No running node knows of a value chosen in slot 1.',
    );
  });

  test('a crash ends leadership and keeps persistent state', () => {
    const before = play(FIVE_MEMBERS, ...PHASE_1, submit, propose(0, 0, 'x=1'));
    const restarted = [crash(0), { type: 'restart', member: 0 } as const].reduce<LogState>(
      (s, a) => logEngine.step(s, a).state,
      before,
    );
    expect(restarted.members[0]).toEqual(before.members[0]);
    expect(getCurrentBallot(restarted)).toBe(NONE);
    expect(getReasonText(restarted, propose(0, 1, 'x=1'))).toBe(
      'R0 has crashed since it started ballot 0, and is no longer the leader.',
    );
  });
});

test('suggested actions complete the log after a leader crash', () => {
  let state = play(
    FIVE_MEMBERS,
    ...PHASE_1,
    submit,
    propose(0, 0, 'x=1'),
    submit,
    submit,
    crash(0),
  );
  for (let next = suggestNextAction(state); next !== null; next = suggestNextAction(state)) {
    state = logEngine.step(state, next).state;
  }
  const live = state.members.filter((m) => m.isUp);
  expect(live.map((m) => m.learned)).toEqual(
    Array.from({ length: 4 }, () => ['x=1', 'y=2', 'z=3', null]),
  );
});

test('with break-promise a lower vote lowers neither the promise nor the stored vote', () => {
  const actions = [
    ...[...PHASE_1, submit, propose(0, 0, 'x=1')],
    ...[ask(1), promise(1, 0), promise(1, 2), propose(1, 0, 'x=1'), accept(1, 0, 2)],
    accept(0, 0, 2),
  ];
  const { members } = actions.reduce(
    (state, action) => logEngine.step(state, action).state,
    logEngine.init({ ...FIVE_MEMBERS, broken: 'break-promise' }, 0),
  );
  expect([members[2]!.promisedBallot, members[2]!.accepted[0]!.ballot]).toEqual([1, 1]);
});
