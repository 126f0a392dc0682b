/**
 * The pages of labelled frames link their styles, which thousands of them share. A sheet replaces a
 * series of style elements, and a comment in it marks the start of each.
 */

const STYLE_SERIES = /(?:<style(?: id="[\w-]+")?>.*?<\/style>)+/gs;
const STYLE = /<style( id="[\w-]+")?>(.*?)<\/style>/gs;
const FONT_FACE = /@font-face\s*\{[^}]*\}/g;
const LINK = /<link rel="stylesheet" href="([^"]+)">(?:<style id="[\w-]+"><\/style>)*/g;
const SECTION = /\/\*style( id="[\w-]+")?\*\/(.*?)(?=\/\*style[ *]|$)/gs;

/** Folder of the sheets within the site. */
export const SHEET_FOLDER = '/_astro/frames/';

/** Replaces the styles in a page's head by links. `store` saves a sheet, and returns its URL. */
export function linkStyles(html: string, store: (sheet: string) => string): string {
  const end = html.indexOf('</head>');
  const head = html.slice(0, end).replaceAll(STYLE_SERIES, (series) => {
    // An export reads the fonts' rules, which a sandboxed frame cannot do in a linked sheet.
    const fonts = series.match(FONT_FACE)?.join('');
    const url = store(series.replaceAll(FONT_FACE, '').replaceAll(STYLE, '/*style$1*/$2'));
    // Svelte would add a component's styles again, in another order, if it did not find their ID.
    const ids = series.replaceAll(STYLE, (_, id?: string) => (id ? `<style${id}></style>` : ''));
    return `${fonts ? `<style>${fonts}</style>` : ''}<link rel="stylesheet" href="${url}">${ids}`;
  });
  return head + html.slice(end);
}

/** Puts the linked styles back into a page. */
export async function inlineStyles(
  html: string,
  readText: (url: string) => Promise<string>,
): Promise<string> {
  const sheets = await Promise.all(Array.from(html.matchAll(LINK), ([, url]) => readText(url!)));
  return html.replaceAll(LINK, () => sheets.shift()!.replaceAll(SECTION, '<style$1>$2</style>'));
}
