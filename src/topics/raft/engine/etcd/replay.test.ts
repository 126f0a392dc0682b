import { describe, expect, test } from 'vitest';
import type { BrokenRule } from '../types.ts';
import { replay } from './replay.ts';
import { readScript } from './script.ts';
import { MISSING_DATA_WARNING, readBundledScript, readSharedScripts } from './testing/scripts.ts';

/** Lists the commands whose output differs from the script. */
const listMismatches = (text: string, broken: BrokenRule | null = null) =>
  [...replay(text, broken)]
    .filter(({ isMatch }) => !isMatch)
    .map(({ line, expected, found }) => ({ line, expected, found }));

const shared = readSharedScripts();
if (shared.length === 0) console.warn(MISSING_DATA_WARNING);

test.each(['campaign', 'probe_and_replicate', 'majority_vote', 'joint_safety'])(
  'etcd prints the same: %s',
  (name) => expect(listMismatches(readBundledScript(name))).toEqual([]),
);

test.skipIf(shared.length === 0)(
  'etcd prints the same in all scripts beside the repository',
  () => {
    for (const [name, text] of shared) expect([name, listMismatches(text)]).toEqual([name, []]);
    expect(shared.length).toBeGreaterThan(15);
  },
);

/**
 * Scripts test conformance with etcd but miss several disabled rules; the exhaustive search tests
 * safety.
 */
test.each<[BrokenRule, number | null]>([
  ['commit-by-counting', null],
  ['cut-every-time', null],
  ['believe-commit-index', null],
  ['vote-for-any-log', 384],
  ['longest-log-wins', 243],
  ['skip-previous-entry', 611],
])('with %s, the figure 7 script first mismatches at line %s', (broken, line) => {
  expect(listMismatches(readBundledScript('probe_and_replicate'), broken)[0]?.line ?? null).toBe(
    line,
  );
});

describe('a script', () => {
  test('is read command by command', () => {
    const text = [
      '# A comment.',
      'add-nodes 3 voters=(1, 2) prevote=true',
      '----',
      'ok',
      '',
      'propose-conf-change 1 v1=true',
      'r1',
      '----',
      'ok',
    ].join('\n');
    expect(readScript(text)).toEqual([
      {
        line: 2,
        command: 'add-nodes',
        args: ['3'],
        options: { voters: ['1', '2'], prevote: ['true'] },
        input: [],
        expected: ['ok'],
      },
      {
        line: 6,
        command: 'propose-conf-change',
        args: ['1'],
        options: { v1: ['true'] },
        input: ['r1'],
        expected: ['ok'],
      },
    ]);
  });

  test('with altered expected output gives a mismatch', () => {
    const text = readBundledScript('campaign').replace(
      '3->1 MsgAppResp Term:1 Log:0/3',
      '3->1 nothing',
    );
    expect(listMismatches(text)).toHaveLength(1);
  });

  test.each([
    ['fetch the milk\n----\nok', 'Line 1: there is no command fetch here.'],
    ['campaign 1', 'Line 1 has no ---- after it: “campaign 1”.'],
    ['campaign 4\n----\nok', 'There is no node 4; there are 0.'],
    ['simple\nx1\n----\nok', '“x1” is no change of members.'],
    ['add-nodes 1 async-storage-writes=true\n----\nok', 'Nodes that write while they go on'],
  ])('%j is rejected with a message', (text, message) => {
    expect(() => listMismatches(text)).toThrow(message);
  });
});
