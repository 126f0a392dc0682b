import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { topics } from '#catalog/topics.ts';
import { runToEnd } from '#core/slices.ts';
import { GamePlayer } from '#player/game/game-player.svelte.ts';
import { KeptDay } from './kept-day.svelte.ts';
import { loadRecord } from './records.ts';
import { getWeekday, type KindId, parseIsoDay } from './schedule.ts';

const MONDAY = parseIsoDay('2026-12-21')!;

beforeEach(() => {
  const storage = new Map<string, string>();
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => storage.get(key) ?? null,
    setItem: (key: string, value: string) => storage.set(key, value),
  });
});
afterEach(() => void vi.unstubAllGlobals());

/** Actions that make one failed attempt, given the first action of a solution. */
const FAILURES: Record<KindId, (right: Record<string, unknown>) => readonly object[]> = {
  history: (right) => [{ ...right, isYes: !right.isYes }],
  colour: (right) => [{ ...right, value: (Number(right.value) + 1) % 3 }],
  ruin: (right) => [right, { type: 'restart' }],
  stop: (right) => [{ ...right, tenths: 1 }],
};

describe.each([0, 1, 2, 3].map((at) => [getWeekday(MONDAY + at).kind.id, MONDAY + at] as const))(
  'the puzzle of kind %s',
  async (_, day) => {
    const { kind } = getWeekday(day);
    const challenge = topics
      .find(({ id }) => id === kind.topic)!
      .challenges!.find(({ id }) => id === kind.challenge)!;
    const [position] = await challenge.findDailyPositions!();
    const solver = await challenge.loadSolver();

    function openTab() {
      const player = new GamePlayer(challenge);
      player.startDailyGame(position);
      const kept = new KeptDay(day, player);
      kept.load();
      const solve = () => runToEnd(solver(player.frame.state))!;
      const reply = (): void => {
        while (player.isEnginesTurn) player.reply();
        kept.store();
      };
      const win = (): void => {
        reply();
        if (player.isLost) player.restart();
        while (player.status.outcome === 'open') {
          player.act(solve()[0]);
          kept.store();
          reply();
        }
      };
      /** Makes the moves of a failed attempt, and leaves before the engine's last replies. */
      const fail = (): void => {
        for (const action of FAILURES[kind.id](solve()[0] as never)) player.act(action);
        kept.store();
      };
      return { player, kept, reply, win, fail };
    }
    const listWins = () => loadRecord(day).tries.map(({ isWon }) => isWon);

    test('a failed attempt counts on a later visit', () => {
      openTab().fail();
      openTab().win();
      expect(listWins()).toEqual([false, true]);
      expect(loadRecord(day).usedHint).toBe(false);
    });

    test('a hint counts on a later visit', async () => {
      const { player, kept } = openTab();
      await player.showHint();
      kept.store();
      openTab().win();
      expect(loadRecord(day)).toMatchObject({ tries: [{ isWon: true }], usedHint: true });
    });

    test('an attempt that plays in two tabs counts once', () => {
      const [first, second] = [openTab(), openTab()];
      first.fail();
      second.kept.load();
      first.reply();
      second.win();
      first.kept.load();
      first.kept.store();
      expect(listWins()).toEqual([false, true]);
      expect(first.kept.record).toEqual(second.kept.record);
    });
  },
);
