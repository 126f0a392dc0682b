/** Base and folder of the second build, which shows that the site works in a subdirectory. */
export const SUBPATH_BASE = '/course/lockstep';
export const SUBPATH_FOLDER = '.cache/subpath-site';
/** Folder of the first build, which has the labelled frames that the second omits. */
export const FULL_SITE = 'dist';
/** The browser tests of that build. */
export const SUBPATH_SPEC = 'e2e/site/subpath.spec.ts';
