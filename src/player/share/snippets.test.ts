import { parse } from 'node-html-parser';
import { expect, test } from 'vitest';
import { type FigureState, FORMS, type FormId } from './snippets.ts';

const figure: FigureState = {
  origin: 'https://lockstep.example',
  topic: 'nat',
  scenario: 'two-cones',
  title: 'A “cone” & another',
  parameters: new URLSearchParams({ v: '1', f: '7', a: 'eJy_-' }),
  label: null,
  stops: ['dies', '23'],
  range: { first: 7, last: 40 },
  height: 516,
  stills: ['One.', 'Two.', 'Three.'].map((caption) => ({ source: 'data:image/png,', caption })),
};
const format = (id: FormId, overrides: Partial<FigureState> = {}) =>
  FORMS[id].format({ ...figure, ...overrides });
const findElement = (id: FormId, overrides: Partial<FigureState> = {}) =>
  parse(format(id, overrides)).querySelector('lockstep-figure, component')!;

test('an iframe has the state in its address, which is a label’s page if there is one', () => {
  const find = (code: string) => parse(code).querySelector('iframe')!.attributes;
  expect(find(format('iframe'))).toMatchObject({
    src: 'https://lockstep.example/embed/nat/two-cones/?v=1&f=7&a=eJy_-&view=fit#chosen',
    title: figure.title,
    height: '516',
  });
  expect(find(format('iframe')).loading).toBeUndefined();
  const parameters = new URLSearchParams({ f: 'dies' });
  expect(find(format('iframe', { label: 'dies', parameters }))).toMatchObject({
    src: 'https://lockstep.example/embed/nat/two-cones/dies/?f=dies&view=fit',
  });
});

test('an element has the state in its attributes, and its script beside it', () => {
  expect(format('element')).toContain('src="https://lockstep.example/embed/host.js"');
  expect(findElement('element').attributes).toEqual({
    isolated: '',
    topic: 'nat',
    scenario: 'two-cones',
    frame: '7',
    run: 'eJy_-',
    title: figure.title,
  });
});

test('a slide of reveal.js has a fragment for each further stop, or for each later frame', () => {
  expect(findElement('reveal').getAttribute('data-stops')).toBe('dies 23');
  const fragments = findElement('reveal').querySelectorAll('.fragment');
  expect(fragments.map(({ text }) => text)).toEqual(['Two.', 'Three.']);
  expect(findElement('reveal', { stops: [] }).getAttribute('data-stops')).toBe('');
  expect(findElement('reveal', { stops: null }).hasAttribute('data-stops')).toBe(false);
  expect(format('reveal', { stops: null })).toContain('.repeat(33)');
});

test('Quarto has a stepped figure for its slides, and another for its web pages', () => {
  const findBlock = (code: string, condition: string) =>
    parse(code.split('::: ').find((block) => block.includes(condition))!);
  const slide = findBlock(format('quarto'), 'when-format="revealjs"');
  expect(slide.querySelector('lockstep-figure')!.attributes).toMatchObject({
    view: 'slide',
    'data-stops': 'dies 23',
  });
  expect(slide.querySelector('script')!.text).toContain('/embed/reveal.js');
  expect(slide.querySelector('section')).toBeNull();
  const page = findBlock(format('quarto'), 'unless-format="revealjs"');
  expect(page.querySelector('lockstep-figure')!.hasAttribute('steps')).toBe(false);
  const everyFrame = findBlock(format('quarto', { stops: null }), 'when-format="revealjs"');
  expect(everyFrame.querySelector('lockstep-figure')!.getAttribute('to')).toBe('40');
});

test('a slide of Slidev declares its clicks', () => {
  expect(format('slidev')).toMatch(/^---\nclicks: 2\n/);
  expect(format('slidev', { stops: null })).toMatch(/^---\nclicks: 33\n/);
});

test('a slide of Marp stops at its first moment too, and shows no answer beside a question', () => {
  expect(findElement('marp').getAttribute('stops')).toBe('7 dies 23');
  expect(findElement('marp').querySelectorAll('figure')).toHaveLength(3);
  const parameters = new URLSearchParams({ f: '7', ask: '1' });
  expect(findElement('marp', { parameters }).querySelectorAll('figure')).toHaveLength(1);
});

// CommonMark, §4.6: an HTML block ends at an empty line.
test.each(['marp', 'slidev', 'quarto'] as const)('a code for %s ends with an empty line', (id) => {
  expect(format(id)).toMatch(/\n\n$/);
});

test('codes for pages are JSX as well', () => {
  for (const id of ['iframe', 'element'] as const) expect(format(id)).not.toMatch(/style=|class=/);
});

test.each(Object.keys(FORMS) as FormId[])('a reader’s text stays text in a code for %s', (id) => {
  const text = '</figure><script>x</script> {{ y }} *z* [a](b)\n\n--- `c`';
  const stills = [{ source: 'data:image/png,', caption: text }];
  const code = format(id, { title: text, stills });
  expect(code).not.toMatch(/<script>x|\n\n--- /);
  // Markdown, JSX and Vue read no syntax in quoted attributes.
  expect(code.replaceAll(/="[^"]*"/g, '')).not.toMatch(/\{\{|\*z|\[a\]|`c/);
  expect(parse(code, { blockTextElements: {} }).text).toContain(text);
});
