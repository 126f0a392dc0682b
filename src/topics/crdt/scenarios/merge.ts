import { type AnyScenario, defineScenario } from '#core/engine.ts';
import { SCRIPTS } from '../engine/preset-scripts.ts';
import type { Script } from '../engine/script.ts';
import { sessionEngine } from '../engine/session/engine.ts';
import type { AlgorithmId } from '../engine/session/types.ts';
import {
  createScriptedSession,
  createSyncAction,
  isFirstFrame,
  isSyncFrame,
  whenMerged,
} from './scripted-session.ts';

/** Every step of a merge, in one algorithm. */
function createMergeScenario(id: AlgorithmId, title: string, script: Script, summary: string) {
  return defineScenario(sessionEngine, {
    ...createScriptedSession({
      script,
      after: [createSyncAction(script.replicas.length)],
      algorithms: [id],
      featured: 1,
      detail: 'steps',
    }),
    id: `merge-${id}`,
    title,
    summary,
    labels: { start: isFirstFrame, offline: isSyncFrame, merged: whenMerged(1) },
    isVariant: id !== 'fugue',
    figures: ['Trees'],
    poster: 'merged',
  });
}

const BACKWARD_SCRIPT: Script = {
  replicas: ['Ada', 'Ben'],
  steps: [
    { replica: 'Ada', at: 0, type: 'tea', backward: true },
    { replica: 'Ben', at: 0, type: 'jam', backward: true },
  ],
};

export const mergeScenarios: readonly AnyScenario[] = [
  createMergeScenario(
    'fugue',
    'Fugue, step by step',
    BACKWARD_SCRIPT,
    'Which side, under whom, and whether there is anything to compare.',
  ),
  createMergeScenario(
    'causal-tree',
    'A causal tree, step by step',
    BACKWARD_SCRIPT,
    'One question, after whom; and then sibling by sibling.',
  ),
  createMergeScenario(
    'rga',
    'RGA, step by step',
    BACKWARD_SCRIPT,
    'The same order without a tree: skip whatever is later.',
  ),
  createMergeScenario(
    'yata',
    'YATA, step by step',
    SCRIPTS['laptop-and-phone'],
    'Between two origins, with ids where they are the same.',
  ),
  createMergeScenario(
    'fugue-max',
    'FugueMax, step by step',
    SCRIPTS['figure-7'],
    'Right siblings in the reverse order of what they were typed before.',
  ),
];
