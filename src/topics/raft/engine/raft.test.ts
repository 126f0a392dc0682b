import { describe, expect, test } from 'vitest';
import { findViolation } from '../../../lab/engine.ts';
import { board, change, commit, copy, lead, stand, vote, write } from './boards.ts';
import { raftEngine } from './engine.ts';
import { INVARIANTS } from './invariants.ts';
import { rules } from './rules.ts';
import type { RaftAction, RaftConfig } from './types.ts';

const { init, step, refusalReason, caption, describe: inWords } = raftEngine;

const play = (config: RaftConfig, moves: readonly RaftAction[]) =>
  moves.reduce((state, move) => step(state, move).state, init(config, 1));

/** Figure 8 of the paper with three servers: A copies its old entry in a new term. */
const THREE = [
  ...[stand('A'), vote(1, 'A', 'B'), lead('A'), write('A')],
  ...[stand('B'), vote(2, 'B', 'A'), stand('A'), vote(2, 'B', 'C'), lead('B'), write('B')],
  ...[vote(3, 'A', 'B'), stand('B')],
  ...[vote(3, 'A', 'C'), lead('A'), copy(3, 'A', 1, 'C')],
].flat();

/** And with five, as the paper has it. */
const FIVE = [
  ...[stand('A'), vote(1, 'A', 'E', 'D'), lead('A'), write('A')],
  ...[stand('E'), vote(2, 'E', 'A'), stand('A'), vote(2, 'E', 'D', 'C'), lead('E'), write('E')],
  ...[vote(3, 'A', 'E'), stand('E'), vote(3, 'A', 'B', 'C'), lead('A'), copy(3, 'A', 1, 'B', 'C')],
].flat();

describe('an old entry that a majority holds', () => {
  const counting = (config: RaftConfig): RaftConfig => ({
    ...config,
    broken: 'commit-by-counting',
  });

  test('is not committed, and the refusal names the rule', () => {
    expect(THREE).toHaveLength(15);
    const state = play(board([4, 1, 2]), THREE);
    const refusal = rules.getRefusal(state, commit('A', 1)[0]!);
    expect(refusal).toMatchObject({
      title: 'A may not commit place 1',
      rule: 'Commit an entry of your own term; those before it are then safe too.',
    });
    expect(() => step(state, commit('A', 1)[0]!)).toThrow('The entry at place 1 is of term 1');
  });

  test('is lost if it is committed all the same', () => {
    const config = counting(board([4, 1, 2]));
    const saved = [...THREE, ...commit('A', 1)];
    expect(findViolation(raftEngine, play(config, saved))).toBeNull();
    const doomed = [...saved, ...vote(4, 'B', 'A'), ...lead('B')];
    expect(doomed).toHaveLength(18);
    expect(findViolation(raftEngine, play(config, doomed))?.invariant).toBe('doomed');
    const lost = [...doomed, ...copy(4, 'B', 1, 'C'), ...commit('B', 1)];
    expect(INVARIANTS['two-truths'](play(config, lost))).toContain('different entries');
  });

  test('takes 23 moves with five servers', () => {
    const config = counting({ ...board([4, 2, 3]), servers: 5 });
    expect(FIVE).toHaveLength(19);
    const doomed = [...FIVE, ...commit('A', 1), ...vote(4, 'E', 'B', 'C'), ...lead('E')];
    expect(doomed).toHaveLength(23);
    expect(findViolation(raftEngine, play(config, doomed))?.invariant).toBe('doomed');
  });

  test('is safe once an entry of the leader’s own term stands above it', () => {
    const config = { ...board([4, 2, 3]), servers: 5 };
    const above = [...FIVE, ...write('A'), ...copy(3, 'A', 2, 'B', 'C'), ...commit('A', 2)];
    const after = play(config, [...above, ...vote(4, 'E', 'B', 'C')]);
    expect(refusalReason(after, lead('E')[0]!)).toContain('E has the votes of 1 of 5.');
  });
});

describe('a refusal names the rule and shows it', () => {
  const config = board([2, 2, 2]);
  const led = [stand('A'), vote(1, 'A', 'B'), lead('A'), write('A')].flat();
  test.each<[string, readonly RaftAction[], readonly RaftAction[], string]>([
    ['one vote a term', [...stand('A', 'B')], vote(1, 'B', 'A'), 'A has voted for A in term 1.'],
    [
      'an older term',
      [...led, ...stand('B'), ...vote(2, 'B', 'C')],
      copy(1, 'A', 1, 'C'),
      'C is in term 2, and the message is of term 1.',
    ],
    ['nobody asked', [], vote(1, 'A', 'B'), 'A did not stand for term 1.'],
    ['nothing was written', led, copy(1, 'A', 2, 'B'), 'A has written no such entries in term 1.'],
    ['too few hold it', led, commit('A', 1), 'A knows of 1 that hold place 1: A.'],
    ['a leader stays', led, stand('A'), 'A leads term 1.'],
    ['no follower leads', led, lead('B'), 'B does not stand for term 1.'],
    ['no follower commits', [], commit('A', 1), 'A does not lead.'],
    ['no follower writes', led, write('B'), 'B does not lead.'],
    [
      'it has it all',
      [...led, ...copy(1, 'A', 1, 'B')],
      copy(1, 'A', 1, 'B'),
      'B has all of it, and A knows that.',
    ],
    ['no such server', [], stand('F'), 'There is no server 5'],
    ['no such term', [], vote(7, 'A', 'B'), 'There is no term 7'],
  ])('%s', (_, before, moves, words) => {
    expect(refusalReason(play(config, before), moves[0]!)).toContain(words);
  });

  test('the entry before the first that a message brings', () => {
    const state = play(config, [...led, ...write('A'), ...copy(1, 'A', 0, 'C')]);
    const late: RaftAction = {
      type: 'append-entries',
      server: 2,
      term: 1,
      from: 0,
      after: 1,
      upTo: 2,
    };
    expect(refusalReason(state, late)).toContain(
      'Take entries only where the one before them is the same.',
    );
  });

  test('a newer term is taken even where no vote is given', () => {
    const state = play(config, [...led, ...stand('C')]);
    const { state: after, events } = step(
      play(config, [...led, ...stand('B')]),
      vote(2, 'B', 'A')[0]!,
    );
    expect(after.servers[0]).toMatchObject({ term: 2, role: 'follower', vote: -1 });
    expect(caption(after, events)).toBe(
      'A moves on to term 2, but does not vote for B: the log of A ends at place 1 with an entry of term 1, and that of B is empty.',
    );
    expect(refusalReason(state, vote(1, 'C', 'B')[0]!)).toContain('B has voted for A in term 1.');
  });
});

describe('members', () => {
  const four = { ...board([3, 3, 4], { members: 'single' }), servers: 4 };
  const led = [stand('A'), vote(1, 'A', 'B', 'C'), lead('A')].flat();
  const settled = [...led, ...write('A'), ...copy(1, 'A', 1, 'B', 'C'), ...commit('A', 1)];

  test.each<[string, readonly RaftAction[], readonly RaftAction[], string]>([
    ['too early', led, change('A', 'ABC'), 'A has committed nothing of term 1'],
    ['two at once', settled, change('A', 'AB'), 'Add or remove one server at a time.'],
    [
      'the last one is on its way',
      [...settled, ...change('A', 'ABC')],
      change('A', 'AB'),
      'The change at place 2 is not committed yet.',
    ],
    [
      'nobody stands who is no member',
      [...settled, ...change('A', 'ABC'), ...copy(1, 'A', 2, 'D')],
      stand('D'),
      'By its own log, D is no member.',
    ],
  ])('%s', (_, before, moves, words) => {
    expect(refusalReason(play(four, before), moves[0]!)).toContain(words);
  });

  test('with two leaders that each remove another, two majorities know nothing of each other', () => {
    const config: RaftConfig = { ...four, broken: 'change-before-own-entry' };
    const moves = [
      ...[...led, ...change('A', 'ABC')],
      ...[...stand('B'), ...vote(2, 'B', 'C', 'D'), ...lead('B'), ...change('B', 'ABD')],
      ...[...copy(2, 'B', 1, 'D'), ...commit('B', 1)],
      ...[...vote(2, 'B', 'A'), ...stand('A'), ...vote(3, 'A', 'C'), ...lead('A')],
    ];
    expect(moves).toHaveLength(16);
    expect(findViolation(raftEngine, play(config, moves))?.invariant).toBe('doomed');
  });

  test('a joint configuration needs a majority of the old and of the new', () => {
    const joint = board([2, 3, 3], { members: 'joint' });
    const before = [stand('A'), vote(1, 'A', 'B'), lead('A'), write('A'), copy(1, 'A', 1, 'B')];
    const begun = [...before.flat(), ...commit('A', 1), ...change('A', 'A')];
    expect(refusalReason(play(joint, begun), commit('A', 2)[0]!)).toContain(
      'Commit only what a majority',
    );
    const agreed = play(joint, [...begun, ...copy(1, 'A', 2, 'C'), ...commit('A', 2)]);
    expect(refusalReason(agreed, change('A', 'A')[0]!)).toBeNull();
    expect(refusalReason(agreed, change('A', 'AB')[0]!)).toContain('The new members are A.');
  });
});

test('every move of a run is told in words of its own', () => {
  const config = board([4, 1, 2], { broken: 'commit-by-counting' });
  const moves = [
    ...THREE,
    ...commit('A', 1),
    ...vote(4, 'B', 'A'),
    ...lead('B'),
    ...copy(4, 'B', 1, 'C'),
  ];
  let state = init(config, 1);
  const told = moves.map((move) => {
    const menu = inWords(state, move);
    const next = step(state, move);
    state = next.state;
    return `${menu}. | ${caption(state, next.events)}`;
  });
  expect(told.slice(-5).join('\n')).toMatchInlineSnapshot(`
    "C takes place 1 from A, leader of term 3. | C now holds place 1 as A does.
    A commits place 1. | A and C hold place 1, which is a majority. A commits it and tells the client that it is saved, although the entry is of term 1 and A leads term 3.
    A hears that B stands for term 4. | A votes for B in term 4. B has the votes of 2 of 3, which is a majority.
    B leads term 4. | A and B have voted for B. That is a majority, so B leads term 4. B leads term 4 without the entry at place 1, which A has committed: it can be written over.
    C takes place 1 from B, leader of term 4. | C now holds place 1 as B does. It has cut off the entry that A wrote in term 1."
  `);
  for (const line of told) expect(line).not.toMatch(/undefined|NaN|null/);
});

test('a message that nobody has sent is refused in words', () => {
  const state = play(board([2, 1, 1]), stand('A', 'B'));
  const unsent = { server: 1, term: 1, from: 2 } as const;
  expect(refusalReason(state, { ...unsent, type: 'request-vote' })).toContain('C did not stand');
  for (const upTo of [0, 1]) {
    const words = refusalReason(state, { ...unsent, type: 'append-entries', after: 0, upTo });
    expect(words).toContain('C did not lead');
    expect(refusalReason(state, { ...unsent, type: 'commit-index', upTo })).toContain('C ');
  }
});
