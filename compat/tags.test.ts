import { expect, test } from 'vitest';
import { ARTICLE_COMPONENTS, PIECE_COMPONENTS } from '#scripts/narrative/components.ts';
import type { TagsSnapshot } from './interfaces/tags.ts';
import { readSnapshot } from './records.ts';

const tags = Object.entries(readSnapshot<TagsSnapshot>('tags'));

test.each(tags)('the MDX tag “%s” keeps its attributes', (key, attributes) => {
  const [text, tag] = key.split(' ');
  const components = text === 'piece' ? PIECE_COMPONENTS : ARTICLE_COMPONENTS;
  expect(components[tag!]).toEqual(expect.arrayContaining([...attributes]));
});
