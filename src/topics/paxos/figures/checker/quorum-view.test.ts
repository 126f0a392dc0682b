import { describe, expect, test } from 'vitest';
import { createModelConfig, listMembers, listQuorums } from '../../engine/spec/model-config.ts';
import { createQuorumView, describeQuorumPair, toggleMember } from './quorum-view.ts';

const createView = (acceptors: number, quorum1: number, quorum2: number) =>
  createQuorumView(createModelConfig({ acceptors, values: 2, ballots: 2, quorum1, quorum2 }));

describe('quorum intersections', () => {
  test('all majorities intersect', () => {
    const view = createView(3, 2, 2);
    expect([view.pairCount, view.disjointPairCount, view.hiddenCount]).toEqual([9, 0, 0]);
    expect(view.phase1Quorums).toEqual([0b011, 0b101, 0b110]);
    expect(view.intersections).toEqual([
      [0b011, 0b001, 0b010],
      [0b001, 0b101, 0b100],
      [0b010, 0b100, 0b110],
    ]);
  });

  test.each([
    [3, 3, 1, 3, 0],
    [3, 1, 3, 3, 0],
    [3, 1, 2, 9, 3],
    [3, 2, 1, 9, 3],
    [4, 2, 2, 36, 6],
    [4, 3, 2, 24, 0],
    [5, 3, 3, 100, 0],
  ])('of %i members, %i to promise and %i to vote', (acceptors, one, two, pairs, apart) => {
    const view = createView(acceptors, one, two);
    expect([view.pairCount, view.disjointPairCount]).toEqual([pairs, apart]);
    const empty = view.intersections.flat().filter((both) => both === 0);
    if (view.hiddenCount === 0) expect(empty).toHaveLength(apart);
  });

  test('sets that are too many to draw are counted, and their pairs too', () => {
    const view = createView(7, 4, 4);
    expect([view.phase1Quorums.length, view.phase2Quorums.length, view.hiddenCount]).toEqual([
      10, 10, 50,
    ]);
    expect([view.pairCount, view.disjointPairCount]).toEqual([35 * 35, 0]);
    expect(createView(7, 3, 3).disjointPairCount).toBe(35 * 4);
  });
});

describe('description of a quorum pair', () => {
  test('names the shared members', () => {
    expect(describeQuorumPair(0b011, 0b110)).toMatch(/R0 and R1 reveal .*R1 and R2, through R1\.$/);
  });

  test('explains a disjoint pair', () => {
    expect(describeQuorumPair(0b001, 0b110)).toMatch(/R0 miss .*R1 and R2\.$/);
  });
});

describe('toggling a member of a quorum', () => {
  const majorities = listQuorums(3, 2);

  test('adds or removes the member', () => {
    expect(toggleMember(majorities, 0, 2)).toEqual([0b111, 0b101, 0b110]);
    expect(toggleMember(majorities, 2, 2)).toEqual([0b011, 0b101, 0b010]);
  });

  test('removes an empty or duplicate quorum', () => {
    expect(toggleMember([0b001, 0b110], 0, 0)).toEqual([0b110]);
    expect(toggleMember([0b011, 0b001], 0, 1)).toEqual([0b001]);
  });

  test('is its own inverse and stays within the members', () => {
    const once = toggleMember(majorities, 1, 1);
    expect(toggleMember(once, 1, 1)).toEqual(majorities);
    expect(once.flatMap(listMembers).every((member) => member < 3)).toBe(true);
  });
});
