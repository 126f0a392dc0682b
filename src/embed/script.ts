import { minify, transformWithOxc } from 'vite';

/** Joins a file with the files that it imports, in their order and without their `export` keywords. */
export const inlineImports = (source: string, imported: readonly string[]): string =>
  [...imported.map((file) => file.replaceAll(/^export /gm, '')), source]
    .join('\n')
    .replaceAll(/^import [^;]*;/gm, '');

/**
 * Compiles one TypeScript file to a minified module for third-party pages. Unlike a chunk of the
 * build it keeps its name and has no imports; it targets the oldest browsers with private fields.
 */
export async function compileScript(name: string, source: string): Promise<Response> {
  const target = 'es2022';
  const { code } = await transformWithOxc(source, name, { target });
  const minified = await minify(name, code, { module: true, compress: { target } });
  if (minified.errors.length > 0) throw new Error(`${name}: ${minified.errors[0]!.message}`);
  return new Response(minified.code, { headers: { 'Content-Type': 'text/javascript' } });
}
