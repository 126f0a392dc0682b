/** Format of the licence notices that the site, its downloads and the package carry. */

/** Text file at the root of the site. */
export const LICENCES_FILE = 'licences.txt';
export const OWN_NAME = 'Lockstep';

/** Notices by `name@version` of their package. The first line of a notice is that ID. */
export type Notices = ReadonlyMap<string, string>;

const SEPARATOR = `\n\n${'#'.repeat(72)}\n\n`;
const INTRODUCTION =
  'These are the licence notices of Lockstep, and of the libraries and fonts that it contains.';

export const formatNotices = (notices: Notices): string =>
  `${[INTRODUCTION, ...notices.values()].join(SEPARATOR)}\n`;

export function parseNotices(text: string): Notices {
  const notices = text.trimEnd().split(SEPARATOR).slice(1);
  return new Map(notices.map((notice) => [notice.split('\n')[0]!, notice]));
}

/** Formats the comment with which a bundled script names the packages in it. */
export const formatPackageList = (ids: readonly string[]): string =>
  ids.length > 0 ? `/*! Licences in ${LICENCES_FILE}: ${ids.join(' ')} */` : '';

const PACKAGE_LIST = /\/\*! Licences in licences\.txt: ((?:[\w@/.+-]+ )+)\*\//;

export const listPackages = (script: string): readonly string[] =>
  PACKAGE_LIST.exec(script)?.[1]?.trim().split(' ') ?? [];

/** Selects the notices for a file with these scripts and the site's fonts. Throws if one is missing. */
export function selectNotices(all: Notices, scripts: Iterable<string>): Notices {
  const used = new Set([...scripts].flatMap(listPackages));
  const missing = [...used].find((id) => !all.has(id));
  if (missing) throw new Error(`${LICENCES_FILE} has no notice for ${missing}.`);
  return new Map(
    [...all].filter(([id]) => id === OWN_NAME || id.startsWith('@fontsource') || used.has(id)),
  );
}
