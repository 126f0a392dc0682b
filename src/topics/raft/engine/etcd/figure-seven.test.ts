import { expect, test } from 'vitest';
import { runToEnd } from '#core/slices.ts';
import { createFigureSevenRun } from './figure-seven.ts';
import { areLogsEqual } from './recording-engine.ts';
import type { RunStep } from './run-steps.ts';
import { compareScript } from './run-steps.ts';
import { readBundledScript } from './testing/scripts.ts';

/** The script has compacted the first ten entries of its logs, and ours begin where the paper’s do. */
const COMPACTED = 10;
const toComparable = ({ received, isRejected, nodes }: RunStep, compacted: number) => ({
  ...{
    type: received?.type,
    from: received?.from,
    to: received?.to,
    term: received?.term,
    isRejected,
  },
  ...{ logTerm: received?.logTerm, entries: received?.entries.length, reject: received?.reject },
  index: received && received.index > 0 ? received.index - compacted : 0,
  nodes: nodes.map(({ terms, role, commit }) => `${role} ${commit - compacted} ${terms}`),
});

test('the figure 7 run matches etcd’s script at every message, until all logs are equal', () => {
  const { steps } = runToEnd(compareScript(readBundledScript('probe_and_replicate'), null));
  const campaign = steps.findLastIndex(({ caption }) => caption.startsWith('The timer of S1'));
  const own = createFigureSevenRun().steps;
  expect(own.slice(1).map((runStep) => toComparable(runStep, 0))).toEqual(
    steps.slice(campaign).map((runStep) => toComparable(runStep, COMPACTED)),
  );
  expect(own.findIndex(areLogsEqual)).toBe(own.length - 2);
});
