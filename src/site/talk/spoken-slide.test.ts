import { expect, test } from 'vitest';
import { formatSpokenSlide } from './spoken-slide.ts';

test('a slide is spoken from its title down, and a cell with its column’s heading', () => {
  const table = [
    ['', 'Reads', 'Writes'],
    ['Leveled', 'few', 'many'],
    ['Tiered', 'many', 'few'],
  ];
  expect(formatSpokenSlide({ title: 'Which one?', section: '', table, points: ['Measure.'] })).toBe(
    'Which one? Leveled. Reads: few. Writes: many. Tiered. Reads: many. Writes: few. Measure.',
  );
});

test('a question is spoken before its choices', () => {
  const slide = { title: 'Does it arrive?', section: '', choices: ['Yes', 'No'] };
  expect(formatSpokenSlide(slide)).toBe('Does it arrive? Yes. No.');
});
