import { expect, test } from 'vitest';
import { ARTICLE_COMPONENTS, PIECE_COMPONENTS } from '#scripts/narrative/components.ts';
import { listDistinctEntries } from './releases.ts';

const tags = listDistinctEntries<string[]>('2b10bb44', 'tags');

test.each(tags)('an MDX tag of %s keeps its attributes: %s', (_, key, attributes) => {
  const [text, tag] = key.split(' ');
  const components = text === 'piece' ? PIECE_COMPONENTS : ARTICLE_COMPONENTS;
  expect(components[tag!]).toEqual(expect.arrayContaining(attributes));
});
