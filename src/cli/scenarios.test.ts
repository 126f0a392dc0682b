import { expect, test } from 'vitest';
import { SHORTEST_COUNTEREXAMPLES } from '#topics/crdt/scenarios/delete.ts';
import { runCaptured } from './testing/run-captured.ts';

async function lab(...args: string[]) {
  const { status, stdout, stderr } = await runCaptured(args);
  return { status, stderr, document: stdout.startsWith('{') ? JSON.parse(stdout) : null };
}

test('run prints the captions of any scenario, and accepts expected violations', async () => {
  const { status, document } = await lab('run', 'any-vote');
  expect(status).toBe(0);
  expect(document.captions).toHaveLength(document.frames);
  expect(document.broken[0].invariant).toBe('agreement');
});

test('explore finds the shortest violation, and exits 1', async () => {
  const { rule, guarantee, script } = SHORTEST_COUNTEREXAMPLES[0]!;
  const { status, document } = await lab('explore', `shortest-${rule}`);
  expect(status).toBe(1);
  expect(document).toMatchObject({ depth: script.length, violation: { invariant: guarantee } });
  expect(document.violation.actions).toHaveLength(script.length);
});

test('an unknown scenario is named', async () => {
  const { status, stderr } = await lab('explore', 'nix');
  expect([status, stderr]).toEqual([2, expect.stringContaining('no scenario "nix"')]);
});
