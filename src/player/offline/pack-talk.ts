import { resolveOnSite } from '#core/base-path.ts';
import {
  FILE_VERSION,
  getFigurePath,
  type Progress,
  TALK_ID,
  TALK_PATH,
  type Talk,
} from '../talk/talk.ts';
import { formatImportMap } from './import-map.ts';
import { escapeHtml, formatAssets, insertBefore, setAddress, toScriptJson } from './markup.ts';
import { Packer, type ReadFile } from './packer.ts';
import { PAGES_ID, storePages } from './stored-pages.ts';

const formatData = (id: string, value: unknown): string =>
  `<script type="application/json" id="${id}">${toScriptJson(value)}</script>`;

/**
 * Packs a talk into HTML that makes no request: the page that presents it, and the embed page of
 * each scenario. `site` is the URL of the home page.
 */
export async function packTalk(
  talk: Talk,
  site: URL,
  read: ReadFile,
  onprogress?: Progress,
): Promise<string> {
  const packer = new Packer(read);
  const url = resolveOnSite(TALK_PATH, site);
  const shell = await packer.addPage(url);
  const paths = new Set(talk.slides.flatMap(({ figure }) => (figure ? getFigurePath(figure) : [])));
  const pages = new Map<string, string>();
  for (const path of paths) {
    pages.set(path, await packer.addPage(resolveOnSite(path, site)));
    onprogress?.(pages.size / (paths.size + 1));
  }
  const [fonts, scripts] = await Promise.all([packer.readFonts(), packer.readScripts()]);
  // The slides come first, so that a file that is cut short can still be opened for editing.
  const head =
    formatData(TALK_ID, { version: FILE_VERSION, ...talk }) +
    (await packer.readNotices(scripts)) +
    formatAssets(fonts, formatImportMap(scripts)) +
    formatData(PAGES_ID, storePages(pages));
  const titled = shell.replace(/(?<=<title>)[^<]*/, () => escapeHtml(talk.title));
  return setAddress(insertBefore(titled, '</head>', head), url);
}
