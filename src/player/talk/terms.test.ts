import { expect, test } from 'vitest';
import { markTerms } from './terms.ts';

const format = (texts: string[], terms: string[]) =>
  markTerms(texts, terms).map((runs) =>
    runs.map(({ text, isBold }) => (isBold ? `[${text}]` : text)).join(''),
  );

test('a term is bold once on a slide, and only as a whole word', () => {
  const texts = ['Two quorums share a node. A quorum is a majority.', 'Ask a quorum (a+b).'];
  expect(format(texts, ['majority', 'quorum', 'a+b', 'absent', ''])).toEqual([
    'Two quorums share a node. A [quorum] is a [majority].',
    'Ask a quorum ([a+b]).',
  ]);
});

test('of two terms that start together, the longer one is taken', () => {
  expect(format(['A ballot number names a ballot.'], ['ballot', 'ballot number'])).toEqual([
    'A [ballot number] names a [ballot].',
  ]);
});
