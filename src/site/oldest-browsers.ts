/**
 * Oldest supported version of each browser. The build's target and the test of the styles follow
 * from it. Change the README and the feature test in `FailureNotice.astro` with it.
 */
export const OLDEST_BROWSERS = { safari: 17.5, chrome: 123, firefox: 128 } as const;

/** Tests whether `FailureNotice.astro` has found an older browser, which gets no figures. */
export const isBrowserOutdated = (): boolean => 'outdated' in document.documentElement.dataset;
