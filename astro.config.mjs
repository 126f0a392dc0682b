import { join } from 'node:path';
import { satteri } from '@astrojs/markdown-satteri';
import mdx from '@astrojs/mdx';
import sitemap from '@astrojs/sitemap';
import svelte from '@astrojs/svelte';
import { defineConfig } from 'astro/config';
import { basePath } from './scripts/build/base-path.ts';
import { breakpointsInComponents, breakpointsInSheets } from './scripts/build/breakpoints.ts';
import { browserTargets } from './scripts/build/browser-targets.ts';
import { CHUNK_GROUPS, UNUSED_SIDE_EFFECTS } from './scripts/build/chunks.ts';
import { getCompileHint } from './scripts/build/compile-hints.ts';
import { headers } from './scripts/build/headers.ts';
import { dropKnownWarnings } from './scripts/build/known-warnings.ts';
import { lazyImports } from './scripts/build/lazy-imports.ts';
import { licences, listChunkPackages } from './scripts/build/licences.ts';
import { optimizeHtml } from './scripts/build/optimize-html.ts';
import { searchIndex } from './scripts/build/search-index.ts';
import { removeStyleComments } from './scripts/build/style-comments.ts';
import { devServer } from './scripts/dev/plugin.ts';
import { narrativePlugin } from './scripts/narrative/plugin.ts';
import { withSyntaxHints } from './scripts/narrative/syntax-errors.ts';

const UNWATCHED_FOLDERS = ['.cache', 'compat', 'docs', 'e2e', 'lib'];
const resolveFolder = (name) => join(import.meta.dirname, name);

/** URL of the home page. Canonical links, the feeds and the sitemap need it. */
const site = process.env.SITE_URL || 'https://lockstep.example';
if (!/^https?:\/\/[^/?#\s]+[\w./~-]*$/.test(site))
  throw new Error(
    `SITE_URL is “${site}”. It must be a URL such as https://your.example/lockstep/, whose path has only letters, digits and - _ . ~`,
  );

export default defineConfig({
  site,
  base: new URL(site).pathname,
  // Links end in a slash; files of the sample store, which have no extension, do not.
  trailingSlash: 'ignore',
  markdown: {
    processor: withSyntaxHints(satteri({ hastPlugins: [narrativePlugin] })),
    // The highlighter's fixed colours are illegible in one of the two themes.
    syntaxHighlight: false,
  },
  integrations: [
    // A component brings its own styles, so a page has those of what stands on it.
    svelte({ emitCss: false, preprocess: [removeStyleComments, breakpointsInComponents] }),
    mdx(),
    // These pages ask search engines not to list them, or repeat another page's figure.
    sitemap({ filter: (page) => !/\/(embed|present)\/|\/(follow|pieces|search)\/$/.test(page) }),
    optimizeHtml(),
    headers(),
    searchIndex(),
    licences(),
    basePath(),
    devServer(),
  ],
  // A page paints sooner with its styles in it than after them.
  build: { inlineStylesheets: 'always' },
  devToolbar: { enabled: false },
  vite: {
    plugins: [lazyImports(), browserTargets()],
    css: { postcss: { plugins: [breakpointsInSheets] } },
    // The watcher opens every file before the first page, and no page depends on these.
    server: {
      watch: {
        ignored: [/\.(test|spec)\.ts$|\/testing$/, ...UNWATCHED_FOLDERS.map(resolveFolder)],
      },
    },
    build: {
      rolldownOptions: { onLog: dropKnownWarnings },
      // The largest script is QuickJS with its WebAssembly, which only the FLP exercises load.
      chunkSizeWarningLimit: 750,
    },
    worker: {
      format: 'es',
      rolldownOptions: { onLog: dropKnownWarnings, output: { postFooter: listChunkPackages } },
    },
    environments: {
      // Compiles the home page and its imports in parallel, before the first request.
      ssr: { dev: { preTransformRequests: true, warmup: ['./src/pages/index.astro'] } },
      client: {
        build: {
          rolldownOptions: {
            treeshake: { moduleSideEffects: UNUSED_SIDE_EFFECTS },
            output: {
              codeSplitting: { groups: CHUNK_GROUPS },
              postBanner: getCompileHint,
              postFooter: listChunkPackages,
            },
          },
        },
      },
    },
  },
});
