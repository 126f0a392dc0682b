import { formatImportMap } from './import-map.ts';
import { formatAssets, insertBefore, setAddress } from './markup.ts';
import { Packer, type ReadFile } from './packer.ts';

/**
 * Lets the file's own query override the saved one. A page in `srcdoc` has no URL, so a slide
 * file passes its query in `data-query`. `<lockstep-figure>` repeats the query in the fragment.
 */
const MERGE_QUERY = `<script>{
  const { dataset } = document.documentElement;
  const url = new URL(dataset.address);
  const search = location.search || (location.hash.startsWith('#?') ? location.hash.slice(1) : '');
  for (const [name, value] of new URLSearchParams(dataset.query ?? search))
    url.searchParams.set(name, value);
  dataset.address = url;
}</script>`;

/**
 * Packs the page at a URL, with that URL's state, into HTML that makes no request. `figures` are the
 * names of figures that the page loads only for that state.
 */
export async function packPage(
  url: URL,
  read: ReadFile,
  figures: readonly string[] = [],
): Promise<string> {
  const packer = new Packer(read);
  const page = insertBefore(await packer.addPage(url), '<script', MERGE_QUERY);
  const [fonts, scripts] = await Promise.all([packer.readFonts(), packer.readScripts(figures)]);
  const head = (await packer.readNotices(scripts)) + formatAssets(fonts, formatImportMap(scripts));
  return setAddress(insertBefore(page, '</head>', head), url);
}
