import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { GET as host } from '../pages/embed/host.js.ts';
import { GET as reveal } from '../pages/embed/reveal.js.ts';

// Third-party sites load these scripts on every page.
test.each([
  ['host.js', host, 4096],
  ['reveal.js', reveal, 1750],
] as const)('%s is one module of its own, and small', async (_, get, maxBytes) => {
  const code = await (await get()).text();
  expect(code).not.toMatch(/\bimport\s*[{*"'`(]|\brequire\(|\binterface\b/);
  expect(gzipSync(code, { level: 9 }).length).toBeLessThanOrEqual(maxBytes);
});

test('host.js finds the site that it was loaded from', async () => {
  expect(await (await host()).text()).toContain('import.meta.url');
});
