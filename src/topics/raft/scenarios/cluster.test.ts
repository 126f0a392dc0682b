import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readText } from '#paste/read-text.ts';
import { reading } from '../paste/grammar.ts';
import { clusterScenarios } from './cluster.ts';

test.each([
  ['your-cluster', 'two-leaders.json'],
  ['etcd-learner', 'learner.txt'],
  ['etcd-even', 'four.txt'],
  ['etcd-one-silent', 'one-dead.txt'],
  ['etcd-full', 'no-space.txt'],
])('%s matches recorded etcdctl output', async (id, name) => {
  const text = readFileSync(join(import.meta.dirname, '../compared/status', name), 'utf8');
  const { visualization } = (await readText(text, reading)).answer;
  const { config } = clusterScenarios.find((scenario) => scenario.id === id)!;
  expect(visualization!.config).toMatchObject(config);
});
