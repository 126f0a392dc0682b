import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { ensureBrowsers } from './browser.mjs';
import { installPackages, planInstall } from './install.mjs';
import { SITE_PACKAGES } from './site-packages.mjs';

const root = fileURLToPath(new URL('../..', import.meta.url));
// Standard output belongs to the script that follows, such as the file name from `npm pack`.
const log = (text) => console.error(`set-up: ${text}`);

/**
 * Installs the packages of the reveal.js talk, for its browser tests. The many packages of the
 * Slidev talk are installed by hand when needed.
 */
async function installTalk() {
  const talk = join(root, 'examples', 'slides', 'reveal');
  if (planInstall(talk, null) === 'nothing') return;
  try {
    await installPackages(talk, null, () => {});
    log('Packages of examples/slides/reveal installed.');
  } catch (error) {
    log(`examples/slides/reveal is left out, and so are its browser tests: ${error.message}`);
  }
}

/**
 * Installs the packages of the site (`--site`), all packages (`--no-browser`), or without a flag
 * also the browsers and the example talk.
 */
export async function setUp(flags) {
  await installPackages(root, flags.includes('--site') ? SITE_PACKAGES : null, log);
  // Both mostly wait for downloads.
  if (flags.length === 0) await Promise.all([installTalk(), ensureBrowsers(log)]);
}
