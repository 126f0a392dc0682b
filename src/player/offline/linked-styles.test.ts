import { expect, test } from 'vitest';
import { inlineStyles, linkStyles } from './linked-styles.ts';

function link(html: string) {
  const sheets: string[] = [];
  return { sheets, linked: linkStyles(html, (sheet) => String(sheets.push(sheet) - 1)) };
}

test('a page links each series of styles, keeps their IDs, and gets them back unchanged', async () => {
  const html = `<head><style>p{margin:0}</style><meta><style id="svelte-a">a::after{content:"$1"}</style><style id="svelte-b">@container (width < 5px){\nb{top:0}}</style></head><style>i{top:0}</style>`;
  const { linked, sheets } = link(html);
  expect(sheets).toHaveLength(2);
  expect(linked.match(/\w\{/g)).toEqual(['i{']);
  expect(linked.match(/svelte-\w/g)).toEqual(['svelte-a', 'svelte-b']);
  expect(await inlineStyles(linked, async (url) => sheets[Number(url)]!)).toBe(html);
});

test('the rules of fonts stay in the page', () => {
  const font = '@font-face{src:url(/a.woff2)}';
  const { linked, sheets } = link(`<head><style>${font}p{margin:0}</style></head>`);
  expect(linked).toContain(font);
  expect(sheets[0]).not.toContain(font);
});
