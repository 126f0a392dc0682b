import { describe, expect, test } from 'vitest';
import { openLink } from '../../lab/link.ts';
import { getBranch } from '../../lab/timeline.ts';
import { gameEngine } from './engine/game/engine.ts';
import { checkerScenario } from './small-scenarios.ts';
import { createGameLink, playText } from './text-game.ts';

/** Expected results follow the projects' maintainers or the specification. */
describe('bug reports from real systems', () => {
  test('scylladb #6139: a vote in ballot 1 forbids a vote in ballot 0', () => {
    const text = `
      board 3 members, 2 colours, 4 ballots
      ask 0
      promise 0: R0 R1
      ask 1
      promise 1: R0 R1
      propose 1 blue
      vote 1: R1 R2
      propose 0 green
      vote 0: R2`;
    expect(playText(text).refused).toEqual({
      line: 10,
      move: 'R2 votes green in 0',
      title: 'R2 may not vote green in ballot 0',
      rule: 'Keep the promise: never vote in an earlier ballot.',
      reasons: ['R2 voted in ballot 1, so ballot 0 is closed to it.'],
    });
    const withoutRule = playText(text.replace('4 ballots', '4 ballots, without vote-no-promise'));
    expect(withoutRule.refused).toBeNull();
  });

  test('phxpaxos #98: a leader must propose the reported value', () => {
    const { refused, moves } = playText(`
      ask 0
      promise 0: R0 R1
      propose 0 green
      vote 0: R0 R1
      ask 1
      promise 1: R1 R2
      propose 1 blue`);
    expect(refused?.rule).toBe('Copy the reported vote that has the highest ballot.');
    expect(refused?.line).toBe(8);
    expect(moves).toHaveLength(9);
  });

  test('fpaxos-lib #2: two promises and one vote are not enough for three members', () => {
    const { state, refused } = playText(`
      board 3 members, 2 colours, 2 ballots, 2 promises, 1 vote
      ask 0
      promise 0: R0 R1
      propose 0 green
      ask 1
      promise 1: R1 R2
      propose 1 blue
      vote 0: R0
      vote 1: R1`);
    expect(refused).toBeNull();
    expect(gameEngine.invariants.agreement!(state)).toContain('Green is chosen in ballot 0');
  });
});

/** The rivals of the first board of the article: R3 has to take blue over. */
test('each move lists newly allowed proposals and values that can no longer be chosen', () => {
  const { moves } = playText(`
    board 5 members, 3 colours, 4 ballots
    ask 1
    promise 1: R1 R3 R4
    propose 1 green
    vote 1: R1 R3
    ask 2
    promise 2: R2 R4 R0
    propose 2 blue
    vote 2: R2
    ask 3
    promise 3: R0 R3 R2`);
  const after = (move: string) => moves.find((m) => m.move === move)!;
  expect(after('R4 promises 1').possible).toEqual([
    'R1 may propose green, blue or red in ballot 1.',
  ]);
  expect(after('R1 proposes green in 1').lost).toContain(
    'Blue and red can no longer win in ballot 1.',
  );
  expect(after('R2 promises 3').possible).toEqual(['R3 may propose blue in ballot 3.']);
  // Three of five have promised ballot 1, and two cannot decide ballot 0.
  expect(after('R4 promises 1').lost).toEqual(['No colour can win in ballot 0 any more.']);
  // Green has two votes, and R0 was the last that could add one.
  expect(after('R0 promises 2').lost).toEqual(['Green can no longer win in ballot 1.']);
});

test.each([
  ['ask 0\npromise 0: Ada', 'Line 2 is no move: “promise 0: Ada”.'],
  ['jump', 'Line 1 is no move: “jump”.'],
  ['ask 0\nboard 3 members', 'Line 2 sets up the board, which has to come first.'],
  [
    'board 3 wizards',
    'Line 1 says “3 wizards”, and a board has members, colours, ballots, promises and votes.',
  ],
  ['board 12 members', 'Line 1 asks for 12 members, and 1 to 9 are possible.'],
  [
    'board 3 members, without honour',
    'Line 1 switches off “honour”, which is none of skip-phase-1,',
  ],
  ['', 'There is no move in it.'],
])('%j is rejected with a message', (text, message) => {
  expect(() => playText(text)).toThrow(message);
});

test('the link opens the game where it ended', async () => {
  const game = playText('ask 0\npromise 0: R0 R1\npropose 0 green\nvote 0: R1');
  const url = new URL(createGameLink(game)!, 'https://example.org');
  expect(url.pathname).toBe('/embed/paxos/any-board/');
  const { timeline, branch, frame, notice } = await openLink(checkerScenario, url.searchParams);
  expect(notice).toBeNull();
  expect(getBranch(timeline, branch).frames[frame]!.state).toEqual(game.state);
});
