// Brings a fresh clone to where everything runs. Plain JavaScript, because the
// Node of the machine runs it before the project's own is there.
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { ensureBrowsers, run } from './browser.mjs';

const root = fileURLToPath(new URL('..', import.meta.url));
const log = (text) => console.log(`set-up: ${text}`);

/** Returns the path of the file with the manifest hash of the last install. */
const getStampPath = (folder) => join(folder, 'node_modules', '.lockstep-installed');

function hashManifests(folder) {
  const hash = createHash('sha256');
  for (const file of ['package.json', 'package-lock.json']) {
    if (existsSync(join(folder, file))) hash.update(readFileSync(join(folder, file)));
  }
  return hash.digest('hex');
}

/** Installs a folder's packages. Returns false if they are up to date. */
async function installIn(folder) {
  const stamp = getStampPath(folder);
  if (existsSync(stamp) && readFileSync(stamp, 'utf8') === hashManifests(folder)) return false;
  // Not `npm ci`: it refuses a lockfile that lacks other platforms' binaries, which
  // one made behind a partial registry does. And without saving, which would add them.
  const flags = ['--no-save', '--no-audit', '--no-fund', '--loglevel=error'];
  const status = await run('npm', ['install', ...flags], { cwd: folder });
  if (status !== 0) throw new Error(`npm install failed with status ${status}.`);
  writeFileSync(stamp, hashManifests(folder));
  return true;
}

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
