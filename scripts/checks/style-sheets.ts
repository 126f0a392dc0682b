import { globSync, readFileSync } from 'node:fs';

const STYLE = /<style[^>]*>(.*?)<\/style>/gs;

/** Lists the site's style sheets, including the `<style>` elements of its components. */
export const listStyleSheets = (): readonly (readonly [path: string, css: string])[] =>
  globSync('src/**/*.{css,svelte,astro}').flatMap((path) => {
    const text = readFileSync(path, 'utf8');
    if (path.endsWith('.css')) return [[path, text] as const];
    return Array.from(text.matchAll(STYLE), ([, css]) => [path, css!] as const);
  });
