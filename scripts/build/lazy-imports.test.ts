import { globSync, readFileSync } from 'node:fs';
import { parse } from 'es-module-lexer';
import { expect, test } from 'vitest';
import { hideDynamicImports } from './lazy-imports.ts';

test('a dynamic import loses its literal, and a static import keeps it', async () => {
  const code = `import a from './a.ts';\nexport const f = () => [import('./b.ts'), import("./c.ts")];`;
  const hidden = await hideDynamicImports(code, '/src/main.ts');
  expect(hidden).toContain('"/src/b.ts"');
  expect(parse(hidden)[0].map(({ specifier }) => specifier)).toEqual([
    './a.ts',
    undefined,
    undefined,
  ]);
  expect(hidden.split('\n')).toHaveLength(2);
});

test('a Windows path gets Vite’s prefix for files, and a package keeps its name', async () => {
  const code = `import('../b.ts'); import('svelte');`;
  const hidden = await hideDynamicImports(code, 'C:/Some Name/src/a/main.ts');
  expect(hidden.match(/"[^"]+"/g)).toEqual(['"/@fs/C:/Some Name/src/b.ts"', '"svelte"']);
});

test('a subpath import becomes a path from the project’s root', async () => {
  const hidden = await hideDynamicImports(`import('#catalog/pieces.ts')`, '/p/src/site/a.ts');
  expect(hidden).toContain('"/src/catalog/pieces.ts"');
});

test('a hidden import still loads its module', async () => {
  const hidden = await hideDynamicImports(
    `export default (await import('node:path')).posix.sep;`,
    '/a.ts',
  );
  const url = `data:text/javascript,${encodeURIComponent(hidden)}`;
  expect((await import(/* @vite-ignore */ url)).default).toBe('/');
});

test('only Astro files import style sheets, since other modules may be loaded lazily', () => {
  const importers = globSync('src/**/*.{ts,svelte,mdx}').filter((path) =>
    /^\s*import '[^']+\.css'/m.test(readFileSync(path, 'utf8')),
  );
  expect(importers).toEqual([]);
});
