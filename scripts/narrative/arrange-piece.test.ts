import { expect, test } from 'vitest';
import { arrangePiece } from './arrange-piece.ts';
import { expandPiece } from './short-forms.ts';
import { createComponent, createElement, listNodes, type TreeNode } from './tree.ts';

const element = (name: string, ...children: TreeNode[]) => createElement(name, {}, children);
const tag = (name: string, attributes = {}, ...children: TreeNode[]) => ({
  ...createComponent(
    name,
    Object.entries(attributes).map(([name, value]) => ({ name, value })),
  ),
  children,
});
const paragraph = (...frames: string[]) =>
  element('p', ...frames.map((frame) => tag('Point', { frame })));

function arrange(...blocks: TreeNode[]) {
  const root = element('root', paragraph(), tag('Figure'), ...blocks);
  expandPiece(root, 'example');
  return arrangePiece(root)[1]!;
}

/** Writes a container as a list, and a passage as its frame. */
function outline({ tagName, name, properties, children }: TreeNode): unknown {
  if (['div', 'details', 'summary'].includes(tagName!)) return children!.map(outline);
  return properties?.['data-frame'] ?? tagName ?? name;
}

test('a passage has the frame of its first pointer, and the dock ends with its section', () => {
  const text = arrange(element('h2'), paragraph('a', 'b'), paragraph(), element('h2'), paragraph());
  expect(outline(text)).toEqual([['Figure', 'h2', 'a', 'p'], 'h2', 'p', 'PieceCheck']);
});

test('the second figure follows its heading, which is the summary if it is folded', () => {
  const second = (attributes = {}) =>
    tag('SecondFigure', attributes, element('h2'), paragraph('b'));
  expect(outline(arrange(second()))).toEqual([
    ['Figure'],
    'h2',
    ['SecondFigure', 'b'],
    'PieceCheck',
  ]);
  const folded = arrange(second({ isFolded: null })).children![1]!;
  expect(folded.tagName).toBe('details');
  expect(outline(folded)).toEqual([['b', 'h2'], [], ['SecondFigure', 'b']]);
});

test('scrolling does not follow a pointer to the other figure', () => {
  const text = arrange(element('p', tag('Point', { frame: 'a', figureId: 'second' })));
  expect(listNodes(text).filter(({ properties }) => properties?.['data-frame'])).toEqual([]);
});

test('a folded figure needs a heading', () => {
  expect(() => arrange(tag('SecondFigure', { isFolded: null }, paragraph()))).toThrow(/Heading/);
});
