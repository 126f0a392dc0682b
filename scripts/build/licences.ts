import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { AstroIntegration } from 'astro';
import type { RenderedChunk } from 'rolldown';
import {
  formatNotices,
  formatPackageList,
  LICENCES_FILE,
  type Notices,
  OWN_NAME,
} from '#player/offline/licences.ts';
import { BROWSER_IMPORTS } from '../dev/browser-imports.ts';

/** Collects the licence notices of what the bundlers have put into the site and the package. */

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const PACKAGE_FOLDER = /^.*\/node_modules\/(?:@[^/]+\/)?[^/.][^/]*(?=\/)/;
const FONT_PACKAGE = /(?<=url\(")@[^/]+\/[^/]+/g;
const LICENCE_FILE = /^(licen[cs]e|notice)/i;
/** Dependencies that a package's published file already contains, so that no bundler sees them. */
const PREBUNDLED: Readonly<Record<string, readonly string[]>> = {
  'd3-array': ['internmap'],
  jszip: ['pako', 'lie', 'setimmediate'],
  lie: ['immediate'],
};

interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly license?: string;
  readonly author?: string | { readonly name: string };
  readonly repository?: string | { readonly url: string };
  readonly dependencies?: Readonly<Record<string, string>>;
}

const readManifest = (folder: string): Manifest =>
  JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));

function getId(folder: string): string {
  const { name, version } = readManifest(folder);
  return `${name}@${version}`;
}

/** Finds the folder of a package, as Node would from another folder. */
function findPackage(name: string, from = ROOT): string {
  const folder = join(from, 'node_modules', name);
  if (existsSync(folder)) return folder;
  if (dirname(from) === from) throw new Error(`The package ${name} is not installed.`);
  return findPackage(name, dirname(from));
}

/** Adds the folders of the packages that `listNeeded` names for any of the folders. */
function addNeeded(
  folders: Iterable<string>,
  listNeeded: (manifest: Manifest) => readonly string[],
): readonly string[] {
  const all = new Set(folders);
  for (const folder of all)
    for (const name of listNeeded(readManifest(folder))) all.add(findPackage(name, folder));
  return [...all];
}

/** Lists the folders of the packages that modules come from. */
export function findPackages(moduleIds: readonly string[]): readonly string[] {
  const folders = moduleIds.flatMap(
    (id) => PACKAGE_FOLDER.exec(id.replace('\0', '').replaceAll('\\', '/')) ?? [],
  );
  return addNeeded(folders, ({ name }) => PREBUNDLED[name] ?? []);
}

/** Converts npm's forms of a repository, such as `owner/name` and `git@host:path`, into a URL. */
function getSourceUrl({ repository }: Manifest): string | undefined {
  const address = typeof repository === 'string' ? repository : repository?.url;
  const path = /(?:^|github(?:\.com)?[:/])([\w.-]+\/[\w.-]+?)(?:\.git)?$/.exec(address ?? '')?.[1];
  return path ? `https://github.com/${path}` : address;
}

const readOwnLicence = (): string => readFileSync(join(ROOT, 'LICENSE'), 'utf8').trim();

/** Returns the terms for a package that names its licence, but has no file of it. */
function getStandardTerms(license: string): string {
  const mit = readOwnLicence();
  if (license === 'MIT') return mit.slice(mit.indexOf('Permission'));
  return `The terms are at https://spdx.org/licenses/${license}.html.`;
}

function createNotice(folder: string): string {
  const manifest = readManifest(folder);
  const { license, author, version } = manifest;
  const source = getSourceUrl(manifest);
  const texts = readdirSync(folder, { withFileTypes: true })
    .filter(({ name }) => LICENCE_FILE.test(name))
    .map((entry) => join(folder, entry.name, entry.isDirectory() ? 'LICENSE' : ''))
    .map((path) => readFileSync(path, 'utf8').replaceAll('\r\n', '\n').trim());
  if (!license) throw new Error(`The package in ${folder} states no licence.`);
  const holder = (typeof author === 'string' ? author : author?.name) ?? 'its authors';
  const heading = [getId(folder), `Licence: ${license}`, source && `Source: ${source}`];
  return [
    heading.filter(Boolean).join('\n'),
    license.includes('MPL') &&
      `Lockstep contains version ${version} unmodified. Its source code is available under the Mozilla Public License at ${source}.`,
    ...(texts.length > 0 ? texts : [`Copyright ${holder}`, getStandardTerms(license)]),
  ]
    .filter(Boolean)
    .join('\n\n');
}

/** Creates Lockstep's own notice and those of packages, by their folders. */
export function createNotices(folders: Iterable<string>): Notices {
  const own = `${OWN_NAME}\n\n${readOwnLicence()}`;
  const others = Array.from(folders, (folder) => [getId(folder), createNotice(folder)] as const);
  return new Map([[OWN_NAME, own], ...others.toSorted(([a], [b]) => a.localeCompare(b, 'en'))]);
}

/** Packages in the scripts that this process has bundled. */
const bundled = new Set<string>();

/** Returns the last line of a script, which names its packages, and records them for the notices. */
export function listChunkPackages({ moduleIds }: RenderedChunk): string {
  const folders = findPackages(moduleIds);
  for (const folder of folders) bundled.add(folder);
  return formatPackageList([...new Set(folders.map(getId))].toSorted());
}

/** Formats the site's notices: those of its scripts, its fonts and the search. */
function formatSiteNotices(scriptPackages: Iterable<string>): string {
  const fonts = readFileSync(join(ROOT, 'src/site/styles/fonts.css'), 'utf8').match(FONT_PACKAGE)!;
  const others = [...fonts, 'pagefind'].map((name) => findPackage(name));
  return formatNotices(createNotices([...scriptPackages, ...others]));
}

/** The development server bundles on demand, so it lists every package that a bundle could have. */
function listPossiblePackages(): readonly string[] {
  const names = [...BROWSER_IMPORTS, 'svelte'].map((path) => /^(@[^/]+\/)?[^/]+/.exec(path)![0]);
  return addNeeded(
    names.map((name) => findPackage(name)),
    ({ dependencies = {} }) => Object.keys(dependencies).filter((name) => !/^@types\//.test(name)),
  );
}

/** Adds the file of notices to a build and to the development server. */
export const licences = (): AstroIntegration => ({
  name: 'licences',
  hooks: {
    'astro:server:setup': ({ server }) => {
      server.middlewares.use(`/${LICENCES_FILE}`, (_, response) => {
        response.setHeader('Content-Type', 'text/plain; charset=utf-8');
        response.end(formatSiteNotices(listPossiblePackages()));
      });
    },
    'astro:build:done': ({ dir }) => {
      // Without the mark, browsers guess the encoding wherever the host states none.
      writeFileSync(new URL(LICENCES_FILE, dir), `\uFEFF${formatSiteNotices(bundled)}`);
    },
  },
});
