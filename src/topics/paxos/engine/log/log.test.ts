import { describe, expect, test } from 'vitest';
import { findViolation, IllegalAction } from '#core/engine.ts';
import { getChosenCommand, getCurrentBallot, listAppliedSlots, planSlots } from './derived.ts';
import { logEngine } from './engine.ts';
import { suggestNextAction } from './hint.ts';
import { type LogAction, rules } from './rules.ts';
import { type LogConfig, type LogState, NO_OP, NONE } from './types.ts';

const { getRefusal } = rules;

const FIVE_MEMBERS: LogConfig = {
  members: 5,
  slots: 4,
  ballots: 10,
  commands: ['x=1', 'y=2', 'z=3'],
  crashes: 2,
  broken: null,
};

const ask = (ballot: number): LogAction => ({ type: 'ask', ballot });
const promise = (ballot: number, member: number): LogAction => ({
  type: 'promise',
  ballot,
  member,
});
const submit: LogAction = { type: 'submit' };
const propose = (ballot: number, slot: number, value: string): LogAction => ({
  type: 'propose',
  ballot,
  slot,
  value,
});
const accept = (ballot: number, slot: number, member: number): LogAction => ({
  type: 'accept',
  ballot,
  slot,
  member,
});
const crash = (member: number): LogAction => ({ type: 'crash', member });
const learn = (member: number, slot: number): LogAction => ({ type: 'learn', member, slot });

const getReasonText = (state: LogState, action: LogAction) =>
  getRefusal(state, action)
    ?.reasons.map((r) => r.text)
    .join(' ');

function play(config: LogConfig, ...actions: readonly LogAction[]): LogState {
  return actions.reduce(
    (state, action) => {
      const next = logEngine.step(state, action).state;
      expect(findViolation(logEngine, next)).toBeNull();
      return next;
    },
    logEngine.init(config, 0),
  );
}

const PHASE_1 = [ask(0), promise(0, 1), promise(0, 2)];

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

test('every refusal gives its reason, and the engine throws it', () => {
  const state = play(FIVE_MEMBERS, ...PHASE_1, submit, propose(0, 0, 'x=1'), crash(3));
  const refused: readonly LogAction[] = [
    { type: 'promise', ballot: 0, member: 7 },
    ask(10),
    propose(0, 4, 'x=1'),
    ask(0),
    promise(1, 2),
    promise(0, 2),
    promise(0, 3),
    propose(0, 0, 'x=1'),
    propose(0, 1, 'x=1'),
    propose(0, 1, 'y=2'),
    accept(0, 1, 1),
    accept(0, 0, 0),
    accept(0, 0, 3),
    learn(1, 0),
    { type: 'catch-up', member: 1 },
    crash(3),
    { type: 'restart', member: 1 },
  ];
  for (const action of refused) {
    const reason = logEngine.refusalReason(state, action);
    expect(reason, JSON.stringify(action)).toMatch(/^[A-Z].*\. The rule: [A-Z].*\. [A-Z].*\.$/);
    expect(() => logEngine.step(state, action)).toThrow(new IllegalAction(reason!));
  }
});

describe('a refusal names its rule and locations:', () => {
  const chosen = [...PHASE_1, submit, propose(0, 0, 'x=1'), accept(0, 0, 1), accept(0, 0, 2)];
  const firstProposed = [
    ask(0),
    promise(0, 1),
    promise(0, 2),
    submit,
    propose(0, 0, 'x=1'),
    submit,
  ];
  const atMember = (member: number) => [{ member, slot: null }];
  const atSlot = (member: number, slot: number) => [{ member, slot }];
  const noCommands = { ...FIVE_MEMBERS, commands: [] };
  const noCrashes = { ...FIVE_MEMBERS, crashes: 0 };
  type Case = readonly [
    name: string,
    config: LogConfig,
    before: readonly LogAction[],
    action: LogAction,
    rule: RegExp,
    cells: readonly (readonly { member: number; slot: number | null }[])[],
  ];
  const cases: readonly Case[] = [
    ['no such member', FIVE_MEMBERS, [], promise(0, 9), /^Nodes go from/, [[]]],
    ['no such ballot', FIVE_MEMBERS, [], ask(10), /^Ballots go from/, [[]]],
    ['no such slot', FIVE_MEMBERS, PHASE_1, propose(0, 9, 'x=1'), /^The log has slots/, [[]]],
    ['all is sent', noCommands, [], submit, /^Send each command once/, [[]]],
    ['asked before', FIVE_MEMBERS, PHASE_1, ask(0), /^Start a ballot once/, [atMember(0)]],
    [
      'asked too low',
      FIVE_MEMBERS,
      [ask(1), promise(1, 0)],
      ask(0),
      /^Start only a ballot above/,
      [atMember(0)],
    ],
    ['asked while down', FIVE_MEMBERS, [crash(1)], ask(1), /^Only a running node/, [atMember(1)]],
    ['not asked for', FIVE_MEMBERS, [], promise(0, 1), /^Promise only in reply/, [atMember(0)]],
    [
      'promised before',
      FIVE_MEMBERS,
      PHASE_1,
      promise(0, 1),
      /^Promise only a ballot above/,
      [atMember(1)],
    ],
    [
      'no quorum',
      FIVE_MEMBERS,
      firstProposed.slice(0, 1),
      propose(0, 0, NO_OP),
      /a quorum/,
      [[], [1, 2, 3, 4].flatMap(atMember)],
    ],
    ['not asked at all', FIVE_MEMBERS, [], propose(0, 0, NO_OP), /has started/, [atMember(0)]],
    [
      'proposed before',
      FIVE_MEMBERS,
      firstProposed,
      propose(0, 0, 'y=2'),
      /^Propose one value/,
      [atSlot(0, 0)],
    ],
    [
      'leader has crashed',
      FIVE_MEMBERS,
      [...firstProposed, crash(0), { type: 'restart', member: 0 }],
      propose(0, 1, 'y=2'),
      /^Run phase 1 again after a crash/,
      [atMember(0)],
    ],
    [
      'leader has promised a higher ballot',
      FIVE_MEMBERS,
      [...firstProposed, ask(1), promise(1, 0)],
      propose(0, 1, 'y=2'),
      /^Keep the promise/,
      [atMember(0)],
    ],
    [
      'known to be chosen',
      FIVE_MEMBERS,
      [...chosen, learn(1, 0), ask(1), promise(1, 2), promise(1, 3)],
      propose(1, 0, 'x=1'),
      /^Propose nothing where/,
      [atSlot(1, 0)],
    ],
    ['never sent', FIVE_MEMBERS, firstProposed, propose(0, 1, 'z=3'), /a client has sent/, [[]]],
    [
      'a no-op where no gap is',
      FIVE_MEMBERS,
      firstProposed,
      propose(0, 1, NO_OP),
      /only into a gap/,
      [atSlot(0, 1)],
    ],
    [
      'a slot skipped',
      FIVE_MEMBERS,
      firstProposed,
      propose(0, 2, 'y=2'),
      /first free slot/,
      [atSlot(0, 1)],
    ],
    [
      'placed before',
      FIVE_MEMBERS,
      firstProposed,
      propose(0, 1, 'x=1'),
      /^Place each command/,
      [atSlot(0, 0)],
    ],
    [
      'nothing to accept',
      FIVE_MEMBERS,
      firstProposed,
      accept(0, 1, 1),
      /^Accept only what/,
      [atSlot(0, 1)],
    ],
    [
      'accepted before',
      FIVE_MEMBERS,
      firstProposed,
      accept(0, 0, 0),
      /^Accept a proposal once/,
      [atSlot(0, 0)],
    ],
    [
      'closed by a promise',
      FIVE_MEMBERS,
      [...firstProposed, ask(1), promise(1, 2)],
      accept(0, 0, 2),
      /^Keep the promise/,
      [atMember(2)],
    ],
    ['learned already', FIVE_MEMBERS, chosen, learn(0, 0), /^Learn each slot once/, [atSlot(0, 0)]],
    ['no learn source', FIVE_MEMBERS, firstProposed, learn(1, 0), /^Learn only from/, [[]]],
    [
      'no catch-up source',
      FIVE_MEMBERS,
      firstProposed,
      { type: 'catch-up', member: 1 },
      /knows more/,
      [atMember(1)],
    ],
    ['no more crashes', noCrashes, [], crash(1), /^No more than 0/, [[]]],
    ['crashed already', FIVE_MEMBERS, [crash(1)], crash(1), /^Only a running node/, [atMember(1)]],
    [
      'never crashed',
      FIVE_MEMBERS,
      [],
      { type: 'restart', member: 1 },
      /^Only a crashed node/,
      [atMember(1)],
    ],
  ];
  test.each(cases)('%s', (_, config, before, action, rule, cells) => {
    const state = play(config, ...before);
    const refused = getRefusal(state, action)!;
    expect(refused.title).not.toMatch(/\.$/);
    expect(refused.rule).toMatch(rule);
    expect(refused.reasons.map((r) => r.cells)).toEqual(cells);
  });

  test('a vote that has to be copied, and a gap before it', () => {
    const state = play(
      FIVE_MEMBERS,
      ...[...PHASE_1, submit, submit, propose(0, 0, 'x=1'), propose(0, 1, 'y=2')],
      ...[accept(0, 1, 1), crash(0), ask(1), promise(1, 2), promise(1, 3)],
    );
    expect(getRefusal(state, propose(1, 1, 'x=1'))).toEqual({
      title: 'R1 may not propose x=1 for slot 2',
      rule: 'Adopt the reported value with the highest ballot.',
      reasons: [
        { text: expect.stringMatching(/^R1 must adopt y=2/), cells: atSlot(1, 1) },
        {
          text: 'R0 and R4 have not replied, and together with R1 may have chosen y=2.',
          cells: [...atSlot(0, 1), ...atSlot(4, 1)],
        },
      ],
    });
    // Nothing is reported for it: Paxos Made Simple, section 3, lets the leader take new commands.
    expect(getRefusal(state, propose(1, 0, 'x=1'))).toBeNull();
    expect(getRefusal(state, propose(1, 0, 'y=2'))).toMatchObject({
      rule: 'Place each command once.',
    });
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
