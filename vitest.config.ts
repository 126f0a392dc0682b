import { svelte } from '@sveltejs/vite-plugin-svelte';
import { defineConfig } from 'vitest/config';

/** Tests that need Vite, since they render Svelte components or use its imports. */
const VITE_TESTS = [
  'src/pieces/storage/b-tree/play-operation.test.ts',
  'src/catalog/{choices,descriptions,figures,free-play,lost-games,reload,setting-actions,settings,sketches}.test.ts',
  'src/drawing/**/*.test.ts',
  'src/embed/**/*.test.ts',
  'src/player/player.test.ts',
  'src/catalog/questions.test.ts',
  'src/site/talk/presentation.test.ts',
  'src/topics/crdt/engine/session/{author-log,writing}.test.ts',
  'src/topics/lsm/figures/{simulator/list/run,store/labels}.test.ts',
  'src/topics/nat/figures/simulator/controls.test.ts',
  'src/topics/nat/scenarios/index.test.ts',
  'src/topics/raft/figures/network/free-play.test.ts',
];

/**
 * Tests that take seconds each, mostly exhaustive comparisons. Plain `npm test` leaves them out;
 * `test:changed`, `test:all` and a run with their path have them.
 */
const SLOW_TESTS = [
  'scripts/new-topic.test.ts',
  'scripts/package.test.ts',
  'src/cli/process.test.ts',
  'src/pieces/consensus/fast-paxos/second/runs.test.ts',
  'src/pieces/consensus/gossip/piece.test.ts',
  'src/pieces/replication/linearizable/piece.test.ts',
  'src/topics/crdt/cli/commands.test.ts',
  'src/topics/crdt/engine/conformance.test.ts',
  'src/topics/crdt/engine/deleting/search.test.ts',
  'src/topics/crdt/engine/fast/fast.test.ts',
  'src/topics/crdt/engine/history/walker.test.ts',
  'src/topics/crdt/engine/replay/replay.test.ts',
  'src/topics/flp/cli/commands.test.ts',
  'src/topics/flp/engine/custom/counterexample.test.ts',
  'src/topics/flp/engine/custom/exercises/grade.test.ts',
  'src/topics/flp/engine/custom/induction/prove-lap.test.ts',
  'src/topics/flp/engine/laws.test.ts',
  'src/topics/flp/engine/protocols/majority-rounds.test.ts',
  'src/topics/flp/engine/second-encoding.test.ts',
  'src/topics/flp/figures/free-play.test.ts',
  'src/topics/flp/paste/pasted-protocols.test.ts',
  'src/topics/flp/scenarios/template-runs.test.ts',
  'src/topics/flp/workers/classify-service.test.ts',
  'src/topics/isolation/engine/formal/allowed.test.ts',
  'src/topics/isolation/paste/keys.test.ts',
  'src/topics/isolation/paste/sql/compile.test.ts',
  'src/topics/isolation/paste/sql/fixes/patch.test.ts',
  'src/topics/isolation/paste/{diagnoses,model}.test.ts',
  'src/topics/lsm/engine/fast/{leveldb-oracle,strategies}.test.ts',
  'src/topics/lsm/engine/filter/bloom.test.ts',
  'src/topics/lsm/engine/others/b-tree.test.ts',
  'src/topics/lsm/engine/real/full-compaction.test.ts',
  'src/topics/lsm/engine/real/manifest.test.ts',
  'src/topics/lsm/engine/real/oracle.test.ts',
  'src/topics/lsm/engine/sim/random-runs.test.ts',
  'src/topics/nat/engine/matrix/engine.test.ts',
  'src/topics/nat/figures/network/draw-network.test.ts',
  'src/topics/once/engine/failures.test.ts',
  'src/topics/overload/engine/simulation.test.ts',
  'src/topics/overload/engine/tail-latency.test.ts',
  'src/topics/overload/games/games.test.ts',
  'src/topics/paxos/cli/commands.test.ts',
  'src/topics/paxos/engine/log/search.test.ts',
  'src/topics/paxos/engine/packed/estimate.test.ts',
  'src/topics/paxos/engine/packed/search.test.ts',
  'src/topics/paxos/engine/spec/paxos.test.ts',
  'src/topics/paxos/games/adversary.test.ts',
  'src/topics/plug/games/games.test.ts',
  'src/topics/raft/engine/lease/engine.test.ts',
  'src/topics/raft/engine/packed/search.test.ts',
  'src/topics/replication/engine/safety.test.ts',
];

const shared = {
  testTimeout: 240_000,
  hookTimeout: 240_000,
  setupFiles: ['src/core/testing/default-seed.ts'],
  // The tested code is pure, so the files of one worker may share modules.
  isolate: false,
};

/** Node reads our TypeScript by itself, and engines are faster for it. */
const withoutVite = { ...shared, experimental: { viteModuleRunner: false } };

export default defineConfig({
  test: {
    // By default one core is left free; of two that is half of them.
    maxWorkers: '100%',
    projects: [
      {
        test: {
          ...withoutVite,
          name: 'plain',
          include: ['{src,scripts,compat}/**/*.test.ts'],
          exclude: [...VITE_TESTS, ...SLOW_TESTS],
        },
      },
      { test: { ...withoutVite, name: 'slow', include: SLOW_TESTS } },
      {
        plugins: [svelte({ emitCss: false })],
        test: { ...shared, name: 'built', include: VITE_TESTS },
      },
    ],
  },
});
