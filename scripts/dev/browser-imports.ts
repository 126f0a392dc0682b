/**
 * The libraries that browser code imports, apart from Svelte. Vite reloads the page when it meets one
 * that it has not prepared. Its own search for them takes seconds, and misses those of workers and
 * of components that markup imports. `browser-imports.test.ts` compares this list with the source.
 */
export const BROWSER_IMPORTS: readonly string[] = [
  '@aws-crypto/crc32c',
  '@jitl/quickjs-singlefile-mjs-release-sync',
  '@noble/hashes/hmac.js',
  '@noble/hashes/legacy.js',
  '@noble/hashes/sha2.js',
  '@noble/hashes/utils.js',
  'acorn',
  'comlink',
  'crc-32',
  'd3-array',
  'd3-scale',
  'd3-shape',
  'es-module-lexer',
  'fflate',
  'gifenc',
  'jszip',
  'lean-qr',
  'lean-qr/extras/svg',
  'mediabunny',
  'papaparse',
  'pgsql-ast-parser',
  'pptxgenjs',
  'pure-rand/distribution/uniformFloat64',
  'pure-rand/distribution/uniformInt',
  'pure-rand/generator/xoroshiro128plus',
  'qr/decode.js',
  'quickjs-emscripten-core',
  'reveal.js',
  'snappyjs',
  'valibot',
  'xstate',
  'yaml',
];
