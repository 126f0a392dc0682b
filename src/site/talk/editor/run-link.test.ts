import { expect, test } from 'vitest';
import { getRunLink } from './run-link.ts';

test.each([
  ['paxos', 'duel', '/simulators/paxos/', { figure: 'simulator', scenario: 'duel' }],
  ['paxos', 'other', '/embed/paxos/other/', {}],
  ['pieces', 'saga', '/embed/pieces/saga/', {}],
])('a slide of %s/%s links to its run at %s', (topic, scenario, path, target) => {
  const figure = { topic, scenario, kind: 'Board', query: 'f=9&a=own&ask=1', stops: ['4', '9'] };
  const url = new URL(getRunLink(figure, ['duel']).path, 'https://lockstep.example');
  expect(url.pathname).toBe(path);
  expect(Object.fromEntries(url.searchParams)).toEqual({ ...target, f: '4', a: 'own' });
});
