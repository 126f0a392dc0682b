import { listFiles, readFile } from '../built-site.ts';
import type { Item } from '../records.ts';

/** Names that change with each build, and files that are for the host. */
const INTERNAL = /^\/(_|pagefind\/)/;
/** Pictures on the site that a page or an oEmbed file names. A release may draw them after the build. */
const PICTURE = /(?:og:image" content|"thumbnail_url"\s*:\s*)=?\s*"https?:\/\/[^/"]+(\/[^"]+)"/g;

/** Records the path of each page, file and picture as a key without a value. */
export async function record(checkout: string): Promise<readonly Item<null>[]> {
  const files = listFiles(checkout).filter((path) => !INTERNAL.test(path));
  const addresses = new Set(files.map((path) => path.replace(/\/index\.html$/, '/')));
  for (const path of files.filter((name) => /\.(html|json)$/.test(name)))
    for (const [, picture] of readFile(checkout, path).matchAll(PICTURE)) addresses.add(picture!);
  return [...addresses].toSorted().map((address) => [address, null]);
}
