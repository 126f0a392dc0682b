// Brings a fresh clone to where everything runs. Plain JavaScript, because the
// Node of the machine runs it before the project's own is there.
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { ensureBrowsers } from './browser.mjs';
import { installIn } from './install.mjs';

const root = fileURLToPath(new URL('..', import.meta.url));
const log = (text) => console.log(`set-up: ${text}`);

async function install() {
  log('Installing the packages that the lockfile names, about half a minute from nothing …');
  log((await installIn(root)) ? 'Packages installed.' : 'They were all there.');
}

/**
 * Installs the packages of the reveal.js talk, for its browser tests. The many packages of the
 * Slidev talk are installed by hand when needed.
 */
async function installTalk() {
  const talk = join(root, 'examples', 'slides', 'reveal');
  try {
    if (await installIn(talk)) log('Packages of examples/slides/reveal installed.');
  } catch (error) {
    log(`examples/slides/reveal is left out, and so are its browser tests: ${error.message}`);
  }
}

function reportNode() {
  const path = join(root, 'node_modules', '.bin', 'node');
  const version = spawnSync(path, ['--version'], { encoding: 'utf8' }).stdout?.trim();
  if (!version) throw new Error(`The project's Node is missing at ${path}.`);
  log(`Node ${version} comes with the project; this machine has ${process.version}.`);
}

try {
  await install();
  reportNode();
  // Both mostly wait for downloads.
  if (!process.argv.includes('--no-browser'))
    await Promise.all([installTalk(), ensureBrowsers(log)]);
} catch (error) {
  console.error(`set-up failed: ${error.message}`);
  process.exit(1);
}
