import { expect, test } from 'vitest';
import { runToEnd } from '#core/slices.ts';
import { analyse } from './analysis.ts';
import { buildGraph } from './graph.ts';
import { twoPhaseCommit } from './protocols/two-phase-commit.ts';
import { waitForQuorum } from './protocols/wait.ts';
import { computeReachableWithout } from './stopped.ts';
import { computeReachable } from './valency.ts';

test.each([twoPhaseCommit(3, true), waitForQuorum(3, 2)])(
  'without a quotient of $id, it is the same graph without the edges of one process',
  (protocol) => {
    const { graph, reverseEdges, decided } = analyse(buildGraph(protocol));
    for (const p of [0, 1, 2]) {
      expect(computeReachableWithout(graph, p)).toEqual(
        runToEnd(computeReachable(graph, reverseEdges, decided, p)),
      );
    }
  },
);
