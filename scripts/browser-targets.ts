import type { Plugin } from 'vite';
import { OLDEST_BROWSERS } from '#site/oldest-browsers.ts';

/** The oldest supported browsers, in the form of Vite's `build.target`. */
export const BROWSER_TARGETS: string[] = Object.entries({
  ...OLDEST_BROWSERS,
  ios: OLDEST_BROWSERS.safari,
}).map(([name, version]) => `${name}${version}`);

/**
 * Compiles the browser's scripts and their libraries to the syntax of `BROWSER_TARGETS`. It is a
 * plugin because Astro replaces the target in the configuration with `esnext`.
 */
export const browserTargets = (): Plugin => ({
  name: 'browser-targets',
  configEnvironment: (name, { build }) => {
    if (name === 'client' && build) build.target = BROWSER_TARGETS;
  },
});
