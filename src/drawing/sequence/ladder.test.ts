import { expect, test } from 'vitest';
import { type LadderStep, layOutPage, toMessage, toNote, toState } from './ladder.ts';

const STEPS: readonly LadderStep[] = [
  { entries: [toState(0, 'idle'), toState(1, 'listening')] },
  { entries: [toState(0, 'waiting'), toMessage(0, 1, 'request')] },
  { entries: [toMessage(1, 2, 'forwarded', { joinsRow: true }), toState(1, 'busy')] },
  { entries: [toNote('timeout')] },
];
const listRows = (steps: readonly LadderStep[], index: number, rows: number) =>
  layOutPage(steps, index, rows).map(({ row }) => row);

test('a state shares its row with the message that it sends, and a note has its own', () => {
  expect(listRows(STEPS, 0, 4)).toEqual([0, 0, 1, 1, 1, 2, 3]);
});

test('a step starts a new page if it does not fit, or if it asks for one', () => {
  expect(listRows(STEPS, 2, 3)).toEqual([0, 0, 1, 1, 1, 2]);
  expect(listRows(STEPS, 3, 3)).toEqual([0]);
  expect(listRows([...STEPS, { entries: [toNote('again')], startsPage: true }], 4, 9)).toEqual([0]);
});
