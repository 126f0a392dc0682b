import { svelte } from '@sveltejs/vite-plugin-svelte';
import { build, type Plugin, type Rolldown } from 'vite';
import { breakpointsInComponents } from '../build/breakpoints.ts';
import { BROWSER_TARGETS } from '../build/browser-targets.ts';
import { listChunkPackages } from '../build/licences.ts';
import type { Chunk } from '../build/optimize-html.ts';

/**
 * Bundles a page's script with some figures. It runs as a process, because Vite and Svelte choose
 * their mode by `NODE_ENV`, and because compiling would block the server for seconds.
 */

export interface BundleRequest {
  /** Path of the page's script. */
  readonly entry: string;
  /** Paths of the `*.figure.ts` files to include, relative to `src`. */
  readonly figures: readonly string[];
  /** The site's base, without its last slash. */
  readonly base: string;
}

export interface BundledScript extends Chunk {
  readonly code: string;
  readonly isEntry: boolean;
}

const FIGURE_GLOB = /'\.\.\/(topics|pieces)\/\*[^']*\.figure\.ts'/;
const NEW_WORKER = /new Worker\(new URL\([^)]*\)[^)]*\)/;

/** Narrows the catalogue's tables of figures to the requested files. */
const selectFigures = (figures: readonly string[]): Plugin => ({
  name: 'lockstep:select-figures',
  enforce: 'pre',
  transform: {
    filter: { id: /\/src\/catalog\//, code: FIGURE_GLOB },
    handler: (code) =>
      code.replace(FIGURE_GLOB, (_, folder: string) => {
        const paths = figures.filter((path) => path.startsWith(folder));
        // Vite refuses an empty list of patterns.
        return JSON.stringify([...paths, `${folder}/none`].map((path) => `../${path}`));
      }),
  },
});

/** A page without an origin cannot start a worker, and `connectWorker` then runs it on the page. */
const omitWorkers: Plugin = {
  name: 'lockstep:omit-workers',
  enforce: 'pre',
  transform: {
    filter: { id: { exclude: /\/node_modules\// }, code: NEW_WORKER },
    handler: (code) => code.replace(NEW_WORKER, '(() => { throw new Error("No worker."); })()'),
  },
};

const compileSvelte = svelte({
  configFile: false,
  emitCss: false,
  compilerOptions: { runes: true },
  preprocess: breakpointsInComponents,
  // The server renders the page with this option, which adds markers that hydration has to expect.
  dynamicCompileOptions: () => ({ hmr: true }),
});

const { entry, figures, base }: BundleRequest = JSON.parse(process.argv[2]!);
/** `packer.ts` recognizes a script by the part of its name before the first dot. */
const FILE_NAME = `${base}/@scripts/[name].[hash].js`.slice(1);
const { output } = (await build({
  configFile: false,
  publicDir: false,
  logLevel: 'silent',
  base: `${base}/`,
  envPrefix: 'PUBLIC_',
  define: { 'import.meta.env.DEV': true },
  plugins: [selectFigures(figures), omitWorkers, compileSvelte],
  build: {
    target: BROWSER_TARGETS,
    write: false,
    modulePreload: false,
    reportCompressedSize: false,
    rolldownOptions: {
      input: entry,
      output: {
        entryFileNames: FILE_NAME,
        chunkFileNames: FILE_NAME,
        postFooter: listChunkPackages,
      },
    },
  },
})) as Rolldown.RolldownOutput;
const scripts = output
  .filter((file) => file.type === 'chunk')
  .map(
    ({ fileName, facadeModuleId, imports, code, isEntry }): BundledScript => ({
      fileName,
      facadeModuleId,
      imports,
      code,
      isEntry,
    }),
  );
process.send!(scripts, undefined, undefined, () => process.exit());
