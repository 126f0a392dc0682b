// Plain JavaScript, because setup.mjs imports it before the project's own Node is there.
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { run } from './browser.mjs';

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
export async function installIn(folder) {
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
