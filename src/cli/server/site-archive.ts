import { brotliDecompressSync } from 'node:zlib';
import { lookup } from 'mrmime';
import { repairParameters } from '#core/link-repair.ts';
import { getIndexPath, type SiteFiles } from './site-files.ts';

/**
 * The site in the npm package is one Brotli stream: a line of JSON, which is an `ArchiveIndex`, and
 * then the contents of the files. It is read into memory, so no folder has to be writable.
 */
export interface ArchiveIndex {
  /** Offsets of each file's start and end in the contents, by its path within the site. */
  readonly files: Readonly<Record<string, readonly [number, number]>>;
  /** Paths of the pages of labelled frames. They are two thirds of a site, and are left out. */
  readonly labelled: readonly string[];
}

/** Names of the archive in `lib/`, and of the file that says why there is none. */
export const ARCHIVE_FILE = 'site.br';
export const FAILURE_FILE = 'site-failure.txt';

/** Returns the address that shows the same as a labelled frame's page. */
function toFrameParameter(indexPath: string, query: URLSearchParams): string {
  const searchParams = repairParameters(query);
  const segments = indexPath.split('/');
  if (!searchParams.has('f')) searchParams.set('f', segments.at(-2)!);
  return `${segments.slice(0, -2).join('/')}/?${searchParams}`;
}

export function openArchive(compressed: Uint8Array): SiteFiles {
  const archive = brotliDecompressSync(compressed);
  const contents = archive.subarray(archive.indexOf('\n') + 1);
  const { files, labelled }: ArchiveIndex = JSON.parse(
    archive.toString('utf8', 0, archive.length - contents.length),
  );
  const read = (path: string): Buffer | undefined => {
    const range = files[path] ?? files[getIndexPath(path)];
    return range && contents.subarray(...range);
  };
  return {
    read,
    createHandler: () => (request, response, onmissing) => {
      const { pathname, searchParams } = new URL(`http://localhost${request.url}`);
      const path =
        files[pathname] || pathname.endsWith('.html') ? pathname : getIndexPath(pathname);
      const content = read(path);
      if (content)
        response.setHeader('Content-Type', lookup(path) ?? 'application/octet-stream').end(content);
      else if (labelled.includes(path))
        response.writeHead(302, { Location: toFrameParameter(path, searchParams) }).end();
      else onmissing();
    },
  };
}
