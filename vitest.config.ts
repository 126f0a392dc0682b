import { posix } from 'node:path';
import { svelte } from '@sveltejs/vite-plugin-svelte';
import { defineConfig, type TestProjectInlineConfiguration } from 'vitest/config';
import { SLOW_TESTS, VITE_TESTS } from './scripts/checks/unit-test-lists.ts';

const shared = {
  testTimeout: 240_000,
  hookTimeout: 240_000,
  setupFiles: ['src/core/testing/default-seed.ts'],
  // The tested code is pure, so the files of one worker may share modules.
  isolate: false,
};

/** Node reads our TypeScript by itself, and engines are faster for it. */
const createPlainProject = (
  name: string,
  include: readonly string[],
  exclude: readonly string[],
): TestProjectInlineConfiguration => ({
  test: {
    ...shared,
    name,
    include: [...include],
    exclude: [...exclude],
    experimental: { viteModuleRunner: false },
  },
});

const createViteProject = (
  name: string,
  include: readonly string[],
  exclude: readonly string[],
): TestProjectInlineConfiguration => ({
  plugins: [svelte({ emitCss: false })],
  test: { ...shared, name, include: [...include], exclude: [...exclude] },
});

const needsVite = (path: string): boolean =>
  VITE_TESTS.some((pattern) => posix.matchesGlob(path, pattern));

export default defineConfig({
  test: {
    // By default one core is left free; of two that is half of them.
    maxWorkers: '100%',
    // The test commands select the slow projects by the start of their names.
    projects: [
      createPlainProject(
        'plain',
        ['{src,scripts,compat}/**/*.test.ts'],
        [...VITE_TESTS, ...SLOW_TESTS],
      ),
      createViteProject('built', VITE_TESTS, SLOW_TESTS),
      createPlainProject('slow', SLOW_TESTS, VITE_TESTS),
      createViteProject('slow-built', SLOW_TESTS.filter(needsVite), []),
    ],
  },
});
