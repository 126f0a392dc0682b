import { svelte } from '@sveltejs/vite-plugin-svelte';
import { defineConfig } from 'vitest/config';

/** Tests that need Vite, since they render Svelte components or use its imports. */
const VITE_TESTS = [
  'src/catalog/figures.test.ts',
  'src/drawing/**/*.test.ts',
  'src/embed/**/*.test.ts',
  'src/player/player.test.ts',
  'src/catalog/questions.test.ts',
  'src/topics/crdt/engine/session/{author-log,writing}.test.ts',
  'src/topics/nat/figures/simulator/controls.test.ts',
  'src/topics/nat/scenarios/index.test.ts',
];

const shared = {
  testTimeout: 240_000,
  hookTimeout: 240_000,
  // The tested code is pure, so the files of one worker may share modules.
  isolate: false,
};

export default defineConfig({
  test: {
    // By default one core is left free; of two that is half of them.
    maxWorkers: '100%',
    projects: [
      {
        test: {
          ...shared,
          name: 'plain',
          include: ['{src,scripts,compat}/**/*.test.ts'],
          exclude: VITE_TESTS,
          // Node reads our TypeScript by itself, and engines are faster for it.
          experimental: { viteModuleRunner: false },
        },
      },
      {
        plugins: [svelte({ emitCss: false })],
        test: { ...shared, name: 'built', include: VITE_TESTS },
      },
    ],
  },
});
