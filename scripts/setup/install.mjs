import { createHash } from 'node:crypto';
import fs from 'node:fs';
import { join } from 'node:path';
import { isDevServerRunning, withInstallLock } from './install-lock.mjs';
import { npmCommand, run } from './programs.mjs';

const LOCKFILE = 'package-lock.json';

/** Returns the path of the file that records the last install, as `<scope> <hash>`. */
const getStampPath = (folder) => join(folder, 'node_modules', '.lockstep-installed');
/** Returns the path of a file that exists while npm changes the installed packages. */
const getBusyPath = (folder) => join(folder, 'node_modules', '.lockstep-installing');
const remove = (path) => fs.rmSync(path, { recursive: true, force: true, maxRetries: 3 });
const readOptional = (path) => (fs.existsSync(path) ? fs.readFileSync(path, 'utf8') : '');
const readManifest = (folder) => JSON.parse(fs.readFileSync(join(folder, 'package.json'), 'utf8'));

/** Returns the stamp of an install of the named packages, or of all packages for `null`. */
export function createStamp(folder, names) {
  const { dependencies, devDependencies } = readManifest(folder);
  const hash = createHash('sha256')
    .update(JSON.stringify([dependencies, devDependencies, names]))
    .update(readOptional(join(folder, LOCKFILE)));
  return `${names ? 'some' : 'all'} ${hash.digest('hex')}`;
}

/** Returns whether the last install in a folder left packages out. */
export const isPartlyInstalled = (folder) => readOptional(getStampPath(folder)).startsWith('some');

/** Returns whether the last install is complete. npm writes its hidden lockfile last. */
const isIntact = (folder) =>
  fs.existsSync(join(folder, 'node_modules', `.${LOCKFILE}`)) &&
  !fs.existsSync(getBusyPath(folder));

/**
 * Returns what to install so that the named packages (`null`: all) are up to date: `'nothing'`,
 * `'some'` or `'all'`. A folder that had all packages keeps all of them.
 */
export function planInstall(folder, names) {
  const stamp = readOptional(getStampPath(folder));
  const isCurrent = stamp === createStamp(folder, null) || stamp === createStamp(folder, names);
  if (isCurrent && isIntact(folder)) return 'nothing';
  const hadAll = fs.existsSync(join(folder, 'node_modules')) && !isPartlyInstalled(folder);
  return names && !hadAll ? 'some' : 'all';
}

/** Resolves with npm's exit status. */
function runNpmInstall(folder) {
  // Not `npm ci`: it refuses a lockfile that lacks other platforms' binaries, which
  // one made behind a partial registry does. And without saving, which would add them.
  const flags = ['--no-save', '--include=dev', '--no-audit', '--no-fund', '--loglevel=error'];
  // `npm pack --dry-run` passes its flag on to this install, through the environment.
  flags.push('--dry-run=false');
  return run(...npmCommand('install', ...flags), { cwd: folder });
}

/** Fills an empty folder with the files from which npm installs the named packages (`null`: all). */
function writeProject(target, folder, names) {
  const { scripts: _, ...manifest } = readManifest(folder);
  const versions = manifest.devDependencies;
  // npm has no option to install only some development dependencies.
  if (names)
    manifest.devDependencies = Object.fromEntries(names.map((name) => [name, versions[name]]));
  fs.writeFileSync(join(target, 'package.json'), JSON.stringify(manifest));
  for (const file of [LOCKFILE, '.npmrc'])
    if (fs.existsSync(join(folder, file))) fs.copyFileSync(join(folder, file), join(target, file));
}

/**
 * Installs the named packages (`null`: all) at the versions of the lockfile. They go into a temporary
 * folder, and replace the old ones only when they are complete, so a failure changes nothing.
 */
export async function installAnew(folder, names) {
  const staging = join(folder, '.cache', names ? 'install-some' : 'install-all');
  remove(staging);
  fs.mkdirSync(staging, { recursive: true });
  writeProject(staging, folder, names);
  if ((await runNpmInstall(staging)) !== 0)
    throw new Error('npm install failed. Fix the cause above, and run the same command again.');
  fs.writeFileSync(getStampPath(staging), createStamp(folder, names));
  const target = join(folder, 'node_modules');
  if (fs.existsSync(target)) fs.renameSync(target, join(staging, 'replaced'));
  fs.renameSync(join(staging, 'node_modules'), target);
  try {
    remove(staging);
  } catch {
    // Windows cannot delete a program that a running server uses. The next install does.
  }
}

/** Lets npm update the installed packages, and resolves with whether that worked. */
async function updateInPlace(folder) {
  fs.writeFileSync(getBusyPath(folder), '');
  const status = await runNpmInstall(folder);
  // npm undoes a failed install, unless it is killed.
  if (status !== null) remove(getBusyPath(folder));
  return status === 0 && isIntact(folder);
}

/** Installs all packages of a folder. npm cannot repair a broken install, so that one is replaced. */
export async function installAll(folder) {
  if (isIntact(folder) && (await updateInPlace(folder)))
    fs.writeFileSync(getStampPath(folder), createStamp(folder, null));
  else await installAnew(folder, null);
}

/** Installs the named packages (`null`: all). Logs nothing if they are up to date. */
export async function installPackages(folder, names, log) {
  if (planInstall(folder, names) === 'nothing') return;
  await withInstallLock(folder, log, async () => {
    // Another process may have installed them while this one waited.
    const plan = planInstall(folder, names);
    if (plan === 'nothing') return;
    if (plan === 'some') {
      log('Installing the packages that the site needs, which can take a few minutes …');
      await installAnew(folder, names);
    } else {
      log('Installing all packages, including the test tools …');
      await installAll(folder);
    }
    if (isDevServerRunning(folder))
      log(
        'The packages have changed while `npm start` is running. Restart it, or figures may not load.',
      );
  });
}
