import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { npmCommand } from '#scripts/setup/programs.mjs';

/** Root of the working tree. */
export const ROOT: string = join(import.meta.dirname, '..');

/** The parts of a figure's `data-mount` that the records use. */
export interface Mount {
  readonly topic: string;
  readonly figure: string;
  readonly scenario: string;
  /** Index of the frame at which the figure opens. */
  readonly frame: number;
  readonly id: string;
  readonly controls: string;
}

const unescapeHtml = (text: string): string =>
  text
    .replaceAll(/&(?:quot|#34);/g, '"')
    .replaceAll('&#39;', "'")
    .replaceAll('&amp;', '&');

const parseAttributes = <Value>(html: string, name: string): readonly Value[] =>
  [...html.matchAll(new RegExp(` ${name}="([^"]+)"`, 'g'))].map(([, json]) =>
    JSON.parse(unescapeHtml(json!)),
  );

/** Parses the figures of a built page. */
export const parseMounts = (html: string): readonly Mount[] => parseAttributes(html, 'data-mount');

/** Parses the figures that have the Embed panel, from which links to their runs come. */
export const parseLinkedFigures = (html: string): readonly Mount[] =>
  parseMounts(html).filter(({ controls }) => controls === 'full');

/** Returns the game of a built page as `topic/challenge`; `undefined` if it has none. */
export function parseGame(html: string): string | undefined {
  const [game] = parseAttributes<{ topic: string; id: string }>(html, 'data-game');
  return game && `${game.topic}/${game.id}`;
}

/** Returns the folder of a checkout's built site, and builds the site if it is absent. */
export function buildSite(checkout: string): string {
  const root = join(checkout, 'dist');
  if (!existsSync(root))
    execFileSync(...npmCommand('run', 'build'), { cwd: checkout, stdio: 'inherit' });
  return root;
}

/** Lists the files of a checkout's built site, as sorted paths that start with `/`. */
export function listFiles(checkout: string): readonly string[] {
  const root = buildSite(checkout);
  return readdirSync(root, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name).slice(root.length).replaceAll(sep, '/'))
    .toSorted();
}

export const readFile = (checkout: string, path: string): string =>
  readFileSync(join(buildSite(checkout), path), 'utf8');

/** Reads the pages of a checkout's built site, except the embed pages. */
export const readPages = (checkout: string): readonly { path: string; html: string }[] =>
  listFiles(checkout)
    .filter((file) => file.endsWith('/index.html') && !file.startsWith('/embed/'))
    .map((file) => ({ path: file.replace('index.html', ''), html: readFile(checkout, file) }));
