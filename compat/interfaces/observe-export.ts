import { globSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { sep } from 'node:path';
import { runCaptured } from '../../src/cli/testing/run-captured.ts';
import { parseMounts } from '../built-site.ts';
import { collectFieldTypes } from './document.ts';
import { inScratchProject } from './scratch-project.ts';

/** What `export` prints and writes, without words, sizes and slides. */
export interface ExportOutcome {
  readonly status: number;
  readonly hasMessage: boolean;
  readonly fields: Readonly<Record<string, string>>;
  readonly printed: readonly object[];
  /** All HTML files of the directory afterwards. */
  readonly files: readonly object[];
}

interface Output {
  readonly files?: readonly {
    readonly path: string;
    readonly kind: string;
    readonly bytes: number;
  }[];
}

/** A page of the user's, which `export` must not replace. */
const OWN_PAGE = 'mine.html';
const STANDARD_INPUT = 'inputs/run.json';

const toPosix = (path: string): string => path.replaceAll(sep, '/');

function describeFile(path: string): object {
  const html = readFileSync(path, 'utf8');
  const address = /<html[^>]* data-address="([^"]*)"/.exec(html)?.[1]?.replaceAll('&#38;', '&');
  if (!address) return { path, content: html };
  const talk = /id="talk-data"[^>]*>([^<]+)/.exec(html)?.[1];
  if (talk) return { path, address, article: JSON.parse(talk).home };
  return { path, address, scenario: parseMounts(html)[0]?.scenario };
}

/** Runs command lines that are joined by `&&`, and describes the last. */
export const observeExport = (lines: string): Promise<ExportOutcome> =>
  inScratchProject(async () => {
    writeFileSync(OWN_PAGE, '<html>Mine</html>');
    const results = [];
    for (const line of lines.split(' && ')) {
      const words = line.split(' ');
      const readFile = async (): Promise<Uint8Array> => readFileSync(STANDARD_INPUT);
      results.push(await runCaptured(words, words.includes('-') ? { readFile } : {}));
    }
    const { status, stdout, stderr } = results.at(-1)!;
    const document = JSON.parse(stdout || '{}');
    const { files = [] }: Output = document;
    return {
      status,
      hasMessage: stderr !== '',
      fields: collectFieldTypes(document),
      printed: files.map(({ path, kind, bytes }) => ({
        path: toPosix(path),
        kind,
        isSizeRight: bytes === statSync(path).size,
      })),
      files: globSync(['*.htm*', 'out/**/*.htm*']).map(toPosix).toSorted().map(describeFile),
    };
  });

/** Returns the Page that `export` writes for a saved run. */
export const exportPage = (): Promise<string> =>
  inScratchProject(async () => {
    await runCaptured(['export', 'inputs/what-if.json']);
    return readFileSync('what-if.html', 'utf8');
  });
