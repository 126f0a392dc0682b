import { execFileSync } from 'node:child_process';
import { init, parse } from 'es-module-lexer';
import { expect, test } from 'vitest';
import { compile } from './svelte-scripts.ts';

test('keeps the imports of both scripts and of the markup, and drops those of types', async () => {
  await init();
  const { js } = compile(`<script module lang="ts">
export { size } from './module.ts';
</script>
<script lang="ts" generics="Row extends Array<string>">
import Used from './OnlyInMarkup.svelte';
import type { Props } from './types.ts';
const load = (props: Props) => import('./lazy.ts');
</script>
<Used />
{#await import('./Late.svelte') then late}<late.default />{/await}`);
  expect(parse(js.code)[0].map(({ specifier }) => specifier)).toEqual([
    './module.ts',
    './OnlyInMarkup.svelte',
    './lazy.ts',
    './Late.svelte',
  ]);
});

// dependency-cruiser silently skips all components if it cannot load their compiler.
test('the check of import rules sees the imports of an imported component', () => {
  const args = ['src/site/talk/FollowCode.svelte', '--config', '--output-type', 'text'];
  const edges = execFileSync(process.execPath, ['scripts/checks/import-rules.ts', ...args]);
  expect(String(edges)).toMatch(/QrCode\.svelte.*lean-qr/);
});
