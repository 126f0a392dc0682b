import { readChanges, selectGroup } from './focus.ts';

/** Selection of the features whose slow browser tests a run leaves out (decision 22). */

/** Feature that does not depend on a topic, and whose browser tests take a minute or more. */
export interface Feature {
  /** A test in another file joins the feature by the tag `@<id>`. */
  readonly id: string;
  readonly specs: readonly string[];
  /** Files and folders that implement the feature. */
  readonly sources: readonly string[];
}

export const FEATURES: readonly Feature[] = [
  {
    id: 'dev-server',
    specs: ['e2e/site/dev.spec.ts'],
    sources: [
      'astro.config.mjs',
      'svelte.config.js',
      'scripts/deferred-watch.ts',
      'scripts/inline-listings.ts',
      'scripts/lazy-imports.ts',
    ],
  },
  {
    id: 'downloads',
    specs: ['e2e/player/files.spec.ts', 'e2e/player/powerpoint.spec.ts'],
    sources: ['src/player/share/'],
  },
  {
    id: 'talks',
    specs: [
      'e2e/embed/deck-reveal-shared.spec.ts',
      'e2e/player/ask.spec.ts',
      'e2e/player/present.spec.ts',
    ],
    sources: [
      'src/cli/server/rooms.ts',
      'src/embed/',
      'src/pages/follow.astro',
      'src/player/ask/',
      'src/player/embed/',
      'src/player/room.ts',
      'src/player/share/',
      'src/site/article/present.ts',
    ],
  },
  {
    id: 'stills',
    specs: ['e2e/embed/stills.spec.ts', 'e2e/player/export.spec.ts'],
    sources: ['scripts/stills.ts', 'src/embed/', 'src/player/share/', 'src/player/Still.svelte'],
  },
  {
    id: 'failed-loads',
    specs: ['e2e/site/degraded.spec.ts'],
    sources: ['src/player/load-failure.ts', 'src/site/yours/'],
  },
];

/** A new version of a package can break any feature. */
const LOCKFILE = 'package-lock.json';
const RECENT_COMMITS = 20;

/**
 * Lists the features that are neither in the group nor changed in the working tree or the recent
 * commits. Without Git there are none.
 */
export function listOmittedFeatures(
  group: string,
  loadChanges: typeof readChanges = readChanges,
): readonly Feature[] {
  const changes = loadChanges();
  if (!changes) return [];
  const paths = changes.slice(0, 1 + RECENT_COMMITS).flat();
  const isChanged = ({ specs, sources }: Feature): boolean =>
    [...specs, ...sources, LOCKFILE].some((prefix) =>
      paths.some((path) => path.startsWith(prefix)),
    );
  const inGroup = selectGroup(group, FEATURES);
  return FEATURES.filter((feature) => !inGroup.includes(feature) && !isChanged(feature));
}

/** Returns the patterns that match the full titles of the features' tests in Playwright. */
export const listTestPatterns = (ids: readonly string[]): RegExp[] =>
  FEATURES.filter(({ id }) => ids.includes(id)).map(
    ({ id, specs }) => new RegExp([`@${id}\\b`, ...specs].join('|')),
  );
