import { expect, test } from 'vitest';
import { listParts, type Scene } from '#drawing/sequence/scene.ts';
import { findStroke } from './arrows.ts';
import { describeFrames } from './describe.ts';
import type { History } from './history.ts';
import { layOutTimeline } from './layout.ts';
import { listColours, listKeys } from './legend.ts';
import { type Candidate, placeLabels } from './place-labels.ts';
import { mix, type Sheet } from './plot.ts';
import { LAPTOP, openViewport, PHONE } from './testing/checks.ts';
import { createRounds, lose, receive, recordScript, send } from './testing/script.ts';
import { getAlong } from './viewport.ts';

const SCRIPT = [
  [send('1', 'AB'), send('2', 'AC')],
  [receive('1'), send('3', 'BA', { tone: 'refusal', label: 'no', description: 'a refusal' })],
  [lose('2')],
  [receive('3'), { kind: 'mark', lane: 'A', label: 'decided', isDecisive: true }],
  [{ kind: 'role', lane: 'C', role: 'down' }],
] as const;
const history = recordScript(SCRIPT);

function draw(run: History, now: number, sheet: Sheet = LAPTOP) {
  const view = openViewport(run, sheet, now);
  const { scene, strokes } = layOutTimeline(view);
  const select = (isFaint: boolean): Scene =>
    listParts(scene.filter((part) => part.type === 'group' && part.isFaint === isFaint));
  const [solid, faint] = [select(false), select(true)];
  return {
    view,
    strokes,
    solid,
    faint,
    arrows: solid.filter((part) => part.type === 'arrow'),
    marks: solid.filter((part) => part.type === 'mark'),
    texts: solid.filter((part) => part.type === 'text').map(({ text }) => text),
  };
}

test('an arrow runs from the sending frame to the receiving one, and is bold in that frame', () => {
  const { view, arrows } = draw(history, 2);
  const { from, to, isBold, hasHead } = arrows[0]!;
  expect(from).toEqual({ x: getAlong(view, 1), y: view.plot.lanes[0] });
  expect(Math.hypot(Number(to.x) - getAlong(view, 2), to.y - view.plot.lanes[1]!)).toBeLessThan(5);
  expect([isBold, hasHead]).toEqual([true, true]);
  expect(draw(history, 3).arrows[0]!.isBold).toBe(false);
});

test('a message in flight ends in a ring at “now”, and a lost one in a cross before its receiver', () => {
  const sent = draw(history, 1);
  expect(sent.arrows.map(({ kind }) => kind)).toEqual(['flight', 'flight']);
  const now = getAlong(sent.view, 1);
  expect(sent.marks.filter(({ shape }) => shape === 'ring').map(({ x }) => x)).toEqual([now, now]);
  const { view, marks, arrows } = draw(history, 4);
  const cross = marks.find(({ shape }) => shape === 'cross')!;
  expect(cross.x).toBe(getAlong(view, 3));
  expect(cross.y).toSatisfy((y: number) => y > view.plot.lanes[1]! && y < view.plot.lanes[2]!);
  expect(arrows.map(({ kind, colour }) => [kind, colour])).toEqual([
    ['request', 'a'],
    ['lost', 'a'],
    ['refusal', 'danger'],
  ]);
});

test('later frames are faint and have no flags, and hidden ones are absent', () => {
  const { faint, texts } = draw(history, 1);
  expect(faint.filter(({ type }) => type === 'arrow')).toHaveLength(3);
  expect(texts).not.toContain('decided');
  expect(draw(history, 4).texts).toContain('decided');
  expect(draw(recordScript(SCRIPT, 1), 1).faint).toEqual([]);
});

test('a broadcast has one label', () => {
  expect(draw(history, 4).texts.filter((text) => text === 'ping')).toHaveLength(1);
});

test('a crashed lane is dotted from its crash on', () => {
  const { view, solid } = draw(history, 5);
  const dotted = solid.filter((part) => part.type === 'line' && part.kind === 'down');
  expect(dotted).toMatchObject([{ from: { x: getAlong(view, 5), y: view.plot.lanes[2] } }]);
});

test('time runs down on a phone', () => {
  const { view, arrows } = draw(history, 2, PHONE);
  expect(arrows[0]!.from).toEqual({ x: view.plot.lanes[0], y: getAlong(view, 1) });
  expect(getAlong(view, 2)).toBeGreaterThan(getAlong(view, 1));
});

test('an arrow does not run through the end of another arrow of its broadcast', () => {
  const inOrder = recordScript([
    [send('1', 'AB'), send('2', 'AC')],
    [receive('1')],
    [receive('2')],
  ]);
  const { strokes } = draw(inOrder, 3);
  const [short, long] = [strokes[0]!, strokes[1]!];
  expect(findStroke([long], short.to, 4)).toBeNull();
  expect(findStroke(strokes, mix(short.from, short.to, 0.9), 4)).toBe(short);
});

test('a long run draws no more than a short one', () => {
  const count = (rounds: number) => {
    const { solid, faint } = draw(recordScript(createRounds('write', rounds)), 150);
    return solid.length + faint.length;
  };
  expect(count(1_500)).toBe(count(100));
});

test('of two labels with one place the later wins, unless the other has a higher rank', () => {
  const bounds = { x: 0, y: 0, width: 200, height: 200 };
  const label: Candidate = {
    width: 40,
    height: 10,
    places: [{ x: 50, y: 50 }],
    bounds,
    rank: 0,
    frame: 1,
  };
  const listWinners = (...labels: Candidate[]) =>
    placeLabels(labels, [], []).map(({ label }) => label.frame);
  expect(listWinners(label, { ...label, frame: 2 })).toEqual([2]);
  expect(listWinners({ ...label, rank: 1 }, { ...label, frame: 2 })).toEqual([1]);
  const flexible = { ...label, places: [...label.places, { x: 50, y: 70 }] };
  expect(listWinners(flexible, { ...label, frame: 2 })).toEqual([2, 1]);
  const line = { from: { x: 0, y: 50 }, to: { x: 200, y: 50 } };
  expect(placeLabels([flexible], [], [line])[0]!.box.y).toBe(65);
});

test('the description of a frame names each message with its sender and receivers', () => {
  const sentences = describeFrames(history, { first: 1, last: 3 });
  expect([...sentences.keys()].toSorted()).toEqual([1, 2, 3]);
  expect(sentences.get(1)).toEqual([expect.stringMatching(/^A sends ping.*B and C/)]);
  expect(sentences.get(2)!.join(' ')).toMatch(/^B receives ping.*A.*B sends a refusal.*A/);
  expect(sentences.get(3)![0]).toMatch(/loses ping.*A.*C/);
});

test('the legend has what the run draws, and names a repeated colour after the visible term', () => {
  expect(listKeys(history).map(({ kind }) => kind)).toEqual([
    'request',
    'refusal',
    'flight',
    'cross',
    'down',
  ]);
  const colour = { token: 'a', noun: 'term', number: 4 } as const;
  const terms = recordScript([[send('1', 'AB')], [receive('1')], [send('2', 'AB', { colour })]]);
  expect(listColours(terms, { first: 0, last: 2 })).toEqual([['a', 'term 1']]);
  expect(listColours(terms, { first: 3, last: 3 })).toEqual([['a', 'term 4']]);
});
