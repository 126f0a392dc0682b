import { describe, expect, test } from 'vitest';
import { IllegalAction } from '#core/engine.ts';
import { logEngine } from './engine.ts';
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
import { type LogConfig, NO_OP } from './types.ts';

const { getRefusal } = rules;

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
