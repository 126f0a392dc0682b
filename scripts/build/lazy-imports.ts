import { posix } from 'node:path';
import { init, parse } from 'es-module-lexer';
import type { Plugin } from 'vite';

/** Resolves a relative or subpath import, which Vite cannot do later in a page of Astro. */
function toAbsolute(specifier: string, importer: string): string {
  if (specifier.startsWith('#')) return `/src/${specifier.slice(1)}`;
  if (!specifier.startsWith('.')) return specifier;
  // Without its prefix for files, Vite takes a path that starts with `C:/` for a package's name.
  return posix.join(importer.startsWith('/') ? '' : '/@fs', importer, '..', specifier);
}

/** Wraps the literal of each `import('…')` in a call, which Vite does not resolve in advance. */
export async function hideDynamicImports(code: string, importer: string): Promise<string> {
  await init();
  const [imports] = parse(code);
  return imports.reduceRight((text, entry) => {
    if (entry.type !== 'dynamic' || entry.specifier === undefined || entry.glob) return text;
    const target = JSON.stringify(toAbsolute(entry.specifier, importer));
    return `${text.slice(0, entry.start)}/* @vite-ignore */ String(${target})${text.slice(entry.end)}`;
  }, code);
}

/**
 * Makes the development server compile a lazily imported module only when a page loads it. Astro
 * follows every import of a page to collect style sheets, and so would compile every figure, parser
 * and command first. A lazily imported module therefore cannot import a `.css` file.
 */
export const lazyImports = (): Plugin => ({
  name: 'lockstep:lazy-imports',
  apply: 'serve',
  // The imports of `import.meta.glob` exist only after Vite's own plugins.
  enforce: 'post',
  applyToEnvironment: ({ config }) => config.consumer === 'server',
  transform: {
    filter: { id: { include: /\/src\//, exclude: /\/node_modules\// }, code: 'import(' },
    // No line moves, so the source map stays valid.
    handler: async (code, id) => ({ code: await hideDynamicImports(code, id), map: null }),
  },
});
