import { expect, test } from 'vitest';
import { createSnippets, type FigureState } from './snippets.ts';

const figure: FigureState = {
  origin: 'https://lockstep.example',
  topic: 'nat',
  scenario: 'two-cones',
  title: 'A “cone” & another',
  parameters: new URLSearchParams({ v: '1', f: '7', a: 'eJy_-' }),
  stops: ['dies', 23],
  height: 516,
};
const getSnippet = (id: string, overrides: Partial<FigureState> = {}) =>
  createSnippets({ ...figure, ...overrides }).find((s) => s.id === id)?.text;

test('an iframe has the state in its address', () => {
  expect(getSnippet('iframe')).toContain(
    'src="https://lockstep.example/embed/nat/two-cones/?v=1&amp;f=7&amp;a=eJy_-&amp;view=fit"',
  );
  expect(getSnippet('iframe')).toContain('title="A “cone” &amp; another"');
});

test('an element has it in its attributes, and its script beside it', () => {
  const text = getSnippet('element')!;
  expect(text).toContain('src="https://lockstep.example/embed/host.js"');
  expect(text).toContain('scenario="two-cones" frame="7" run="eJy_-" title=');
  expect(getSnippet('element', { parameters: new URLSearchParams({ f: '0' }) })).not.toContain(
    'run=',
  );
});

test('a slide of reveal.js steps it', () => {
  expect(getSnippet('reveal')).toMatch(
    / view="slide" steps data-stops="dies 23"><\/lockstep-figure>\n<\/section>/,
  );
  expect(getSnippet('reveal', { stops: null })).toMatch(/ steps><\/lockstep-figure>/);
  expect(getSnippet('reveal')).toContain("from 'https://lockstep.example/embed/reveal.js'");
});

test('a slide of Slidev has its script with it, and the frames as its clicks', () => {
  const text = getSnippet('slidev')!;
  expect(text).toMatch(/^---\n\n# A “cone” &amp; another\n\n<iframe ref="figure"/);
  expect(text).toContain('&amp;f=7&amp;a=eJy_-&amp;view=slide&amp;steps=1"');
  // A slide whose figure does not run yet has no clicks.
  expect(text).not.toContain('loading="lazy"');
  // Slidev declares it in each slide's script itself, and twice is an error.
  expect(text).not.toMatch(/(const|let) .*\$clicks/);
  // Vue reads what stands between two pairs of braces.
  expect(text).not.toContain('{{');
});

test('a slide with one moment has nothing to step, and one of Marp knows its stops', () => {
  expect(getSnippet('reveal', { stops: [] })).toMatch(/ steps data-stops=""><\/lockstep-figure>/);
  expect(getSnippet('marp', { stops: [] })).toContain('&amp;view=slide"');
  expect(getSnippet('marp', { stops: null })).toContain('&amp;view=slide&amp;steps=1"');
  expect(getSnippet('marp')).toContain('&amp;steps=1&amp;stops=dies+23"');
  expect(getSnippet('slidev', { stops: [] })).toContain('const stops = []');
});

test('what is HTML is JSX as well, and has the figure’s own height', () => {
  for (const id of ['iframe', 'marp']) expect(getSnippet(id)).not.toMatch(/style=|class=/);
  expect(getSnippet('iframe')).toContain('width="100%" height="516"');
});
