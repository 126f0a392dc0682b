import { expect, test } from 'vitest';
import { runToEnd } from '../../../../lab/slices.ts';
import { figureSeven } from './figure-seven.ts';
import type { Moment } from './moments.ts';
import { scriptRun } from './moments.ts';
import { areEqual } from './stepping.ts';
import { keptScript } from './testing/scripts.ts';

/** The script has compacted the first ten entries of its logs, and ours begin where the paper’s do. */
const COMPACTED = 10;
const numbers = ({ taken, refused, nodes }: Moment, compacted: number) => ({
  ...{ type: taken?.type, from: taken?.from, to: taken?.to, term: taken?.term, refused },
  ...{ logTerm: taken?.logTerm, entries: taken?.entries.length, reject: taken?.reject },
  index: taken && taken.index > 0 ? taken.index - compacted : 0,
  nodes: nodes.map(({ terms, role, commit }) => `${role} ${commit - compacted} ${terms}`),
});

test('figure 7 goes as in etcd’s script, message by message, until all logs are equal', () => {
  const { moments } = runToEnd(scriptRun(keptScript('probe_and_replicate'), null));
  const campaign = moments.findLastIndex(({ words }) => words.startsWith('The timer of S1'));
  const own = figureSeven().moments;
  expect(own.slice(1).map((moment) => numbers(moment, 0))).toEqual(
    moments.slice(campaign).map((moment) => numbers(moment, COMPACTED)),
  );
  expect(own.findIndex(areEqual)).toBe(own.length - 2);
});
