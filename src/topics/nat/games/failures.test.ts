import { expect, test } from 'vitest';
import { type Claim, checkFailures, explainMoves } from '#core/testing/check-failures.ts';
import type { AnyFrame } from '#core/timeline.ts';
import { challenges } from './challenges.ts';

type Frames = readonly AnyFrame[];

/** Returns the seconds since a host has last sent, from the moves alone. */
function countSilence(frames: Frames, side: string): number {
  const sent = frames.findLastIndex(({ action }) => action?.by === side);
  const waits = frames.slice(sent + 1).filter(({ action }) => action?.type === 'wait');
  return sent < 0 ? Infinity : 10 * waits.length;
}

/** Returns a router's setting from the moves alone. Both routers start with the strictest. */
const isStrict = (frames: Frames, side: string, axis: string, loose: RegExp): boolean =>
  !loose.test(
    frames.findLast(({ action }) => action?.side === side && action.axis === axis)?.action.to ?? '',
  );
const changesPort = (frames: Frames, side: string): boolean =>
  isStrict(frames, side, 'mapping', /^endpoint/);

const CLAIMS: Readonly<Record<string, readonly Claim[]>> = {
  thief: [
    [
      /No retry of A/,
      (frames) => frames.at(-1)!.action.by === 'a' && countSilence(frames, 'b') >= 30,
    ],
  ],
  'one-minute': [
    [
      /^(A|B|A and B) sent nothing for 30 seconds/,
      (frames, [, sides]) =>
        sides!
          .toLowerCase()
          .split(' and ')
          .every((side) => countSilence(frames, side) === 30),
    ],
  ],
  'two-hard-routers': [
    [/^Both routers/, (frames) => changesPort(frames, 'a') && changesPort(frames, 'b')],
    [
      /^(A|B) now knows (A|B)’s port/,
      (frames, [, far, near]) =>
        changesPort(frames, far!.toLowerCase()) &&
        !changesPort(frames, near!.toLowerCase()) &&
        isStrict(frames, near!.toLowerCase(), 'filtering', /^(endpoint|address-dependent)/),
    ],
  ],
};

// These games cannot be lost.
test.each(challenges)('each sentence on a failure of $id holds in random games', (game) =>
  checkFailures(game, CLAIMS[game.id]!, { games: 40, maxMoves: 20, isLost: () => false }),
);

const [A, B, WAIT] = [{ type: 'send', by: 'a' }, { type: 'send', by: 'b' }, { type: 'wait' }];

test.each([
  ['thief', [A, A], /No retry of A/],
  ['one-minute', [A, B, WAIT, WAIT, A, WAIT], /^B sent nothing/],
  [
    'two-hard-routers',
    [{ type: 'set', side: 'a', axis: 'mapping', to: 'endpoint-independent' }],
    /^B now knows A/,
  ],
])('%s explains its usual attempt', async (id, moves, sentence) => {
  expect(await explainMoves(challenges.find((game) => game.id === id)!, moves)).toMatch(sentence);
});
