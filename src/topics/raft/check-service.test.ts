import { expect, test } from 'vitest';
import { findViolation } from '../../lab/engine.ts';
import { boardEngine } from './board-engine.ts';
import { CheckService } from './check-service.ts';
import { checkedBoard, type RuleOff, verdictOf } from './checked.ts';

const check = (broken: RuleOff | null) => new CheckService().check(checkedBoard(broken), () => {});

test('no position of three machines and four terms loses a saved entry', async () => {
  const found = await check(null);
  expect(found).toMatchObject({ distinct: 54_666, generated: 258_676, depth: 24, violation: null });
  expect(verdictOf(found)).toContain('All 54,666 positions checked: none loses a saved entry.');
});

/** The lengths are those that other searches of the same model have found. */
test.each<[RuleOff, number]>([
  ['commit-by-counting', 18],
  ['longest-log-wins', 14],
  ['vote-for-any-log', 9],
])('with %s an entry is lost after %i moves, and the board says so', async (broken, moves) => {
  const found = await check(broken);
  expect(verdictOf(found)).toContain(`After ${moves} moves, the fewest`);
  const first = boardEngine.init(checkedBoard(broken), 1);
  const last = found.violation!.actions.reduce(
    (state, action) => boardEngine.step(state, action).state,
    first,
  );
  expect(findViolation(boardEngine, last)?.message).toMatch(/leads without ., which is saved/);
});
