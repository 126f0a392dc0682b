import type { ScenarioOf } from '#core/engine.ts';
import { definePiece } from '../../kit/piece.ts';
import { configSchema, getNextStep, type TreeAction, treeEngine } from './engine.ts';
import listing from './listing.ts';
import pars from './pars.json' with { type: 'json' };
import { KEY_NAMES } from './tree.ts';

type Run = Pick<
  ScenarioOf<typeof treeEngine>,
  'config' | 'configSchema' | 'course' | 'labels' | 'phases' | 'storyPause' | 'poster'
>;

/** Creates a run that compares equal trees, lets B miss a write, and repairs B. */
const createRun = (missed: TreeAction): Run => ({
  config: { keysPerLeaf: 2 },
  configSchema,
  course: (state, { actionCount, hasDeviated }) =>
    actionCount === 1 && !hasDeviated ? missed : getNextStep(state),
  labels: {
    equal: ({ state }) => state.phase === 'equal',
    missed: ({ action }) => action?.type === missed.type,
    differ: ({ state }) => state.phase === 'descending',
    skipped: ({ state }) => state.compared.length > 1,
    sent: ({ state }) => state.phase === 'sent',
    repaired: ({ state }) => state.phase === 'equal' && state.repair !== null,
  },
  phases: { 'in sync': 0, descend: 'differ', repair: 'sent' },
  storyPause: 'sent',
  poster: 'sent',
});

export default definePiece({
  ...listing,
  figureTitle: 'Two replicas, 16 keys',
  engine: treeEngine,
  runs: {
    'merkle-tree': {
      ...createRun({ type: 'write', key: KEY_NAMES.indexOf('k') }),
      title: 'One missed write',
      opening: {
        from: 0,
        prompt:
          'Replica B is about to miss a write. Can the replicas find it without sending all 16 keys?',
        buttonLabel: 'Find the stale key',
      },
      nextPage: { buttonLabel: 'Play the game', path: '/play/pieces/find-the-stale-key/' },
    },
    'merkle-tree-scattered': {
      ...createRun({ type: 'scatter' }),
      title: 'One in every leaf',
      summary: 'If every leaf has a stale key, the replicas compare all hashes and send all keys.',
    },
  },
  pars,
  games: [
    {
      id: 'find-the-stale-key',
      title: 'Find the stale key in a Merkle tree',
      goal: 'Exactly one of 16 keys differs between two replicas. Work out which one.',
      rules:
        'Press a question mark to compare that node’s hashes, until only one key can be stale. The game never rewards a lucky guess.',
      initialCaption: 'The roots differ. Which node do you compare first?',
      config: { keysPerLeaf: 1, isGame: true },
      refusalReason: (_, { type }) => (type === 'open' ? null : 'You can only compare nodes.'),
      isWon: ({ suspects }) => suspects.length === 1,
      async loadSolver() {
        const { createSolver } = await import('#core/search/solver.ts');
        return createSolver(
          treeEngine,
          ({ suspects }) => suspects.length === 1,
          (_, { type }) => type === 'open',
          ({ suspects }) => suspects.join(),
        );
      },
      goalPhrase: { imperative: 'Find the stale key', past: 'Found the stale key' },
      lesson: 'Each level of a Merkle tree rules out half of the remaining keys.',
      explanation:
        'You knew that exactly one key was stale, so one child also told you about the other. Real replicas do not know that, and compare both children.',
      shareText: ({ compared }) => `🌳 ${'🔍'.repeat(compared.length - 1)}`,
    },
  ],
  check: {
    coverage: 'partial',
    part: 'the hashes',
    reference: 'the npm package merkletreejs',
    result:
      'merkletreejs 0.6.0 computes the same hash for every node of six trees: before and after the missed write, with each size of leaf.',
    limits:
      'The descent was tested only against a comparison of all keys. No database was compared, and only B misses writes.',
  },
});
