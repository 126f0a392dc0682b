import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { encodeRun, openLink } from './link.ts';
import { repairAddress } from './link-repair.ts';
import { jugsScenario } from './testing/jugs.ts';
import { getBranch } from './timeline.ts';

const toHref = (path: string): string => new URL(path, 'https://lockstep.example').href;

const DAMAGES: readonly ((link: string) => string)[] = [
  ...['&amp;', '&amp;amp;', '&amp%3B'].map((to) => (link: string) => link.replaceAll('&', to)),
  ...['.', ',', ')', '>', '\u200b', ').', '”'].map((end) => (link: string) => link + end),
  (link) => link.replaceAll('&', '&\u200b'),
  (link) => link.replace(/(?<=\?).*/, encodeURIComponent),
];

test.each([
  '/embed/paxos/duel/?v=1&f=20&a=q1Y-_',
  '/embed/paxos/duel/?display=a%3Ab%2Cc%3Ad&stops=1+2&f=5',
  '/embed/paxos/duel/?question=Is+it+5%25+%26amp%3B+more.&ask=1',
  '/articles/raft/?figure=vote&scenario=split&v=1&f=end#vote',
  '/articles/raft/#vote',
  '/articles/raft/',
  '/yours/#as=sql&text=q1Y',
  '/start/#plug=opening.rename&raft=end',
  '/today/?day=2026-03-01',
])('%s survives each damage', (link) => {
  expect(repairAddress(toHref(link))).toBe(toHref(link));
  for (const damage of DAMAGES) expect(repairAddress(toHref(damage(link)))).toBe(toHref(link));
});

test.each([
  '/search/?q=fsync()',
  '/search/#q=fsync()',
  '/search/?q=a%3Db',
  '/embed/paxos/duel/?ask=1&question=Choose.&choices=Yes.|No.&solution=Why?%20See%20(2).',
  '/embed/crdt/blank/?together#room=a.b',
  '/embed/paxos/duel/?v%3D1%',
])('%s is left alone', (link) => {
  expect(repairAddress(toHref(link))).toBe(toHref(link));
});

test('the function runs without its module, as it does in the head of a page', () => {
  expect(runInNewContext(`(${repairAddress})('/?v=1&#038;f=2.')`)).toBe('/?v=1&f=2');
});

test('damaged parameters open their run and frame', async () => {
  const run = { scenario: jugsScenario.id, seed: 99, deviations: [] };
  for (const damage of DAMAGES) {
    const parameters = new URLSearchParams(damage(`?v=1&f=2&a=${encodeRun(run)}`));
    const { timeline, branch, frame, notice } = await openLink(jugsScenario, parameters);
    expect([getBranch(timeline, branch).run, frame, notice]).toEqual([run, 2, null]);
  }
});
