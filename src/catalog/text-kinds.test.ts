import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readAnyText } from './grammars.ts';
import { TEXT_KINDS } from './text-kinds.ts';

const ids = TEXT_KINDS.map(({ id }) => id);

test('the released kinds keep their order, and no ID occurs twice', () => {
  const released =
    'lsm raft nat isolation paxos raft-game flp overload plug once linearizable'.split(' ');
  expect(ids.filter((id) => released.includes(id))).toEqual(released);
  expect(ids).toEqual([...new Set(ids)]);
});

test.each(TEXT_KINDS)('the sample of $id has its highlight, and is recognised', async (kind) => {
  expect(kind.sample).toContain(kind.highlight);
  expect((await readAnyText(kind.sample)).analysis?.kind).toBe(kind.id);
});

test('a kind imports only types, since /yours/ loads all kinds before any text', () => {
  const paths = globSync('src/{topics/*,pieces/*/*}/paste/kind.ts');
  expect(paths).not.toEqual([]);
  expect(paths.filter((path) => /^import (?!type )/m.test(readFileSync(path, 'utf8')))).toEqual([]);
});
