import { expect, test } from 'vitest';
import { describeSteps, readRun } from '#player/views/testing/algorithm.ts';
import { getReplica } from '../../engine/session/references.ts';
import { play, SESSION_IDS } from '../../scenarios/testing/play.ts';
import source from './algorithm-source.ts';

const read = (id: string) => readRun(source, play(id).frames);
/** Ada's undo deletes her first line, and her redo cancels that deletion. */
const { frames: restoring } = play('tunnel', [
  { at: 1, action: { type: 'undo', author: 0 } },
  { at: 2, action: { type: 'redo', author: 0 } },
]);
const steps = [...SESSION_IDS.flatMap(read), ...readRun(source, restoring)];

test('every edit and delivery marks a line, and every line runs somewhere', () => {
  const operations = steps.filter(({ frame }) => /edit|deliver/.test(frame.action!.type));
  expect(describeSteps(operations.filter(({ ran }) => ran.length === 0))).toEqual([]);
  const ran = new Set(steps.flatMap((step) => step.ran));
  expect(
    source.lines.filter(({ id, depth }) => depth > 0 && !id.startsWith('state') && !ran.has(id)),
  ).toEqual([]);
});

test('Fugue takes the cases that the article derives for “cart”', () => {
  const cases = read('fugue-rule')
    .slice(0, 4)
    .map(({ values }) => [values['right-child'], values['left-child']]);
  expect(cases).toEqual([
    ['start', undefined],
    ['“a” (1A)', undefined],
    [undefined, '“a” (1A)'],
    [undefined, '“t” (2A)'],
  ]);
});

test('the recipes are ordered by a tie, and then by timestamps in the causal tree alone', () => {
  const [, sentence, heading] = read('two-recipes');
  expect(sentence!.values).toMatchObject({
    'by-time': 'both 1',
    'by-higher-id': 'A after B',
    'by-lower-id': 'A before B',
  });
  expect(heading!.values['by-time']).toBe('52 before 47');
  expect(heading!.ran).not.toContain('by-lower-id');
});

test('a delivery raises the timestamp to the highest of the replica’s operations', () => {
  const deliveries = steps.filter(
    ({ frame, ran }) =>
      frame.action!.type === 'deliver' && ran.includes('apply') && ran.includes('wait'),
  );
  expect(deliveries.length).toBeGreaterThan(10);
  for (const { frame, values } of deliveries) {
    const { log } = getReplica(frame.state, 0, frame.state.focusedAuthor);
    const highest = Math.max(...log.map(({ operation }) => operation.time));
    expect(values.raise).toMatch(new RegExp(` ${highest}$`));
  }
});
